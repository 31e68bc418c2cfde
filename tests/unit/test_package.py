"""What a wheel of Muster requires and how an installed one finds its way."""

import ast
import sys
from importlib.metadata import distribution, packages_distributions
from pathlib import Path

from packaging.requirements import Requirement
from packaging.utils import canonicalize_name

from fleet.home.settings import CHECKOUT
from hatch_build import name_installed_command
from standalone.base import product

ROOMS = [path.parent for path in CHECKOUT.glob("*/__init__.py")]
NOT_IN_THE_WHEEL = {"bench", "tests"}


def running_pins() -> dict[str, Requirement]:
    running = (CHECKOUT / "constraints.txt").read_text().partition("\n\n")[0]
    lines = [Requirement(line) for line in running.splitlines() if not line.startswith("#")]
    return {canonicalize_name(each.name): each for each in lines}


def test_the_pins_are_complete():
    """All that a pinned package needs is pinned too, so an install has no versions to choose."""
    pins = running_pins()
    missing = {
        canonicalize_name(need.name)
        for name, pin in pins.items()
        if not pin.marker or pin.marker.evaluate()
        for need in map(Requirement, distribution(name).requires or ())
        if not need.marker or need.marker.evaluate({"extra": ""})
    } - set(pins)
    assert set() == missing


def test_every_import_comes_from_a_pinned_package():
    """A package that only tests need is not there for whoever installs the wheel."""
    homes = packages_distributions()
    ours = {room.name for room in ROOMS}
    wanted = {
        name
        for room in ROOMS
        if room.name not in NOT_IN_THE_WHEEL
        for path in room.rglob("*.py")
        if path != CHECKOUT / "tests/runner/ansible_lint.py"  # a script of `./muster test`
        for name in _always_imported(path)
        if name not in ours and name not in sys.stdlib_module_names
    }
    found = {name: {canonicalize_name(home) for home in homes.get(name, ())} for name in wanted}
    assert {} == {name: found[name] for name in wanted if not found[name] & set(running_pins())}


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
    exec(name_installed_command((CHECKOUT / "hatch_build.py").read_bytes()), packaged)
    assert b"muster up" == packaged["name_installed_command"](b"./muster up")


def test_state_of_an_installed_muster_follows_the_xdg_folders():
    """A relative path is ignored, as the specification wants."""
    given = ("XDG_STATE_HOME", ".local/state")
    assert Path("/data/muster") == product.users_folder({"XDG_STATE_HOME": "/data"}, *given)
    usual = Path.home() / ".local" / "state" / "muster"
    assert usual == product.users_folder({}, *given)
    assert usual == product.users_folder({"XDG_STATE_HOME": "data"}, *given)
