---
argument_specs:
  main:
    short_description: Let a member of the cluster run Compose applications
    options: {}
