"""Run any command on machines."""

import posixpath
import re
from collections.abc import Iterator, Sequence
from contextlib import suppress
from dataclasses import asdict, replace
from typing import Annotated

from catalogue.disturbance import Disturbance
from catalogue.machines.previews.stored_data import deletion
from catalogue.operation import Change, Risk, Steps, Values, operation, refusal
from catalogue.parameters import Arg
from clients.ssh.shell import Shell
from fleet.base.messages import Text
from standalone.base.errors import MusterError
from standalone.base.remote_text import show_command

Command = Annotated[
    list[str],
    Arg(
        "The program and its arguments; no shell interprets them.",
        example="systemctl status ssh",
        pattern=r"[^\x00]{0,4096}",
        rule="An argument has at most 4096 characters.",
        most=64,
    ),
]
Seconds = Annotated[int, Arg("Seconds for each machine.", least=1, most=3600, option="--timeout")]

_FIELDS = {
    "removes": r"apt(-get|itude)? (auto)?(remove|purge)|dpkg (-r|-P|--remove|--purge)",
    "stops": r"systemctl (stop|disable|mask|kill)",
    "restarts": r"systemctl (restart|try-restart|reload-or-restart)",
    "users": r"(userdel|deluser)\b",
    "deletes": r"rm ",
}
_OUTAGE = re.compile(
    r"(systemctl )?(?:(reboot|soft-reboot|kexec)|poweroff|halt|shutdown|suspend)\b"
)
_WRAPPERS = {"sudo", "env", "nohup", "nice", "exec", "sh", "bash", "dash"}


def disturbance_of(argv: Sequence[str]) -> Disturbance:
    """What well-known commands disturb, also in a short script. Others pass for harmless. Pure."""
    found, outage = dict.fromkeys(_FIELDS, tuple[str, ...]()), None
    for words in _simple_commands(argv):
        line, is_cancellation = " ".join(words), list(argv[-2:]) == ["shutdown", "-c"]
        if (down := _OUTAGE.match(line)) and not is_cancellation:
            outage = "reboot" if down[2] or "-r" in words else "off"
        for field, pattern in _FIELDS.items():
            found[field] += tuple(words[1:]) if re.match(pattern, line) else ()
    paths = (word.removesuffix("/*") or "/" for word in found["deletes"] if word.startswith("/"))
    found["deletes"] = tuple(map(posixpath.normpath, paths))
    return Disturbance(outage, is_guess=True, **found)  # pyrefly: ignore[bad-argument-type]


def _simple_commands(argv: Sequence[str]) -> Iterator[list[str]]:
    """Each program with its operands, without wrappers and without most options."""
    for part in re.split(r"[;&|\n()`]", " ".join(argv)):
        words = [word.strip("'\"") for word in part.split()]
        words = [w for w in words if w[:1] != "-" or w in {"-r", "-P", "--remove", "--purge"}]
        while words and (posixpath.basename(words[0]) in _WRAPPERS or "=" in words[0]):
            del words[0]
        match words:
            case ["service", unit, verb, *_]:
                yield ["systemctl", verb, unit]
            case [program, *operands] if program.endswith(("dpkg", "shutdown")):
                yield [posixpath.basename(program), *operands]
            case [program, *operands]:
                yield [posixpath.basename(program), *(w for w in operands if w[:1] != "-")]


def _risk(values: Values) -> Risk:
    from catalogue.command_risk import judge_command  # noqa: PLC0415 - slow

    return judge_command(values["command"])


def _heading(values: Values) -> list[Text]:
    argv = values["command"]
    if not argv[0].strip():
        raise refusal("command-without-program")
    words = _title_words(values)
    said = Text(f"preview-command-{_risk(values)}", command=words["command"])
    return [said, Text("preview-in-container", **words)] if words["application"] else [said]


def _title_words(exact: Values) -> Values:
    """A command for a container is shown without the words that only lead there."""
    from fleet.applications.commands import in_container  # noqa: PLC0415 - slow

    argv = [*map(str, exact.get("command", ()))]
    if inner := in_container(argv):
        return inner._asdict() | {
            "command": show_command(inner.command),
            "user": inner.user or "unset",
        }
    return {"application": "", "command": show_command(argv)}


@operation(
    "exec",
    tool="ssh",
    risk=Risk.DESTRUCTIVE,
    disturbs=lambda values: disturbance_of(values["command"]),
    heading=_heading,
    risk_for=_risk,
    title_words=_title_words,
    enables=("*",),
)
def run_command(shell: Shell, command: Command, seconds: Seconds = 30) -> Steps:
    """Run a command on machines, without a shell: muster exec --on all -- df -h"""
    disturbs = disturbance_of(command)
    if (
        disturbs.deletes and shell.is_preview
    ):  # the flow checks all machines at once, without a look
        with suppress(MusterError):  # `run` must work on a machine whose sudo or Python is broken
            found = deletion(shell, *disturbs.deletes)
            unnamed = tuple(each for each in found.mounts if each not in disturbs.deletes)
            disturbs = replace(disturbs, deletes=found.deletes, mounts=unnamed)
    login = Text("preview-login", address=shell.machine.address, user=shell.user)
    actor = yield Change(login, disturbs)
    limit = shell.settings.tool_output_limit
    done = actor.step(
        "run", lambda: shell.run(command, seconds=seconds, limit=limit, as_root=False)
    )
    if done.exit_code:
        return actor.result("failed", "failed", detail=done.failure, **asdict(done))
    return actor.result("ran", **asdict(done))
