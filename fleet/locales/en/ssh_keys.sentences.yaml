rules:
  key: "[my] (ssh key|public key|public ssh key) {key}"
intents:
  add_ssh_key:
    tool: add_ssh_key
    arguments: {machine: all}
    help: Authorize your SSH key on all machines (asks first)
    examples: ['add my ssh key "ssh-ed25519 AAAA… me@desk"']
    sentences:
      - "(add|authorize|authorise|put) <key> [(to|on) <all>|everywhere]"
  remove_ssh_key:
    tool: remove_ssh_key
    arguments: {machine: all}
    help: Withdraw your SSH key from all machines (asks first)
    examples: ['remove my ssh key "me@desk"']
    sentences:
      - "(remove|delete|revoke|withdraw) <key> [(from|on) <all>|everywhere]"
