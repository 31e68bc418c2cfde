"""The process of one playbook run: `python -m tasks.machines.ansible.child`, started by
`playbook_runs`.

The process reads one JSON line (`Order`) from stdin, runs ansible-runner and writes one JSON line
per event to stdout; the last line (`Ended`) tells how Ansible ended. Standard input stays open
while the parent lives. At EOF, Ansible is stopped and the private folder is removed.
"""

import json
import os
import queue
import shlex
import shutil
import sys
import threading
from pathlib import Path
from typing import Any, NoReturn, TextIO

from pydantic import Field

from fleet.base.frozen import Frozen
from fleet.base.processes import marked
from fleet.home.ansible_secrets import forms_of
from standalone.base.redaction import SHORTEST_SECRET, Redactor
from tasks.machines.ansible.events import End, EventReader

_GRACE_SECONDS = 3.0
_POLL_SECONDS = 2
_ORPHANED = 3
# Ansible's own default, under which it looks for the password.
_VAULT_IDENTITY = "default"


class Order(Frozen):
    """A playbook run request, with its own `private_dir`. `secrets` go in a vault file."""

    private_dir: Path
    project_dir: Path
    playbook: Path
    inventory: tuple[str, ...]
    limit: tuple[str, ...]
    tags: tuple[str, ...] = ()
    check: bool = False
    variables: dict[str, Any] = Field(default_factory=dict)
    secrets: dict[str, Any] = Field(default_factory=dict)


class Ended(Frozen):
    """The child's last output line: how Ansible ended, with its exit status if any."""

    end: End
    status: int | None
    note: str = ""


def main() -> NoReturn:
    """Run the `Order` read from standard input. Exits with 0 after writing `Ended`."""
    order = Order.model_validate_json(sys.stdin.readline())
    output = os.fdopen(os.dup(sys.stdout.fileno()), "w", encoding="utf-8")
    # Output of ansible-runner or of plugins must not mix with the events.
    os.dup2(sys.stderr.fileno(), sys.stdout.fileno())
    orphaned = threading.Event()
    lifeline = threading.Thread(target=_end_with_parent, args=(order, orphaned), daemon=True)
    lifeline.start()
    lines: queue.SimpleQueue[str | None] = queue.SimpleQueue()
    writer = threading.Thread(target=_write, args=(lines, output), daemon=True)
    writer.start()
    ended = _run(order, lines)
    lines.put(json.dumps({"ended": ended.model_dump(mode="json")}))
    lines.put(None)
    writer.join()
    if orphaned.is_set():
        lifeline.join()
    sys.stderr.flush()
    # The thread that waits for the parent cannot be joined, so exit without it.
    os._exit(0)


def _run(order: Order, lines: queue.SimpleQueue[str | None]) -> Ended:
    import ansible_runner  # noqa: PLC0415 - its import is slow and only this process needs it

    order = _without_short_secrets(order)
    vault = _write_vault(order)
    reader = EventReader(Redactor(forms_of(order.secrets)))

    def on_event(event: dict[str, Any]) -> bool:
        if event.get("event") == "playbook_on_start":
            # Ansible has read the vault files by now.
            for path in vault:
                path.unlink(missing_ok=True)
        told = reader.read(event)
        if told is not None:
            lines.put(told.model_dump_json(exclude_defaults=True))
        return False

    _answer_no_prompts(order.private_dir)
    limit = order.private_dir / "limit"
    limit.write_text("\n".join(order.limit) + "\n", encoding="utf-8")
    runner = ansible_runner.run(
        private_data_dir=str(order.private_dir),
        project_dir=str(order.project_dir),
        playbook=str(order.playbook),
        inventory=list(order.inventory),
        limit=f"@{limit}",
        tags=",".join(order.tags) or None,
        cmdline=_arguments(order, vault),
        event_handler=on_event,
        quiet=True,
        settings={"pexpect_timeout": _POLL_SECONDS},
    )
    return _ended(runner.status, runner.rc)


