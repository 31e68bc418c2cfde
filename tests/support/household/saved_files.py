"""Files that applications save, as their own containers see them."""

import secrets
import shlex

from tests.support.household.house import OWN, SHARED, House


def docker_exec(name: str, script: str) -> str:
    """The command that runs the script in the application's web container."""
    labels = {"project": f"muster-{name}", "service": "web"}
    filters = " ".join(f"--filter=label=com.docker.compose.{k}={v}" for k, v in labels.items())
    return f"docker exec $(docker ps --quiet {filters}) sh -c {shlex.quote(script)}"


def inside(house: House, name: str, script: str) -> str:
    return house.on(house.pc_of(house.applications[name].machine), docker_exec(name, script))


def listing(house: House, name: str) -> set[str]:
    """Each file's checksum and path."""
    return set(inside(house, name, f"md5sum {OWN}/saved-* {SHARED}/saved-* || :").splitlines())


def save_new(house: House) -> None:
    """Each application saves a file in its volume, and one in the shared folder if it has that."""
    for name in house.living:
        file = f"saved-{name}-{secrets.token_hex(4)}"
        script = f"for at in {OWN} {SHARED}; do [ ! -d $at ] || echo {file} >$at/{file}; done"
        inside(house, name, script)
    for name, each in house.living.items():
        each.files |= listing(house, name)


def require_kept(house: House) -> None:
    """No file is gone or changed unless the owner has accepted that. Sharers see the same."""
    seen = {name: listing(house, name) for name in house.living}
    for name, found in seen.items():
        lost = house.applications[name].files - found
        assert not lost, f"{name} has lost, unannounced: {sorted(x.split()[1] for x in lost)}"
    shared = {
        name: sorted(each for each in found if SHARED in each)
        for name, found in seen.items()
        if house.applications[name].shares
    }
    assert len(set(map(tuple, shared.values()))) <= 1, f"{SHARED} is no longer shared: {shared}"
