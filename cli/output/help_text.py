"""The first screen of help, and examples. Tests compare both with the commands."""

OVERVIEW = """\
Usage: muster [--site FOLDER] [--verbose] COMMAND [ARGS]...

Every day
  up | status | sign-in | chat [TEXT] | talk | doctor [PC] | audit (all changes)
  alert     list | test | mute NAME [--until 2h] | unmute NAME | dismiss ID
  runs      list | show, logs, retry, cancel RUN          (what Muster has done)
  schedule  list | cancel ID
Machines (M is all, or names and groups with commas; --except M leaves some out)
  machine   list | add USER@HOST | show, drain, retire NAME | rename NAME NEW
            update, reboot, power-off, wake, clean --on M | timezone ZONE --on M
            label NAME KEY=VALUE | approve PC --smallest-disk --wipe | ssh NAME
  look      space, journal, processes, services, updates, ports, logins --on M
  exec      --on M -- COMMAND
  package   install, remove PACKAGE --on M
  service   start, stop, restart, enable, disable SERVICE --on M
  user      add NAME [--sudo] [--key FILE] --on M | remove NAME --on M
  group     add, remove GROUP --on M
  ssh-key   add, remove FILE --on all
Cluster
  job       status [JOB] | deploy, validate FILE | logs JOB [-f] | exec JOB | cp
            start, stop, restart, rollback, open JOB | scale JOB COUNT
  model     list | add URL | use MODEL | start MODEL --on M | stop --on M
  volume    list | add NAME --on M | backup, restore NAME | move NAME --to M
  cluster   create | status | repair | upgrade | recover
Muster itself
  backup    setup [--on M] | create | list | check | restore [KIT]
  settings  list | set NAME VALUE | unset NAME
  limit     list | set disk 85 [--on M] | remove disk   (or another reading)
  key       list | create NAME [--role viewer] | revoke NAME
  self      update | rollback | status
  init | control-node | stick | assets | disk | ca | env | ansible | lab
  calendar | drawer | house | memory | room | todo | take-over | completion bash

Examples
  muster machine update --on all --reboot --when "sundays at 3"
  muster package install htop --on lab-1,lab-2 -y
  muster runs retry failed        (RUN is an id, last, failed, or a machine)

Changes take --plan (preview only), -y (do not ask) and --json.
Exit codes: 0 done, 1 failed or declined, 2 wrong usage, 3 something needs you.
All verbs and options: muster COMMAND -h. The version: muster --version
"""

EXAMPLES = (
    "up --lan",
    "up --lab 2",
    'chat "why is lab-1 slow?"',
    "alert mute lab-1 --until 2h",
    "alert dismiss --all",
    "runs list --state failed --on lab-1",
    "runs logs last -f",
    "runs retry failed",
    "machine add anna@192.168.1.20",
    "machine approve pc-1 --smallest-disk --wipe",
    'machine update --on all --when "sundays at 3"',
    "machine reboot --on lab-1,lab-2 --plan",
    "machine timezone Europe/Berlin --on all",
    "machine label lab-1 rack=attic",
    "look space --on all",
    "look journal --unit ssh --on lab-1",
    "exec --on all -- df -h",
    "package install htop vlc --on all --except nas",
    "service restart nginx --on lab-1",
    "user add anna --sudo --key anna.pub --on all",
    "group add classroom --on lab-1,lab-2",
    "ssh-key add ~/.ssh/id_ed25519.pub --on all",
    "job deploy web.nomad.hcl --plan",
    "job logs web -f",
    "job exec nextcloud app --user www-data -- php occ status",
    "job cp Films/ jellyfin:/media",
    "job scale web 3",
    "job stop web",
    "model start auto --on lab-1",
    "model place --plan",
    "volume add photos --on nas",
    "volume move photos --to lab-2",
    "cluster create --servers 3",
    "backup setup --on nas",
    "backup restore recovery_kit.json",
    "settings set time_zone Europe/Berlin",
    "room add kitchen --on pc-2",
    "room set kitchen --camera on --quiet-hours 21:30-7",
    "self update --plan",
    "key create phone --role viewer",
)


def examples_of(path: str) -> list[str]:
    """The examples of a command, or of all commands of a group."""
    return [f"muster {each}" for each in EXAMPLES if f"{each} ".startswith(f"{path} ")]
