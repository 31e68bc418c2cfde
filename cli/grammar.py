"""How commands are spelt: a noun and a verb.

Modules and the catalogue declare a command under the name that it was released with. That name
stays as a hidden alias. A command that `muster.sh.j2` lists must be there in both spellings.
"""

from collections.abc import Mapping

RENAMED: Mapping[str, str] = {
    "run": "exec",
    "update": "machine update",
    "reboot": "machine reboot",
    "power-off": "machine power-off",
    "wake": "machine wake",
    "clean": "machine clean",
    "timezone": "machine timezone",
    "cluster drain": "machine drain",
    "machine log": "machine install-log",
    "deploy": "job deploy",
    "cluster jobs": "job status",
    "cluster logs": "job logs",
    "cluster open": "job open",
    "cluster start": "job start",
    "cluster stop": "job stop",
    "cluster restart": "job restart",
    "cluster scale": "job scale",
    "cluster roll-back": "job rollback",
    "cluster dispatch": "job dispatch",
    "cluster check": "cluster repair",
    "expert list": "model list",
    "expert add": "model add",
    "expert use": "model use",
    "expert start": "model start",
    "expert stop": "model stop",
    "expert place": "model place",
    "expert fetch": "model fetch",
    "expert build": "model build",
    "backup now": "backup create",
    "restore": "backup restore",
    "mute": "alert mute",
    "unmute": "alert unmute",
    "todo dismiss": "alert dismiss",
    "notify test": "alert test",
    "key new": "key create",
    "settings": "settings list",
    "todo": "todo list",
}
DECLARED_AS: Mapping[str, str] = {new: old for old, new in RENAMED.items()}
# Hidden commands whose successor does not do quite the same. They say so on standard error.
SUPERSEDED: Mapping[str, str] = {
    "job list": "These are provisioning jobs. The cluster's jobs: muster job status. "
    "All runs: muster runs list",
    "job show": "This shows a provisioning job. See also: muster job status, muster runs show",
    "job log": "This is a provisioning job's log. See also: muster job logs, muster runs logs",
    "job retry": "This retries a provisioning job. See also: muster job restart, muster runs retry",
    "job cancel": "This cancels a provisioning job. See also: muster job stop, muster runs cancel",
    "plan experts": "This is now: muster model place --plan",
}
# The help of groups that no module declares, or whose verbs come from several.
NOUNS: Mapping[str, str] = {
    "machine": "Add, inspect, update, reboot and retire machines.",
    "job": "What runs on the cluster.",
    "model": "Language models: on this host, and on the cluster.",
    "cluster": "The Nomad and Consul cluster itself. For what runs on it: muster job",
    "backup": "Backups of Muster and of jobs' volumes.",
}
# An owner's operation may be older than one of these names, and then keeps it.
YIELD_TO_OWNER = frozenset(
    {"alert", "audit", "completion", "exec", "model", "runs", "self", "take-over"}
)
# Released with the exit code 0 for the answer "no". Every other spelling exits with 1.
DECLINED_WITH_ZERO = frozenset(
    {"deploy", "assets pin", "cluster create", "cluster recover", "cluster restore"}
    | {"expert place", "expert start", "expert stop"}
)
