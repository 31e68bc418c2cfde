# The format is in docs/design/agent-developing.md. The paraphrases are model-written.
intents:
  restart:
    tool: restart_machine
    help: Restart a machine (asks first)
    examples: [restart lab-1]
    sentences:
      - "<reboot> <m> [again]"
      - "<reboot>"
      - "(do|make|trigger|force) (restart|reboot) <of> <m>"
      - "give <m> (restart|reboot)"
      - "(turn|switch|power) <m> off and [back] on [again]"
      - "<m> (needs|wants) [to be] (restart|reboot|restarted|rebooted)"
    label: Restart {machine}
    cue:
      - reboot\w*|restart\w*|bounce|cycle|reset|kick|off and (back )?on|fresh (boot|start)
    paraphrases:
      [reboot lab-1, bounce lab-1, lab-1 could use a reboot, give lab-1 a quick restart, power cycle lab-1,
       I need lab-1 rebooted, restart all machines one after the other, do a rolling reboot of all machines,
       schedule a reboot of lab-1, lab-1 is stuck restart it, time to reboot lab-1, turn lab-1 off and on again,
       have lab-1 restart, kick lab-1 over, lab-1 reboot, let's get all machines restarted, restarting lab-1,
       reboot all machines one by one, lab-1 needs a restart, reset lab-1, I need to reboot a machine,
       one of the machines needs restarting,
       schedule a reboot]

  power_off:
    tool: power_off
    help: Switch a machine off (asks first)
    examples: [turn lab-1 off, shut down lab-1]
    sentences:
      - "(shut down|shutdown|power off|poweroff|power down|turn off|turn of|switch off|halt|stop|shut) <m> [down]"
      - "(turn|switch|shut|power|put) <m> (off|down)"
      - "(shut down|shutdown|power off|poweroff)"
    label: Switch off {machine}
    cue:
      - (turn|switch|power|shut)\w* .*(off|down)|shut\w*|poweroff|halt|(take|bring) .*(down|offline)
      - to (sleep|bed)|(kill|cut) .*power|lights out|pull the plug|hosts? (is |are )?off
    paraphrases:
      [shut lab-1 down, power off lab-1, switch all machines off, turn off lab-1,
       power down all machines for the weekend, kill the power to lab-1, put lab-1 to sleep,
       we're done shut down lab-1, take lab-1 offline, I want lab-1 switched off, lab-1 off, halt lab-1,
       schedule a shutdown of lab-1, bring lab-1 down, lights out for lab-1, lab-1 can be turned off,
       have all machines shut down, shutting down lab-1, turn lab-1 off to save power,
       I'm going home power all machines down, cut power on lab-1, pull the plug on lab-1,
       make sure lab-1 is off, send lab-1 to bed for the night, turn a machine off, shut one down]

  power_on:
    tool: wake_machine
    help: Switch a machine on (asks first)
    examples: [turn lab-1 on]
    sentences:
      - "(turn on|switch on|power on|power up|wake up|wake|boot|start up|start|boot up) <m>"
      - "(turn|switch|power|wake|boot|start) <m> [back] (on|up)"
    label: Wake {machine}
    cue:
      - wak\w+|woken|awake|(turn|switch|power)\w* .*(on|up)|boot\w*|start\w*|(fire|spin|bring|get|need) .*(up|online|on)
      - wol|magic packet|hosts? (is |are )?on|rouse
    paraphrases:
      [wake lab-1, power lab-1 on, switch on all machines, turn lab-1 back on, fire up lab-1, boot all machines up,
       bring lab-1 online, send a magic packet to lab-1, wake on LAN lab-1, start lab-1 up,
       I need lab-1 up and running, spin up lab-1, get lab-1 powered up, have lab-1 switched on,
       class starts soon wake lab-1 up, bring lab-1 back up, make sure lab-1 is on, waking up lab-1,
       I need lab-1 awake, lab-1 is off turn it on, send a wake-up to lab-1, wake a machine, have lab-1 ready,
       wake one up]
