"""The command line beside a running `./muster up --lab N --cluster`."""

import os
import signal
import subprocess
import sys
from collections.abc import Callable, Collection, Iterator
from contextlib import contextmanager
from pathlib import Path

import pytest
import yaml

from fleet.cluster import credentials
from fleet.home.settings import Settings
from fleet.models.listing import own_path
from lab.store import fallback_folder
from lab.teardown import cleanup_leftovers
from runtime.lab_access import VERSIONS
from runtime.up.laboratory.cluster_programs import ensure_consul, ensure_nomad
from runtime.up.laboratory.fallback_repository import Binary, write_repository
from tasks.machines.assets.archive_key import ArchiveKey
from tasks.models.model_files import read_catalogue
from tests.conftest import forget_settings, free_port
from tests.support.agent_prefect import PrefectStage
from tests.support.cluster import make_site
from tests.support.waiting import wait_for

Muster = Callable[..., "subprocess.CompletedProcess[str]"]


@contextmanager
def settings_of(home: Path) -> Iterator[Settings]:
    """With an agent, which knows the cluster's models alone."""
    with pytest.MonkeyPatch.context() as patch:
        forget_settings(patch)
        yield Settings(
            home=home,
            api_port=free_port(),
            prefect_port=free_port(),
            agent_port=free_port(),
            agent=True,
            local_expert=False,
        )


@contextmanager
def muster_up(
    settings: Settings,
    machines: int,
    *,
    nomad: str = "",
    memory: str = "0",
    models: Collection[str] = (),
) -> Iterator[Muster]:
    """A cluster whose laboratory cannot reach HashiCorp's repository, and uses its fallback.

    With `nomad`, it starts on that older version, and the repository has the usual one too.
    Each machine has `memory`. Of the models that call tools, Muster may choose only `models`.
    """
    settings.home.mkdir(parents=True)
    site, said = settings.home / "site", settings.home / "up.out"
    make_site(site, {})
    # Without their licence, `model place` does not download these and copy them to every machine.
    rated = [each for each in read_catalogue().models if each.tools and each.name not in models]
    rows = [m.model_dump(mode="json", exclude_defaults=True) | {"licence": "-"} for m in rated]
    own_path(settings.home).write_text(yaml.safe_dump(rows))
    if nomad:
        offer_nomad(settings, nomad)
    command = [sys.executable, "-P", "-m", "cli", "--site", str(site)]
    url = f"http://127.0.0.1:{free_port()}"
    with said.open("w") as out:
        environment = os.environ | settings.to_environment() | {"MUSTER_HASHICORP_MIRROR": url}
        up = subprocess.Popen(
            [*command, "up", "--lab", str(machines), "--lab-memory", memory, "--cluster"],
            stdout=out,
            stderr=out,
            stdin=subprocess.DEVNULL,
            env=environment,
        )
        try:
            wait_for("`up`", lambda: _is_up(up, said), 2400)
            _pause_hourly_check(settings)

            def run(*arguments: str) -> subprocess.CompletedProcess[str]:
                return subprocess.run(
                    [*command, *arguments],
                    capture_output=True,
                    text=True,
                    check=False,
                    env=environment,
                    timeout=1800,
                )

            yield run
        finally:
            up.send_signal(signal.SIGTERM)
            up.wait(120)
            cleanup_leftovers(settings)


def offer_nomad(settings: Settings, older: str) -> None:
    binaries = [Binary("consul", VERSIONS["consul"], ensure_consul(settings))]
    binaries += [Binary("nomad", v, ensure_nomad(settings, v)) for v in (older, VERSIONS["nomad"])]
    write_repository(fallback_folder(settings), binaries, ArchiveKey(settings))
    credentials.folder_of(settings).mkdir(mode=0o700)
    credentials.record_version(settings, "nomad", older)


def _pause_hourly_check(settings: Settings) -> None:
    """It would repair a fault before its test has seen it."""
    prefect = PrefectStage(settings, {})
    check = prefect.api("GET", "/deployments/name/check-cluster/check-cluster")["id"]
    prefect.api("POST", f"/deployments/{check}/pause_deployment")
    begun = {
        "deployment_id": {"any_": [check]},
        "state": {"type": {"any_": ["PENDING", "RUNNING"]}},
    }
    query = {"flow_runs": begun}
    wait_for("its last run", lambda: 0 == prefect.api("POST", "/flow_runs/count", query), 900)


def _is_up(up: subprocess.Popen[bytes], said: Path) -> bool:
    text = said.read_text()
    assert up.poll() is None, text
    assert "✗" not in text, text
    return "✓ one cluster of them" in text
