# Only the help's examples, and what a voice call must know at once. Other wordings are learnt from
# agent_app/household/examples/.
texts:
  items: {check: "agent_app.lists.words:are_items", no_machine: true}
  list: {check: "agent_app.lists.words:is_list_name"}
rules:
  put: "add|put|write|stick|pop|jot"
  onto: "to|on|onto|in|into|down on"
  from: "from|off|off of|on|in"
  done: "ticked|checked|crossed|done|bought|completed|finished"
intents:
  add_to_list:
    tool: add_to_list
    is_change: true
    help: Add to a list
    examples: [put milk and eggs on the shopping list]
    sentences:
      - "<put> [down] {items} <onto> {list} [as well]"
  read_list:
    tool: read_list
    help: Read a list
    examples: [what is on the shopping list]
    sentences:
      - "(<what>|what else is) [still|left|there] (on|in) {list}"
  find_on_list:
    tool: find_on_list
    help: Look for an item
    examples: [is milk on the shopping list]
    sentences:
      - "(is|are) [there] {items} [already|still] on {list} [already|yet]"
  read_shopping_list:
    tool: read_list
    arguments: {list: shopping}
    help: Read the shopping list
    examples: [what do we need to buy]
    sentences:
      - "what [else] do (i|we) [still] (need|have) (to buy|from (shop|shops|store|supermarket))"
  tick_off:
    tool: tick_off
    is_change: true
    help: Tick off what is done
    examples: [tick off milk]
    sentences:
      - "(tick|cross|check|strike) off {items} [<from> {list}]"
  untick:
    tool: untick
    is_change: true
    help: Take a tick back
    examples: [untick milk]
    sentences:
      - "(untick|uncheck|un tick|un check) {items} [<from> {list}]"
  remove_from_list:
    tool: remove_from_list
    is_change: true
    help: Remove from a list
    examples: [remove eggs from the shopping list]
    sentences:
      - "(remove|delete|drop|erase|take) {items} (from|off|off of|out of) {list}"
  clear_ticked:
    tool: clear_list
    is_change: true
    arguments: {only_ticked: true}
    help: Remove what is ticked off
    examples: [remove the ticked items from the shopping list]
    sentences:
      - "(remove|delete|clear) [all] <done> [off] (items|things|ones|entries) [<from> {list}]"
  clear_list:
    tool: clear_list
    is_change: true
    help: Empty a list
    examples: [clear the shopping list]
    sentences:
      - "(clear|empty|delete|erase) [out] {list}"
  show_lists:
    tool: show_lists
    help: Which lists there are
    examples: [which lists do I have]
    sentences:
      - "(which|what) lists (are there|exist|do (i|we) have|have (i|we) got)"
