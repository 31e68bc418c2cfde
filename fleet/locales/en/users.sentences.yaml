rules:
  user: "(user|user account|account|login) [for|called|named] {user}"
  new: "(add|create|make|set up) [new] <user>"
  key: "with [ssh|public] key {keys}"
  sudo: "with (sudo|admin|root) [rights|access]"
  gone: "(remove|delete) <user> (from|on) <m>"
intents:
  add_user:
    tool: add_user
    help: Add a user (asks first)
    examples: ["add the user anna on lab-1"]
    sentences:
      - "<new> (on|to) <m> [<key>]"
      - "<new> <key> (on|to) <m>"
  add_sudo_user:
    tool: add_user
    arguments: {sudo: true}
    help: Add a user with sudo (asks first)
    examples: ["add the user anna with sudo on lab-1"]
    sentences:
      - "<new> <sudo> (on|to) <m> [<key>]"
      - "<new> (on|to) <m> <sudo> [[and] [with] [ssh|public] key {keys}]"
      - "give user {user} sudo [rights|access] on <m>"
  remove_user:
    tool: remove_user
    help: Remove a user, and keep the home folder (asks first)
    examples: ["remove the user anna from lab-1"]
    sentences:
      - "<gone>"
