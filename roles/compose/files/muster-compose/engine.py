"""Docker's API, on its local socket."""

import base64
import http.client
import json
import socket
import time
from collections.abc import Callable, Iterator
from contextlib import closing, contextmanager, suppress
from pathlib import Path
from typing import Any
from urllib.parse import quote, urlencode

_PROGRESS_SECONDS = 5.0


class Failed(Exception):
    """An error whose text is meant for the owner."""


@contextmanager
def _request(
    line: str, *, seconds: float | None = 120, login: str = "", **query: object
) -> Iterator[http.client.HTTPResponse]:
    method, path = line.split(" ", 1)
    try:
        with closing(http.client.HTTPConnection("docker")) as connection:
            connection.sock = socket.socket(socket.AF_UNIX)
            connection.sock.settimeout(seconds)
            connection.sock.connect("/run/docker.sock")
            url = f"{quote(path)}?{urlencode(query)}"
            connection.request(method, url, headers={"X-Registry-Auth": login})
            if (answer := connection.getresponse()).status >= http.client.BAD_REQUEST:
                raise Failed(json.load(answer)["message"])
            yield answer
    except (OSError, ValueError, http.client.HTTPException) as error:
        raise Failed(f"Docker does not answer: {error}") from error


def call(line: str, **query: Any) -> Any:
    """The answer to a request such as `GET /version`. Raises Failed."""
    with _request(line, **query) as answer:
        return json.loads(answer.read() or "null")


def containers(project: str) -> list[Any]:
    """The details of a Compose project's containers, also of ended ones."""
    labels = [f"com.docker.compose.project={project}", "com.docker.compose.oneoff=False"]
    listed = call("GET /containers/json", all=1, filters=json.dumps({"label": labels}))
    return [call(f"GET /containers/{each['Id']}/json") for each in listed]


def memory(container: str) -> int | None:
    """The bytes in use without the idle page cache, as `docker stats` counts them."""
    used = call(f"GET /containers/{container}/stats", stream=0, **{"one-shot": 1})["memory_stats"]
    return used.get("usage", 0) - used.get("stats", {}).get("inactive_file", 0) or None


def output(details: Any, since: float) -> Iterator[bytes]:
    """Follow a container's stdout and stderr until it ends."""
    line = f"GET /containers/{details['Id']}/logs"
    with _request(line, seconds=None, follow=1, stdout=1, stderr=1, since=f"{since:.9f}") as stream:
        if details["Config"]["Tty"]:
            yield from iter(stream.read1, b"")
        while header := stream.read(8):
            yield stream.read(int.from_bytes(header[4:], "big"))


def published(image: str) -> Any:
    """What the image's registry has under this name now."""
    return call(f"GET /distribution/{image}/json", login=_login(image))


def pull(image: str, platform: str, report: Callable[[str], None]) -> Any:
    """Download an image unless the machine has it, and return its details."""
    with suppress(Failed):
        return call(f"GET /images/{image}/json")
    name, layers, due = image.partition("@")[0], dict[str, tuple[int, int]](), 0.0
    query: Any = {"fromImage": image, "platform": platform, "login": _login(image)}
    with _request("POST /images/create", seconds=900, **query) as stream:
        for event in map(json.loads, stream):
            if "error" in event:
                raise Failed(f"{name}: {event['error']}")
            if not (detail := event.get("progressDetail") or {}).get("total"):
                continue
            is_unpacking, size = event["status"] == "Extracting", detail["total"]
            layers[event["id"]] = (size if is_unpacking else detail.get("current", 0), size)
            if time.monotonic() > due:
                done, total = (sum(each) / 1e6 for each in zip(*layers.values(), strict=True))
                stage = ", unpacking" if is_unpacking else ""
                report(f"Pulling {name}: {done:.0f} of {total:.0f} MB{stage}")
                due = time.monotonic() + _PROGRESS_SECONDS
    report(f"Pulled {name}.")
    return call(f"GET /images/{image}/json")


def _login(image: str) -> str:
    """What root's `docker login` has stored for the image's registry."""
    host, has_path, _ = image.partition("/")
    default = call("GET /info")["IndexServerAddress"]
    is_registry = has_path and ({".", ":"} & set(host) or host == "localhost")
    if not is_registry or f".{host}/" in default:
        host = default
    login = {}
    with suppress(OSError, ValueError, KeyError):
        stored = json.loads(Path("/root/.docker/config.json").read_bytes())["auths"][host]["auth"]
        login["username"], login["password"] = base64.b64decode(stored).decode().split(":", 1)
    return base64.urlsafe_b64encode(json.dumps(login).encode()).decode()
