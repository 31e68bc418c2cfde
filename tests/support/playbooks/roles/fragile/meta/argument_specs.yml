---
argument_specs:
  main:
    short_description: Fail while a file lies on the control node
    options:
      fragile_cause:
        description: The file in whose presence the role fails.
        type: str
