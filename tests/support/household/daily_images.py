"""Images of Home Assistant from PyPI, and of this host's dnsmasq and nginx."""

import hashlib
import json
import os
import re
import shutil
import subprocess
import tempfile
from pathlib import Path
from typing import Any

from fleet.home.settings import load_settings
from tests.support.compose_images import layer, libraries

Image = tuple[dict[str, Any], list[bytes]]
_PATH = "PATH=/usr/local/bin:/usr/sbin:/bin"
_FOR_ONBOARDING = """
    home-assistant-frontend==20261125.5 aiogithubapi==26.0.0 PyTurboJPEG==1.8.3 rf-protocols==4.3.0
    infrared-protocols==10.9.0 radios==2.0.1 PyMetno==0.14.0 gTTS==2.5.4"""
_ADDED_BY_ONBOARDING = {"google_translate", "met", "radio_browser", "shopping_list"}
_UNUSED = re.compile(
    r"""^/(include|share|conda-meta|bin/(?!python).*|lib/(libpython|tcl|tk).*)$
    | /(__pycache__|tests|idlelib|pip|openai|botocore/data/.*|frontend_es5|RECORD)$
    | \.(a|pyi|map|js\.gz|json\.gz|js\.br|json\.br)$
    | /(translations|locale-data)/(.*/)?(?!en\b)[^/]*\.json$""",
    re.VERBOSE,
)
# What Python and its extensions expect of the system.
_LIBRARIES = ("libdl.so.2", "libpthread.so.0", "librt.so.1", "libstdc++.so.6", "libutil.so.1")


def dnsmasq() -> Image:
    """With a web page, as DNS filters have one. It shows the rules."""
    script = """httpd -h /etc/dnsmasq.d
        exec dnsmasq --keep-in-foreground --log-facility=- --pid-file= --conf-dir=/etc/dnsmasq.d \
            --no-resolv --server=$UPSTREAM"""
    return {"Cmd": ["sh", "-ec", script], "Env": [_PATH]}, [layer(["/usr/sbin/dnsmasq"])]


def nginx() -> Image:
    command = ["nginx", "-c", "/config/nginx.conf", "-e", "stderr", "-g", "daemon off;"]
    return {"Cmd": command, "Env": [_PATH]}, [layer(["/usr/sbin/nginx"])]


def home_assistant() -> Image:
    """In English, without the integrations of devices. It installs nothing when it starts."""
    recipe = hashlib.sha256(f"{_FOR_ONBOARDING}{_UNUSED.pattern}".encode()).hexdigest()[:12]
    cached = load_settings().cache_dir / "test-clients" / f"home-assistant-{recipe}.tar.gz"
    if not cached.exists():
        _pack_home_assistant(cached)
    command = ["python", "-m", "homeassistant", "--config", "/config", "--skip-pip"]
    (libc,) = (Path(each) for each in libraries("/bin/sh") if "libc.so" in each)
    system = layer([str(libc.with_name(name)) for name in _LIBRARIES])
    return {"Cmd": command, "Env": [_PATH], "WorkingDir": "/config"}, [system, cached.read_bytes()]


def _pack_home_assistant(to: Path) -> None:
    from tests.support.real_clients import home_assistant_python  # noqa: PLC0415 (slow to import)

    python = home_assistant_python(*_FOR_ONBOARDING.split())
    prefix = python.parent.parent

    def unused(folder: str, names: list[str]) -> list[str]:
        inside = folder.removeprefix(str(prefix))
        return [x for x in names if _UNUSED.search(f"{inside}/{x}") or _is_optional(folder, x)]

    with tempfile.TemporaryDirectory(dir=to.parent) as root:
        copy = f"{root}/usr/local"
        shutil.copytree(prefix, copy, symlinks=True, ignore=unused, copy_function=os.link)
        compile_all = [python, "-m", "compileall", "-q", "--invalidation-mode=unchecked-hash", copy]
        subprocess.run(compile_all, check=True)
        subprocess.run(["tar", "-I", "gzip -1", "-cf", "layer", "usr"], cwd=root, check=True)
        Path(root, "layer").rename(to)


def _is_optional(folder: str, name: str) -> bool:
    manifest = Path(folder, name, "manifest.json")
    if not folder.endswith("homeassistant/components") or not manifest.exists():
        return False
    about = json.loads(manifest.read_bytes())
    kinds = {about.get("integration_type"), about.get("quality_scale")}
    return not kinds & {"system", "entity", "internal"} and name not in _ADDED_BY_ONBOARDING
