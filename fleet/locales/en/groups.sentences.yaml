rules:
  group: "([new] group [called|named] {group}|{group} group)"
intents:
  add_to_group:
    tool: add_to_group
    help: Put machines into a group (asks first)
    examples: ["add lab-1 to the group office"]
    sentences:
      - "(add|put) <m> (to|in|into) <group>"
      - "(create|make) <group> (with|of|from|for) <m>"
  remove_from_group:
    tool: remove_from_group
    help: Take machines out of a group (asks first)
    examples: ["remove lab-1 from the group office"]
    sentences:
      - "(remove|take|drop) <m> (from|out of) <group>"
