# The paraphrases are model-written.
rules:
  group: "([new] group [called|named] {group}|{group} group)"
intents:
  add_to_group:
    tool: add_to_group
    help: Put machines into a group (asks first)
    examples: ["add lab-1 to the group office"]
    sentences:
      - "(add|put) <m> (to|in|into) <group>"
      - "<m> (should be|belongs) in <group> [too]"
      - "(create|make) <group> (with|of|from|for) <m>"
    label: Put {machine} into the group {group}
    cue:
      - (add|put|move|assign|join|create|make|belongs?|stick|include|part|member)\w* .*(group|xyz)|group|tag|label
    paraphrases:
      [put lab-1 in a group called xyz, add lab-1 to the xyz group, move lab-1 into xyz,
       make a new group named xyz with lab-1, group lab-1 as xyz, lab-1 should be in the group xyz,
       assign lab-1 to xyz, make lab-1 part of the xyz group, tag lab-1 as xyz,
       create a group xyz containing lab-1, have lab-1 join xyz, add lab-1 to xyz, add lab-1 to a group,
       make lab-1 a member of xyz, put lab-1 in xyz, create a group for lab-1 and call it xyz,
       group lab-1 together under xyz, lab-1 belongs in the xyz group, make all machines members of xyz]
  remove_from_group:
    tool: remove_from_group
    help: Take machines out of a group (asks first)
    examples: ["remove lab-1 from the group office"]
    sentences:
      - "(remove|take|drop) <m> (from|out of) <group>"
    label: Take {machine} out of the group {group}
    cue:
      - (remove|take|drop|pull|kick|get|delete) .*(from|out|off) .*(group|xyz)|leave|ungroup|untag
    paraphrases:
      [take lab-1 out of the xyz group, remove lab-1 from xyz, drop lab-1 from the group xyz,
       lab-1 should leave the xyz group, pull lab-1 out of xyz, kick lab-1 out of the group called xyz,
       take lab-1 out of xyz, remove lab-1 from its group, take lab-1 out xyz, get lab-1 out xyz]
