"""Suggest remedies for Ansible's error messages. Pure, except for reading its module table."""

import re
from functools import cache
from importlib.util import find_spec
from pathlib import Path

CORRECT = "Correct the cause, then retry the run."

_NO_ROLE = re.compile(r"the role '([\w-]+\.[\w.-]+)' was not found")
_NO_MODULE = re.compile(r"couldn't resolve module/action '([\w.]+)'")
_REMEDIES = (
    (
        r"interpreter '?[^' ]*python[^' ]*'? was not found|python3?: (?:command )?not found",
        "Ansible needs Python there. Run this on it as root: apt-get install python3",
    ),
    (
        r"missing sudo password|sudo: a (?:password|terminal) is required|incorrect sudo password"
        r"|is not in the sudoers file",
        "Let the user that Ansible logs in as use sudo without a password (NOPASSWD), or "
        "log in as root (MUSTER_SSH_USER).",
    ),
    (
        r"no vault secrets found|decryption failed",
        "Write the vault's password into a file that ansible.cfg names: vault_password_file.",
    ),
    (
        r"conditionals must have a boolean result",
        "Write a comparison, such as `when: name | length > 0`. For a playbook that was written "
        "for older versions of Ansible, set allow_broken_conditionals = true below [defaults] in "
        "ansible.cfg.",
    ),
)


def remedy_for(message: str) -> str:
    """What the operator can do about a failed task, or a playbook that did not start."""
    if role := _NO_ROLE.search(message):
        return f"Install it: muster ansible galaxy role install {role[1]}"
    if (module := _NO_MODULE.search(message)) and (collection := _collection_of(module[1])):
        return f"Install its collection: muster ansible galaxy collection install {collection}"
    found = (told for pattern, told in _REMEDIES if re.search(pattern, message, re.IGNORECASE))
    return next(found, CORRECT)


@cache
def _collection_of(module: str) -> str | None:
    """The collection that now contains a module, according to Ansible's redirect table."""
    spec = find_spec("ansible")
    if "." not in module and spec and spec.origin:
        moved = Path(spec.origin).parent / "config" / "ansible_builtin_runtime.yml"
        text = moved.read_text(encoding="utf-8") if moved.is_file() else ""
        found = re.search(rf"^    {module}:\n      redirect: ([\w.]+)$", text, re.MULTILINE)
        module = found[1] if found else module
    name = re.fullmatch(r"(\w+\.\w+)\.[\w.]+", module)
    return name[1] if name else None
