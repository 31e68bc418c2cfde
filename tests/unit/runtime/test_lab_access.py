"""Without a laboratory, no command loads the package `lab`."""

import subprocess
import sys
from pathlib import Path

import grimp

from standalone.base.product import PRODUCT

_SCRIPT = """
import sys, cli.main, cli.tree, runtime.up.session
from runtime import lab_access
from fleet.home.settings import Settings
list(cli.tree.Commands().values())
settings = Settings(home=sys.argv[1])
for use in ("with_ssh_proxy", "fallback_notice", "clean_up", "pass_on"):
    getattr(lab_access, use)(settings)
print("lab" in sys.modules)
(settings.home / "lab").mkdir()
lab_access.fallback_notice(settings)
print("lab" in sys.modules)
"""


def test_only_a_home_with_a_laboratory_loads_it(tmp_path: Path) -> None:
    said = subprocess.check_output([sys.executable, "-c", _SCRIPT, tmp_path], cwd=PRODUCT)
    assert [b"False", b"True"] == said.split()


def test_no_other_import_leads_to_the_laboratory() -> None:
    graph = grimp.build_graph("cli", "runtime", "lab", cache_dir=None)
    for allowed in ("cli.commands.lab", "runtime.lab_access"):
        graph.remove_module(allowed)
    for kind in ("control_node", "machines", "pcs"):  # up --lab
        graph.remove_import(importer="runtime.up.session", imported=f"runtime.up.laboratory.{kind}")
    importers = graph.find_downstream_modules("lab", as_package=True)
    assert set() == importers - graph.find_descendants("runtime.up.laboratory")
