"""`./muster up --lab 2` with a site folder, and the agent without a model."""

import tempfile
from collections.abc import Iterator
from contextlib import closing, contextmanager
from ipaddress import IPv4Network
from pathlib import Path
from typing import Any

from fleet.base.processes import marked
from fleet.home.settings import Settings
from tests.conftest import free_port
from tests.support.cluster import make_site
from tests.support.muster_up import Stand

_PORTS = ("api_port", "prefect_port", "agent_port", "local_expert_port")


@contextmanager
def started_stand() -> Iterator[Stand]:
    # Unix sockets live below it: a short path.
    with tempfile.TemporaryDirectory(prefix="muster-e2e-", ignore_cleanup_errors=True) as folder:
        home, site = Path(folder) / "home", Path(folder) / "site"
        make_site(site, {})
        chosen: dict[str, Any] = {name: free_port() for name in _PORTS} | {
            "home": home,
            "site": site,
            "agent": True,
            "local_expert": False,
            "embedder": "off",
            # Nothing listens there, so the laboratory builds its own repository.
            "hashicorp_mirror": f"http://127.0.0.1:{free_port()}",
        }
        # The page's enrolment line needs an address that the machines reach.
        gateway = IPv4Network(Settings.model_fields["lab_subnet"].default)[1]
        chosen["public_url"] = f"http://{gateway}:{chosen['api_port']}"
        with closing(Stand(Settings(**chosen), 2, only=chosen)) as stand:
            stand.start()
            stand.wait_until_up()
            yield stand


@contextmanager
def attached_stand(home: Path) -> Iterator[Stand]:
    started = marked.marked(marked.HOME_MARK, str(home))
    assert started, f"no `muster up` runs in {home}"
    variables = started[0].environ()
    chosen: dict[str, Any] = {
        name: variables[f"MUSTER_{name.upper()}"] for name in ("home", "site", *_PORTS)
    }
    stand = Stand(Settings(**chosen), 2, only=chosen)
    stand.names = tuple(sorted(machine.name for machine in stand.machines()))
    (home / "up.out").touch()
    with closing(stand.registry), closing(stand.prefect):
        yield stand
