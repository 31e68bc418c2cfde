"""The preview of the careful mode agrees with the roles."""

import re
from collections.abc import Iterator
from fnmatch import fnmatchcase
from typing import Any

import yaml

from fleet.machines import careful
from standalone.base.product import PRODUCT

ROLE = PRODUCT / "roles" / "common"
VARIABLES = yaml.safe_load((ROLE / "vars/main.yml").read_text())
# Conditions that are false in the careful mode, or unless the owner's inventory asks for something.
OFF = re.compile(
    r"not in __common_kept|__common_timesyncd_wanted|muster_archive_key is defined"
    r"|not \(?(muster|__common)_careful"
    r"|__common_(timezone|users|services) \| length > 0"
)
WRITERS = {"blockinfile", "copy", "file", "lineinfile", "template"}
OTHERS = {"apt", "assert", "command", "debug", "fail", "meta", "shell", "systemd_service", "user"}


def careful_tasks(tasks: list[dict[str, Any]]) -> Iterator[tuple[str, Any]]:
    """The module and arguments of every task that can run."""
    for task in tasks:
        if OFF.search(str(task.get("when"))):
            continue
        yield from careful_tasks(task.get("block", []) + task.get("rescue", []))
        for key, value in task.items():
            if key.endswith("_tasks"):
                name = value if isinstance(value, str) else value["file"]
                yield from careful_tasks(yaml.safe_load((ROLE / "tasks" / name).read_text()))
            elif key.startswith("ansible.builtin."):
                yield key.rpartition(".")[2], value


def test_the_preview_names_every_file_that_the_role_writes() -> None:
    tasks = list(careful_tasks([{"import_tasks": "main.yml"}]))
    assert {module for module, _ in tasks} <= WRITERS | OTHERS
    written = {each.get("dest") or each["path"] for module, each in tasks if module in WRITERS}
    written = {path.replace("{{ item.home }}", "/home/muster") for path in written}
    written.remove("{{ item.path }}")
    written |= {each["path"] for each in VARIABLES["__common_health_files"]}
    patterns = [f"{path}*" for paths in careful.CHANGES.values() for path in paths]
    assert [] == [path for path in written if not any(fnmatchcase(path, p) for p in patterns)]
    assert [] == [p for p in patterns if not any(fnmatchcase(path, p) for path in written)]


def test_the_preview_names_every_package() -> None:
    always = yaml.safe_load((ROLE / "defaults/main.yml").read_text())["common_packages"]
    optional = re.findall(r"'([a-z-]+)'", VARIABLES["__common_optional_packages"])
    assert {*always, *optional, "python3-apt"} == set(careful.PACKAGES)


def test_every_setting_is_known_to_the_roles_and_guards_something() -> None:
    assert list(careful.Setting) == re.findall(r"'(\w+)'", VARIABLES["__common_kept"].split("|")[0])
    text = "".join(path.read_text() for path in PRODUCT.glob("roles/*/*/*.yml"))
    guards = re.findall(r"'(\w+)' not in (?:__common_kept|muster_allowed)", text)
    assert set(careful.Setting) == set(guards)


def test_an_allowed_setting_moves_from_the_kept_to_the_changed() -> None:
    allowed = [careful.Setting.PASSWORDS]
    assert {"Lock root's password"} == set(careful.changes(allowed)) - set(careful.changes([]))
    assert {"all passwords (--allow passwords)"} == set(careful.kept([])) - set(
        careful.kept(allowed)
    )
