# The paraphrases are model-written.
rules:
  key: "[my] (ssh key|public key|public ssh key) {key}"
intents:
  add_ssh_key:
    tool: add_ssh_key
    defaults: {machine: all}
    help: Authorize your SSH key on all machines (asks first)
    examples: ['add my ssh key "ssh-ed25519 AAAA… me@desk"']
    sentences:
      - "(add|authorize|authorise|put) <key> [(to|on) <all>|everywhere]"
    label: Authorize the SSH key {key} on {machine}
    cue:
      - (add|put|authori[sz]e|install|copy|push|deploy|allow|trust|get|upload|distribute) .*(key|shell command)|key .*(add|put|authori[sz]e)
    paraphrases:
      [add my ssh key to lab-1, put my public key on all machines, "authorize this key `a b` on lab-1",
       "copy my ssh key `a b` to all machines", install my ssh public key on lab-1, add my ssh key,
       "here is my public key `a b` add it", "push the key `a b` to lab-1",
       "let me log in with the ssh key `a b`", "add `a b` to the authorized keys"]
  remove_ssh_key:
    tool: remove_ssh_key
    defaults: {machine: all}
    help: Withdraw your SSH key from all machines (asks first)
    examples: ['remove my ssh key "me@desk"']
    sentences:
      - "(remove|delete|revoke|withdraw) <key> [(from|on) <all>|everywhere]"
    label: Withdraw the SSH key {key} from {machine}
    cue:
      - (remove|delete|revoke|withdraw|take|drop|rid) .*(ssh|public|authorized|app) keys?|(remove|delete|revoke|withdraw) .*key shell command
    paraphrases:
      [remove my ssh key from lab-1, "take the public key `a b` off all machines",
       "revoke the ssh key `a b` everywhere", delete my old ssh key, "get rid of the ssh key `a b` on lab-1",
       "drop `a b` from the authorized keys"]
