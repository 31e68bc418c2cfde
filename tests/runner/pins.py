"""`python -m tests.runner.pins`: write the hashes of the versions in constraints.txt.

With the argument `python`, lock the newest build of `.python-version` on conda-forge instead.
"""

import asyncio
import re
import subprocess
import sys
import tomllib
from typing import Any

import rattler

from standalone.base.product import PRODUCT
from standalone.launcher.locked_python import LOCK

_PYTHON = (PRODUCT / ".python-version").read_text().strip()
_ABI = f"cp{_PYTHON.replace('.', '')}"
_PLATFORMS = {"x86_64": "linux-64", "aarch64": "linux-aarch64"}
_WHEEL = re.compile(rf"-(none|abi3|{_ABI})-(any|manylinux[\w.]*_({'|'.join(_PLATFORMS)}))\.whl$")
_DEBIAN_12 = {"__unix": "0", "__linux": "6.1", "__glibc": "2.36"}
_PIN = re.compile(r"^(([\w.-]+)==\S+).*", re.MULTILINE)


def write_hashes() -> None:
    text = (file := PRODUCT / "constraints.txt").read_text()
    command = [sys.executable, "-m", "uv", "pip", "compile", "--quiet", "--no-deps", "--universal"]
    locked = subprocess.check_output(
        [*command, "--format=pylock.toml", "-"], input=_PIN.sub(r"\1", text), text=True
    )
    hashes = {each["name"]: _hashes(each) for each in tomllib.loads(locked)["packages"]}
    file.write_text(_PIN.sub(lambda pin: " ".join([pin[1], *hashes[pin[2]]]), text))


def _hashes(package: dict[str, Any]) -> list[str]:
    """The hash options for the wheels that Debian can install, or else for the source archive."""
    wheels = [each for each in package.get("wheels", ()) if _WHEEL.search(each["url"])]
    files = wheels or [package["sdist"]]
    return sorted(f"--hash=sha256:{each['hashes']['sha256']}" for each in files)


async def lock_python() -> None:
    host = [
        rattler.GenericVirtualPackage(
            rattler.PackageName(name), rattler.Version(version), rattler.BuildString("0")
        )
        for name, version in _DEBIAN_12.items()
    ]
    for machine, platform in _PLATFORMS.items():
        records = await rattler.solve(
            ["conda-forge"],
            [f"python {_PYTHON}.* *_{_ABI}"],
            platforms=[platform, "noarch"],
            virtual_packages=host,
        )
        found = {f"{each.subdir}/{each.file_name}": each.sha256.hex() for each in records}
        lines = (f"{found[name]}  {name}\n" for name in sorted(found))
        LOCK.with_name(f"python-{machine}.lock").write_text("".join(lines))


if __name__ == "__main__":
    if sys.argv[1:] == ["python"]:
        asyncio.run(lock_python())
    else:
        write_hashes()