def _without_short_secrets(order: Order) -> Order:
    """Ansible masks all that a vault holds: a `2` there would garble every count in its results."""
    short = {
        name: value
        for name, value in order.secrets.items()
        if isinstance(value, str | int | float) and len(str(value)) < SHORTEST_SECRET
    }
    secrets = {name: value for name, value in order.secrets.items() if name not in short}
    return order.model_copy(update={"variables": order.variables | short, "secrets": secrets})


def _answer_no_prompts(private_dir: Path) -> None:
    """Run Ansible without a terminal, as under cron.

    With ansible-runner's pseudo-terminal, Ansible would block on `pause` or `vars_prompt`.
    """
    program = private_dir / "bin" / "ansible-playbook"
    program.parent.mkdir()
    real = shlex.quote(str(shutil.which("ansible-playbook")))
    program.write_text(f'#!/bin/sh\nexec {real} "$@" </dev/null\n', encoding="utf-8")
    program.chmod(0o700)
    os.environ["PATH"] = f"{program.parent}{os.pathsep}{os.environ['PATH']}"


def _ended(status: str, code: int | None) -> Ended:
    if status == "successful":
        return Ended(end=End.SUCCESSFUL, status=code)
    if code is None or code < 0 or status == "canceled":
        return Ended(end=End.KILLED, status=code, note="ansible-playbook was killed.")
    return Ended(end=End.FAILED, status=code, note=f"ansible-playbook ended with status {code}.")


def _arguments(order: Order, vault: list[Path]) -> str | None:
    arguments = ["--check", "--diff"] if order.check else []
    if order.variables:
        import yaml  # noqa: PLC0415

        # A request's texts are data: with this tag, Ansible never takes one for a template.
        # On a text itself, the tag would undo its quotes, and "07" would be a number.
        path = order.private_dir / "variables.yaml"
        text = yaml.safe_dump(order.variables, sort_keys=False)
        path.write_text(f"--- !unsafe\n{text}", encoding="utf-8")
        arguments += ["-e", f"@{path}"]
    if vault:
        secrets, password = vault
        arguments += ["--vault-password-file", str(password), "-e", f"@{secrets}"]
    return shlex.join(arguments) or None


def _write_vault(order: Order) -> list[Path]:
    """Write the secrets' vault file and its one-time password file; return both paths."""
    if not order.secrets:
        return []
    import secrets  # noqa: PLC0415

    import yaml  # noqa: PLC0415
    from ansible.parsing.vault import VaultLib, VaultSecret  # noqa: PLC0415

    one_time = secrets.token_urlsafe(32)
    library = VaultLib([(_VAULT_IDENTITY, VaultSecret(one_time.encode()))])
    files = {
        "secrets.yaml": library.encrypt(yaml.safe_dump(order.secrets)),
        "vault-password": one_time.encode(),
    }
    paths = []
    for name, content in files.items():
        path = order.private_dir / name
        descriptor = os.open(path, os.O_WRONLY | os.O_CREAT | os.O_EXCL, 0o600)
        with os.fdopen(descriptor, "wb") as file:
            file.write(content)
        paths.append(path)
    return paths


def _write(lines: queue.SimpleQueue[str | None], output: TextIO) -> None:
    """Write the queued lines in a thread of its own, so that a slow reader never blocks Ansible."""
    try:
        while (line := lines.get()) is not None:
            output.write(line + "\n")
            output.flush()
    except BrokenPipeError:
        return


def _end_with_parent(order: Order, orphaned: threading.Event) -> None:
    """Wait until the parent has ended, then stop Ansible and remove the private folder."""
    sys.stdin.read()
    orphaned.set()
    left = marked.marked(marked.PLAYBOOK_MARK, str(order.private_dir))
    marked.end(left, grace=_GRACE_SECONDS)
    shutil.rmtree(order.private_dir, ignore_errors=True)
    os._exit(_ORPHANED)


if __name__ == "__main__":
    main()
