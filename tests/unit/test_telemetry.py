"""Telemetry is off, however a process starts."""

import json
import re
import subprocess
import sys

import pytest

from fleet.base.telemetry import TELEMETRY_OFF
from fleet.cluster.jobs.templates import render_file
from standalone.base.product import PRODUCT

# The wheel's launcher imports no library before `cli`, and `standalone` none at all.
EXEMPT = {"muster_product", "standalone"}
PACKAGES = {path.parent.name for path in PRODUCT.glob("*/__init__.py")} - EXEMPT


@pytest.mark.parametrize("package", sorted(PACKAGES))
def test_importing_any_package_turns_telemetry_off(package):
    """With -S, a library that was imported first would be an error."""
    code = f"import {package}, json, os; print(json.dumps(dict(os.environ)))"
    command, before = [sys.executable, "-S", "-c", code], {"ORT_DISABLE_TELEMETRY": "0"}
    after = json.loads(subprocess.check_output(command, cwd=PRODUCT, env=before))
    assert TELEMETRY_OFF.items() <= after.items()


def test_the_job_that_runs_prefect_without_muster_has_the_switches():
    job = render_file(PRODUCT / "nomad/prefect-worker.nomad.j2", {"url": "http://127.0.0.1/api"})
    _, install, work = job.split('task "')
    for task in (install, work):
        assert set(TELEMETRY_OFF.items()) <= set(re.findall(r'(?m)^ +(\w+) = "(.*)"$', task))
