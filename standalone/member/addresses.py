"""Runs on a machine as root, with the standard library only: read and rewrite stored addresses.

It writes the same bytes as the roles `consul` and `nomad`, so their next run restarts nothing.
"""

import http.client
import json
import os
import re
import subprocess
import tempfile
import time
from contextlib import closing, suppress
from pathlib import Path
from typing import Any

ROOT = Path("/")
_HTTP_PORTS = {"consul": 8500, "nomad": 4646}
_DATA = {"consul": "var/lib/consul", "nomad": "var/lib/nomad/server"}
# The files with Muster's URLs, and what comes before the URL in each.
_URLS = {
    "api": ("etc/muster/first-boot.json", r'"api_url": "'),
    "archive": ("etc/apt/sources.list.d/muster.sources", r"^URIs: "),
}
_STOP_SECONDS = 3
_LEADER_SECONDS = 20


def look() -> dict[str, Any]:
    """The fields of `Seen` in fleet/cluster/readdressing.py."""
    programs = [each for each in _DATA if _file(each, "joining").exists()]
    return {
        "addresses": list(_interfaces()) if programs else [],
        "agents": {each: _agent(each) for each in programs},
        "urls": {name: found[0] for name in _URLS if (found := _url(name))},
    }


def rewrite(agents: dict[str, Any], urls: dict[str, str]) -> None:
    """Apply an `Edit`. Agents that must restart stay stopped until `start`."""
    for name, url in urls.items():
        if found := _url(name):
            text = found.string
            _write(ROOT / _URLS[name][0], text[: found.start()] + url + text[found.end() :])
    for program in sorted(agents, reverse=True):  # Nomad needs Consul while it stops
        edit = agents[program]
        if edit["restarts"]:
            _marker(program).touch()
            _stop(program)
            _set_address(program, edit["address"])
        joining = _read(program, "joining")
        for part in _join_parts(joining):
            part["retry_join"] = edit["servers"]
        _write_json(_file(program, "joining"), joining)


def start() -> None:
    """Start the agents that `rewrite` has stopped."""
    _systemctl("daemon-reload")
    for program in _DATA:
        if _marker(program).exists():
            # Nomad looks for Consul when it starts, and then only much later.
            deadline = time.monotonic() + (_LEADER_SECONDS if program == "nomad" else 0)
            while time.monotonic() < deadline and not _status("consul", "leader"):
                time.sleep(0.5)
            _systemctl("start", "--no-block", program)
            _marker(program).unlink()


def _agent(program: str) -> dict[str, Any]:
    settings, data = _read(program, "settings"), ROOT / _DATA[program]
    is_server = settings["server"] if program == "consul" else settings["server"]["enabled"]
    peers = _status(program, "peers") if is_server else None
    return {
        "address": settings["bind_addr"],
        "servers": _join_parts(_read(program, "joining"))[0]["retry_join"],
        "is_server": is_server,
        "has_data": (data / "node-id").exists() and (data / "raft").is_dir(),
        "peers": [each.rpartition(":")[0] for each in peers or ()],
        "has_leader": bool(_status(program, "leader")),
        "is_unfinished": _marker(program).exists(),
    }


def _set_address(program: str, address: str) -> None:
    settings = _read(program, "settings")
    if settings["bind_addr"] == address:
        return
    settings["bind_addr"] = address
    if program == "nomad":
        settings["advertise"] |= {"rpc": address, "serf": address}
        settings["client"]["network_interface"] = _interfaces().get(address, "")
    else:
        unit = ROOT / "etc/systemd/system/consul.service"
        _write(unit, re.sub(r"\S+(?= /proc/net/fib_trie)", address, unit.read_text("utf-8")))
    _write_json(_file(program, "settings"), settings)


def _join_parts(joining: dict[str, Any]) -> list[dict[str, Any]]:
    return [joining] if "retry_join" in joining else [e["server_join"] for e in joining.values()]


def _interfaces() -> dict[str, str]:
    """The interface of each address, except those of cards without a cable."""
    links = json.loads(subprocess.check_output(["ip", "-json", "address", "show", "up"]))
    return {
        each["local"]: link["ifname"]
        for link in links
        for each in link.get("addr_info", ())
        if "NO-CARRIER" not in link["flags"]
    }


def _status(program: str, name: str) -> Any:
    """The local agent's answer; None if it gives none."""
    connection = http.client.HTTPConnection("127.0.0.1", _HTTP_PORTS[program], timeout=3)
    with closing(connection), suppress(OSError, ValueError, http.client.HTTPException):
        connection.request("GET", f"/v1/status/{name}?stale")
        return json.load(connection.getresponse())
    return None


def _stop(program: str) -> None:
    """An agent without its address may wait long for the others. Raft survives a kill."""
    try:
        _systemctl("stop", program, seconds=_STOP_SECONDS)
    except subprocess.TimeoutExpired:
        with suppress(subprocess.CalledProcessError):  # it has just ended
            _systemctl("kill", "--kill-whom=main", "--signal=KILL", program)
        _systemctl("stop", program)
    # Consul exits with 1, which the health check would report. This also resets the start limit.
    with suppress(subprocess.CalledProcessError):
        _systemctl("reset-failed", program)


def _systemctl(*arguments: str, seconds: float = 120) -> None:
    subprocess.run(["systemctl", *arguments], check=True, timeout=seconds)


def _url(name: str) -> re.Match[str] | None:
    path, before = _URLS[name]
    with suppress(FileNotFoundError):
        return re.search(rf'(?m)(?<={before})[^"\s]+', (ROOT / path).read_text("utf-8"))
    return None


def _file(program: str, name: str) -> Path:
    return ROOT / f"etc/{program}.d/muster/{name}.json"


def _marker(program: str) -> Path:
    return ROOT / f"etc/{program}.d/muster-readdressing"


def _read(program: str, name: str) -> dict[str, Any]:
    return json.loads(_file(program, name).read_bytes())


def _write_json(path: Path, value: object) -> None:
    _write(path, json.dumps(value, indent=4, sort_keys=True) + "\n")


def _write(path: Path, text: str) -> None:
    """Replace a file atomically, with its owner and mode."""
    model = path.stat()
    descriptor, temporary = tempfile.mkstemp(dir=path.parent, prefix=".")
    with open(descriptor, "w", encoding="utf-8") as file:
        os.fchown(descriptor, model.st_uid, model.st_gid)
        os.fchmod(descriptor, model.st_mode)
        file.write(text)
        file.flush()
        os.fsync(descriptor)
    Path(temporary).replace(path)
