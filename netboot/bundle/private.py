"""What a bundle must not contain, and the words that it may."""

import errno
import os
import pwd
import re
import socket
from collections.abc import Iterator
from contextlib import suppress
from functools import cache
from pathlib import Path
from urllib.parse import urlsplit

from pydantic import SecretStr
from sqlalchemy.orm import Session

from fleet.base import written
from fleet.cluster.jobs import names as job_names
from fleet.home.ansible_secrets import forms_of
from fleet.home.keys import Keyring
from fleet.home.settings import Settings
from fleet.machines.cluster_label import LABEL
from fleet.machines.registry import installs, machines
from netboot.bundle.pseudonyms import WORD
from standalone.base.product import PRODUCT

Names = Iterator[tuple[str, str | None]]

_PACKAGES = "agent_app catalogue cli clients fleet flows monitor netboot tasks"
_TEXTS = ("fleet/locales/en/*.ftl", "roles/*/tasks/*.yml", "netboot/seed/templates/*")
_FIRMWARE = "BootCurrent BootNext PciRoot Sata HD BBS VenHw VenMsg FvVol FvFile PXEv4 PXEv6 Onboard"
_KEY_FILES = "keys/* cluster/*.token cluster/*.gossip cluster/*/node.token jobs/secrets/*.json"
_PEOPLE = range(1000, 60000)


@cache
def own_words() -> frozenset[str]:
    """The words of Muster's code and messages, and of the system's errors."""
    patterns = (*(f"{package}/**/*.py" for package in _PACKAGES.split()), *_TEXTS)
    texts = [_text(file) for pattern in patterns for file in PRODUCT.glob(pattern)]
    texts += [_FIRMWARE, *map(os.strerror, errno.errorcode)]
    return frozenset(word for text in texts for word in re.findall(WORD, text.lower()))


def secrets(settings: Settings) -> Iterator[str]:
    """The secrets of the settings and the home, also from damaged files."""
    for name in Settings.model_fields:
        if isinstance(value := getattr(settings, name), SecretStr):
            secret = value.get_secret_value()
            yield from forms_of([secret, *secret.split(), *re.findall(r":([^:/@]+)@", secret)])
    files = (file for pattern in _KEY_FILES.split() for file in settings.home.glob(pattern))
    for text in map(_text, (settings.secrets_file, *files)):
        try:
            yield from forms_of(written.yaml_value(text))
        except written.UndecodableText:
            yield from re.findall(r"[^\s\"':,\[\]{}]+", text)


def host_names() -> Names:
    yield "machine", socket.gethostname().partition(".")[0]
    yield from (("user", user.pw_name) for user in pwd.getpwall() if user.pw_uid in _PEOPLE)


def home_names(settings: Settings) -> Names:
    home = settings.home
    yield "user", settings.ssh_user
    yield from (("domain", each) for each in (settings.domain, settings.mdns_name))
    for url in (settings.api_url, settings.agent_page_url, settings.debian_mirror or ""):
        yield "domain", urlsplit(url).hostname
    for name in (*job_names.deployed(home), *job_names.applications(home)):
        yield "application", name
    yield from (("user", key.name) for key in Keyring(settings).listing() if key.revocable)


def fleet_names(session: Session) -> Names:
    yield from (("machine", former) for _, former, _ in machines.renames(session))
    for each in machines.listing(session, retired=True):
        yield from (("machine", each.name), ("mac", each.mac), ("domain", each.address))
        yield from (("user", x) for x in (each.ssh_user, *each.variables.get("common_users", ())))
        yield from (("name", value or key) for key, value in each.labels.items() if key != LABEL)
        serials = [each.serial, each.data_disk]
        serials += [disk.serial for disk in each.health.readings.smart or ()]
        for hardware in filter(None, (each.hardware, installs.inspection_of(session, each.id))):
            serials += [hardware.serial, *(disk.serial for disk in hardware.disks)]
            yield from (("mac", mac) for mac in hardware.macs)
            yield from (("name", x.label) for disk in hardware.disks for x in disk.partitions)
        yield from (("serial", serial) for serial in serials)


def _text(file: Path) -> str:
    with suppress(OSError):
        return written.salvaged(file.read_bytes())
    return ""
