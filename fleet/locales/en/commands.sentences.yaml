# The format is in docs/design/agent-developing.md. The paraphrases are model-written.
intents:
  run_command:
    tool: ssh
    help: Run a command in quotes (asks first)
    examples: ["run `apt-get clean` on lab-1"]
    sentences:
      - "(run|execute) [command] {command} (on|in) <m>"
    label: Run {command} on {machine}
    paraphrases:
      [run `ls` on lab-1, execute `ls` on all machines, on lab-1 run `ls`, run the command `ls` across all machines,
       do a `ls` on lab-1, "`ls` on lab-1", fire off `ls` on lab-1, give me the output of `ls` on lab-1,
       run `ls` everywhere, have lab-1 execute `ls`]
