"""The proxy, login and trusted CAs that this host's apt uses to reach an archive."""

import os
import ssl
from collections.abc import Callable, Mapping
from dataclasses import dataclass, field
from pathlib import Path
from urllib.parse import urlsplit
from urllib.request import getproxies, proxy_bypass

from fleet.home.apt.sources import APT_DIR, apt_options
from standalone.base.programs import output_or_nothing


@dataclass(frozen=True)
class Access:
    """apt's connection settings. `proxy` is None if direct or left to the environment."""

    proxy: str | None = None
    environment_decides: bool = True
    login: tuple[str, str] | None = field(default=None, repr=False)
    authorities: str | None = None

    def trusted(self) -> ssl.SSLContext:
        """Build an SSL context that trusts the system's CAs and any configured for apt."""
        context = ssl.create_default_context()
        if self.authorities:
            context.load_verify_locations(self.authorities)
        return context


def access_to(uri: str, apt_dir: Path = APT_DIR) -> Access:
    """Return apt's proxy, login and CAs for the archive at this HTTP(S) URI."""
    options, parts = apt_options(), urlsplit(uri)
    proxy = choose_proxy(options, uri, detect=_detect)
    by_environment = not proxy and parts.scheme in getproxies()
    if proxy is None and not by_environment and not proxy_bypass(parts.hostname or ""):
        proxy = _option(options, parts.scheme, "proxy")
    return Access(
        proxy=proxy if proxy and proxy.startswith("http") else None,
        environment_decides=proxy is None,
        login=None if parts.username else find_login(_logins(apt_dir), uri),
        authorities=_option(options, parts.scheme, "cainfo", parts.hostname or ""),
    )


def choose_proxy(
    options: Mapping[str, str], uri: str, *, detect: Callable[[str, str], str]
) -> str | None:
    """Return apt's host-specific proxy for the URI, DIRECT, or None if unset. Pure.

    `detect` runs apt's proxy auto-detection command on the URI.
    """
    parts = urlsplit(uri)
    own = _option(options, parts.scheme, f"proxy::{parts.hostname}")
    if own:
        return own
    for name in ("proxy-auto-detect", "proxyautodetect"):
        if command := _option(options, parts.scheme, name):
            return detect(command, uri) or None
    return None


def find_login(text: str, uri: str) -> tuple[str, str] | None:
    """User and password for the URI in the text of auth.conf files (apt_auth.conf(5)). Pure."""
    words = iter(text.split())
    found: dict[str, str] = {}
    fits = False
    for word in words:
        if word == "machine":
            if fits and "login" in found:
                break
            fits, found = _is_machine(next(words, ""), uri), {}
        elif word in {"login", "password"}:
            found[word] = next(words, "")
    if not fits or "login" not in found:
        return None
    return found["login"], found.get("password", "")


def _is_machine(machine: str, uri: str) -> bool:
    """Whether an auth.conf entry matches the URI. Entries without a scheme match only https."""
    wanted = urlsplit(machine if "://" in machine else f"https://{machine}")
    asked = urlsplit(uri)
    return (
        (wanted.scheme, wanted.hostname) == (asked.scheme, asked.hostname)
        and wanted.port in {None, asked.port}
        and f"{asked.path}/".startswith(wanted.path)
    )


def _option(options: Mapping[str, str], scheme: str, name: str, host: str = "") -> str | None:
    """Return an apt option for this scheme; https falls back to the http value."""
    names = [f"{name}::{host}", name] if host else [name]
    keys = [
        f"acquire::{each}::{name}" for each in dict.fromkeys((scheme, "http")) for name in names
    ]
    return next((options[key] for key in keys if options.get(key)), None)


def _detect(command: str, uri: str) -> str:
    return output_or_nothing([command, uri]).strip()


def _logins(apt_dir: Path) -> str:
    """Return the contents of all apt auth.conf files that this user can read."""
    files = [apt_dir / "auth.conf", *sorted((apt_dir / "auth.conf.d").glob("*.conf"))]
    readable = (path for path in files if path.is_file() and os.access(path, os.R_OK))
    return "\n".join(path.read_text(encoding="utf-8", errors="replace") for path in readable)
