"""What a wheel of Muster requires and how an installed one finds its way."""

import ast
import re
import sys
import tomllib
from importlib.metadata import distribution, packages_distributions
from pathlib import Path

from packaging.requirements import Requirement
from packaging.utils import canonicalize_name

from fleet.cluster.jobs.templates import render_file
from hatch_build import name_installed_command
from standalone.base import product
from standalone.base.product import PRODUCT

ROOMS = [path.parent for path in PRODUCT.glob("*/__init__.py")]
NOT_IN_THE_WHEEL = {"bench", "tests"}
PARTS = (PRODUCT / "constraints.txt").read_text().split("\n\n")
PROJECT = tomllib.loads((PRODUCT / "pyproject.toml").read_text())["project"]


def pins_of(part: int) -> dict[str, Requirement]:
    lines = PARTS[part].splitlines()
    pins = [Requirement(line.split()[0]) for line in lines if not line.startswith("#")]
    return {canonicalize_name(each.name): each for each in pins}


def needs_of(requirement: Requirement) -> set[str]:
    """The names of this package and of all that it needs, with the extras that are asked for."""
    names, left, seen = set(), [requirement], set()
    while left:
        if (need := left.pop()) not in seen:
            seen.add(need)
            names.add(canonicalize_name(need.name))
            left += [
                each
                for each in map(Requirement, distribution(need.name).requires or ())
                if not each.marker
                or any(each.marker.evaluate({"extra": extra}) for extra in ("", *need.extras))
            ]
    return names - {"pip"}  # it comes with Python


def test_the_pins_are_what_the_dependencies_need():
    """The launcher installs the pins and resolves nothing, so none may be missing."""
    running = set().union(*map(needs_of, map(Requirement, PROJECT["dependencies"])))
    assert running == set(pins_of(0))
    for_tests = map(Requirement, PROJECT["optional-dependencies"]["dev"])
    assert set().union(*map(needs_of, for_tests)) <= {*running, *pins_of(1), *pins_of(2)}


def test_every_pin_has_one_version_and_its_hashes():
    lines = [line for part in PARTS for line in part.splitlines() if not line.startswith("#")]
    pin = re.compile(r"[a-z0-9-]+==[\w.]+( --hash=sha256:[0-9a-f]{64})+")
    assert [] == [line for line in lines if not pin.fullmatch(line)]
    assert len(lines) == len({line.partition("==")[0] for line in lines})


def test_the_workers_of_the_cluster_install_the_servers_prefect():
    job = render_file(PRODUCT / "nomad/prefect-worker.nomad.j2", {"url": "http://127.0.0.1/api"})
    assert f"'{pins_of(0)['prefect']}'" in job


def test_every_import_comes_from_a_declared_dependency():
    """Another package may drop what it needs, and the wheel lacks what only tests need."""
    homes = packages_distributions()
    ours = {room.name for room in ROOMS}
    wanted = {
        name
        for room in ROOMS
        if room.name not in NOT_IN_THE_WHEEL
        for path in room.rglob("*.py")
        for name in _always_imported(path)
        if name not in ours and name not in sys.stdlib_module_names
    }
    declared = {canonicalize_name(Requirement(each).name) for each in PROJECT["dependencies"]}
    found = {name: {canonicalize_name(home) for home in homes.get(name, ())} for name in wanted}
    assert {} == {name: found[name] for name in wanted if not found[name] & declared}


def _always_imported(path: Path) -> set[str]:
    names: set[str] = set()
    for node in ast.parse(path.read_text()).body:
        if isinstance(node, ast.Import):
            names |= {alias.name.partition(".")[0] for alias in node.names}
        elif isinstance(node, ast.ImportFrom) and node.module and not node.level:
            names.add(node.module.partition(".")[0])
    return names


def test_the_texts_of_a_package_name_its_command():
    """A clone is started by a path; an installed Muster is a command."""
    text = b"`./muster up`, ../muster/log, ./muster.toml, x/./muster. See ./muster doctor."
    told = b"`muster up`, ../muster/log, ./muster.toml, x/./muster. See muster doctor."
    assert told == name_installed_command(text)


def test_the_build_hook_in_a_package_still_works():
    """A control node that a package installs builds its copy with it."""
    packaged = {}
    exec(name_installed_command((PRODUCT / "hatch_build.py").read_bytes()), packaged)
    assert b"muster up" == packaged["name_installed_command"](b"./muster up")


def test_state_of_an_installed_muster_follows_the_xdg_folders():
    """A relative path is ignored, as the specification wants."""
    given = ("XDG_STATE_HOME", ".local/state")
    assert Path("/data/muster") == product.users_folder({"XDG_STATE_HOME": "/data"}, *given)
    usual = Path.home() / ".local" / "state" / "muster"
    assert usual == product.users_folder({}, *given)
    assert usual == product.users_folder({"XDG_STATE_HOME": "data"}, *given)
