"""The site's own `ansible.cfg`, which most playbooks come with.

Ansible reads only one such file. If the site has one, Muster passes its remaining defaults as
environment variables.
"""

import configparser
import shlex
from collections.abc import Mapping
from pathlib import Path

from fleet.base.loose_names import as_saved
from fleet.base.written import read_written, require_no_mark
from standalone.base.errors import SetupFailed
from standalone.base.product import PRODUCT

NAME = "ansible.cfg"
# The product's settings that a site may replace. Others are forced, or paths.
VARIABLES = {
    "any_unparsed_is_failed": "ANSIBLE_INVENTORY_ANY_UNPARSED_IS_FAILED",
    "callback_result_format": "ANSIBLE_CALLBACK_RESULT_FORMAT",
    "forks": "ANSIBLE_FORKS",
    "gathering": "ANSIBLE_GATHERING",
    "host_key_checking": "ANSIBLE_HOST_KEY_CHECKING",
    "ignore_patterns": "ANSIBLE_INVENTORY_IGNORE_REGEX",
    "inject_facts_as_vars": "ANSIBLE_INJECT_FACT_VARS",
    "interpreter_python": "ANSIBLE_PYTHON_INTERPRETER",
    "localhost_warning": "ANSIBLE_LOCALHOST_WARNING",
    "nocows": "ANSIBLE_NOCOWS",
    "pipelining": "ANSIBLE_PIPELINING",
    "retry_files_enabled": "ANSIBLE_RETRY_FILES_ENABLED",
    "ssh_args": "ANSIBLE_SSH_ARGS",
    "stdout_callback": "ANSIBLE_STDOUT_CALLBACK",
    "timeout": "ANSIBLE_TIMEOUT",
}


def config_file(site: Path) -> Path:
    """Return the active `ansible.cfg`: the site's, else Muster's.

    Raises SetupFailed if the site's file has a name that Ansible ignores.
    """
    own = as_saved(site / NAME)
    if not own.is_file():
        return PRODUCT / NAME
    if own.name != NAME:
        raise SetupFailed(
            f"Ansible does not read {own}, because of its name.", remedy=f"Rename it to {NAME}."
        )
    return own


def defaults(site: Path) -> dict[str, str]:
    """Return environment variables for Muster defaults that the site's `ansible.cfg` omits."""
    if config_file(site) == PRODUCT / NAME:
        return {}
    own, ours = _settings(site / NAME), _settings(PRODUCT / NAME)
    return {VARIABLES[name]: ours[name] for name in VARIABLES if name in ours and name not in own}


def folders(site: Path, name: str) -> list[Path]:
    """Return the folders in setting `name` of the site's `ansible.cfg`, if there is one."""
    if config_file(site) == PRODUCT / NAME:
        return []
    named = _settings(site / NAME).get(name, "").split(":")
    return [site / Path(each.strip()).expanduser() for each in named if each.strip()]


def ssh_arguments(site: Path) -> list[str]:
    """Return the extra ssh arguments in the site's `ansible.cfg`, such as `-F ssh.cfg`."""
    if config_file(site) == PRODUCT / NAME:
        return []
    own = _settings(site / NAME)
    try:
        words = shlex.split(f"{own.get('ssh_args', '')} {own.get('ssh_extra_args', '')}")
    except ValueError:
        raise SetupFailed(
            f"ssh_args or ssh_extra_args in {site / NAME} opens a quote that is never closed.",
            remedy="Correct the file.",
        ) from None
    # Ansible's runs begin in the site folder, other calls of ssh anywhere.
    return [
        str(site / Path(word).expanduser()) if before == "-F" else word
        for before, word in zip(["", *words], words, strict=False)
    ]


def _settings(path: Path) -> Mapping[str, str]:
    """The settings of all sections. Raises SetupFailed."""
    require_no_mark(path)
    parser = configparser.ConfigParser(inline_comment_prefixes=(";",), interpolation=None)
    try:
        parser.read_string(read_written(path), source=str(path))
    except configparser.Error as error:
        raise SetupFailed(
            f"{path} cannot be read: {' '.join(str(error).split())}", remedy="Correct the file."
        ) from None
    return {name: value for section in parser.sections() for name, value in parser.items(section)}
