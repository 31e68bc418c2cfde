# The paraphrases are model-written.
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
    slots: [sudo]
    words:
      sudo: {sudo: true, an admin: true, as admin: true, admin rights: true, admin access: true, administrator: true}
    label: Add the user {user} on {machine}
    cue:
      - (add|create|make|set .*up|new|give|needs?|get|wants?) .*(user|account|login)s?|(user|account|login) .*(added|created)|xyz .*(sudo|admin|log in)
    paraphrases:
      [add a user called xyz on lab-1, create an account for xyz on all machines, xyz needs a login on lab-1,
       set up a new user named xyz on lab-1, give xyz an account on lab-1, make xyz a user on lab-1,
       add xyz as a user on lab-1, I need a user xyz on lab-1, new user xyz on lab-1,
       on lab-1 create the user xyz, create a user account on lab-1, add a new user, create user xyz,
       add an account for xyz with sudo on lab-1, give xyz sudo rights on lab-1, make xyz an admin on lab-1,
       set xyz up with an account on lab-1, my colleague xyz should get a login on lab-1,
       add xyz to lab-1 as a new user, let xyz log in on lab-1, create an admin account xyz everywhere,
       add a user on lab-1,
       the user xyz should be allowed to use sudo on lab-1,
       I need a new account]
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
    slots: [delete_home]
    words:
      delete_home: {and his home: true, and her home: true, and their home: true, and the home: true,
                    including the home: true, with the home: true}
    label: Remove the user {user} from {machine}
    cue:
      - (remove|delete|drop|rid|close|kick|take|erase) .*(user|account|login)s?|(user|account|login) .*(remove|delete|go|gone)\w*
    paraphrases:
      [delete the account of xyz on lab-1, remove xyz's account from all machines, get rid of the user xyz on lab-1,
       xyz has left remove her login from lab-1, drop user xyz from lab-1, take the account xyz off lab-1,
       close xyz's account on lab-1, remove xyz as a user from lab-1, delete the xyz user everywhere,
       remove user xyz, delete a user on lab-1, the login for xyz on lab-1 can go,
       delete the user xyz and his home folder on lab-1, "xyz has left, delete the account on lab-1"]
  accounts:
    tool: list_accounts
    help: Which accounts a machine has
    examples: [which accounts exist on lab-1]
    sentences:
      - "(which|what) [user] accounts (exist|are) <of> <m>"
      - "<show> [user] accounts <of> <m>"
      - "(does {user} have|has {user} [got]) [user] (account|login) [<of> <m>]"
      - "is there <user> [<of> <m>]"
    label: Show the accounts on {machine}
    paraphrases:
      [who has an account on lab-1, list the user accounts of lab-1, which logins exist on lab-1,
       does the user xyz exist on lab-1, who can log in to lab-1, is xyz a user on lab-1, accounts on all machines]
  authorized_keys:
    tool: list_ssh_keys
    help: Which SSH keys may log in to a machine
    examples: [which ssh keys are on lab-1]
    sentences:
      - "(which|what) ssh keys are [authorized|authorised] <of> <m>"
      - "<show> ssh keys <of> <m>"
