---
argument_specs:
  main:
    short_description: Work for a while, leaving lines that tell which playbook was at work when
    options:
      ticking_steps:
        description: How many steps to take.
        type: int
      ticking_steps_file:
        description: The file on the control node that says how many.
        type: str
      ticking_file:
        description: The file on the machine that each step adds two lines to.
        type: path
