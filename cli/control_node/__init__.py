"""The command line's side of a control node. The work is in tasks/home/control_node/."""
