"""Check the page: `python -m tests.runner.page_checks typescript | biome [--write] | vendor`.

The npm packages are installed into .venv on first use.
"""

import json
import os
import re
import shutil
import subprocess
import sys
import tempfile
from pathlib import Path
from unittest.mock import MagicMock

import yaml
from filelock import FileLock

from fleet.home.settings import Settings, load_settings
from standalone.base.errors import MusterError
from standalone.base.product import PRODUCT
from tests.runner.programs import node_folder

PAGE = PRODUCT / "agent_app/ui"
TOOLS = PRODUCT / ".venv/page-tools"
_MANIFESTS = Path(__file__).with_name("page_tools")
_PREACT = {"preact.js": "dist/preact.mjs", "hooks.js": "hooks/dist/hooks.mjs", "LICENSE": "LICENSE"}


def node_modules() -> Path:
    """Return the node_modules folder, installing the locked packages if missing or outdated."""
    wanted = (_MANIFESTS / "package-lock.json").read_bytes()
    stamp = TOOLS / "node_modules/.installed"
    TOOLS.mkdir(parents=True, exist_ok=True)
    with FileLock(TOOLS / "install.lock"):
        if not stamp.exists() or stamp.read_bytes() != wanted:
            shutil.copytree(_MANIFESTS, TOOLS, dirs_exist_ok=True)
            quiet = ["--no-audit", "--no-fund", "--no-update-notifier"]
            if _of_node("npm", "ci", "--include=dev", "--ignore-scripts", *quiet, cwd=TOOLS):
                raise MusterError(
                    f"npm could not install the tools that check the web page into {TOOLS}.",
                    remedy="Check that your npm registry is reachable, and run this again.",
                )
            stamp.write_bytes(wanted)
    return stamp.parent


def vendored_files() -> dict[Path, str]:
    """Return the pinned Preact files to vendor, with a relative import and no source maps."""
    files = {}
    for name, source in _PREACT.items():
        text = (node_modules() / "preact" / source).read_text(encoding="utf-8")
        text = re.sub(r"//# sourceMappingURL=.*\n?", "", text)
        files[PAGE / "vendor" / name] = text.replace('from"preact"', 'from"./preact.js"')
    return files


def _run(script: str, *arguments: str | Path) -> int:
    return _of_node("node", node_modules() / script, *arguments, cwd=PAGE)


def _of_node(program: str, *arguments: str | Path, cwd: Path) -> int:
    with FileLock(TOOLS / "node.lock"):
        folder = node_folder(load_settings())
    path = f"{folder}{os.pathsep}{os.environ.get('PATH', os.defpath)}"
    return subprocess.call([folder / program, *arguments], cwd=cwd, env=os.environ | {"PATH": path})


def tool_names() -> list[str]:
    """The names of the agent's own tools, and of those that it makes of Muster's deployments."""
    # Imported here, because the agent takes seconds to import.
    from agent_app.assembly import own_tools
    from agent_app.tools.runs.flows import FlowTools
    from clients.prefect.responses import Deployment

    written = yaml.safe_load((PRODUCT / "prefect.yaml").read_bytes())["deployments"]
    deployments = [Deployment(id=d["name"], name=d["name"], tags=d["tags"]) for d in written]
    with tempfile.TemporaryDirectory() as home:
        # The tools are only declared, so they need no services.
        services = MagicMock(settings=Settings(home=Path(home)))
        flows = FlowTools(services.prefect, services.watcher, services.api, services.settings)
        return sorted(tool.name for tool in (*own_tools(services), *flows.made_of(deployments)))


def _generate_types() -> int:
    """Write the types of the API, with the tools' names and the messages' keys as two schemas."""
    from fastapi import FastAPI

    from agent_app.web.app import ROUTE_MODULES
    from agent_app.web.page_texts import read_texts

    app = FastAPI()
    for module in ROUTE_MODULES:
        app.include_router(module.router)
    api = app.openapi()
    schemas = api["components"]["schemas"]
    for schema in schemas.values():
        if schema.get("properties", {}).get("tool", {}).get("type") == "string":
            schema["properties"]["tool"] = {"$ref": "#/components/schemas/ToolName"}
    schemas["ToolName"] = {"type": "string", "enum": tool_names()}
    schemas["MessageKey"] = {"type": "string", "enum": sorted(read_texts()["en"])}
    document = node_modules().with_name("openapi.json")
    document.write_text(json.dumps(api))
    return _run("openapi-typescript/bin/cli.js", document, "-o", TOOLS / "agent-api.d.ts")


def main(arguments: list[str]) -> int | str | None:
    """Run one check; returns a value for `sys.exit`."""
    match arguments:
        case ["typescript"]:
            return _generate_types() or _run("typescript-7/bin/tsc")
        case ["biome", *options]:
            return _run("@biomejs/biome/bin/biome", "check", "--error-on-warnings", *options)
        case ["vendor"]:
            for path, text in vendored_files().items():
                path.write_text(text, encoding="utf-8")
            return 0
    return __doc__


if __name__ == "__main__":
    try:
        sys.exit(main(sys.argv[1:]))
    except MusterError as error:
        sys.exit(str(error))
