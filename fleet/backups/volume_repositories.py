"""Each host volume has a restic repository of its own, inside the home's.

The volume's machine learns that repository's password, which opens no other backup.
"""

import hashlib
import hmac
from functools import lru_cache
from urllib.parse import urlsplit

from fleet.backups import volume_status
from fleet.backups.repository import Repository
from fleet.cluster import volumes
from fleet.home.settings import Settings


def volume_ids(settings: Settings) -> list[str]:
    """The volumes that may have backups, also removed ones. Raises SetupFailed."""
    known = {each.id for each in volumes.read(settings).volumes}
    return sorted(known | volume_status.read(settings).keys())


def name_of(home_id: str, volume_id: str) -> str:
    """The folder of a volume's repository. Pure."""
    return f"volume_{home_id}_{volume_id.replace('/', '_')}"


def of_volume(repository: Repository, home_id: str, volume_id: str) -> Repository:
    """The repository of a volume's backups. Pure."""
    name, address = name_of(home_id, volume_id), repository.address.rstrip("/")
    # rest-server allows only two levels of folders.
    is_deep = address.startswith("rest:") and urlsplit(address[5:]).path.count("/") > 1
    if address.startswith("b2:") and address.count(":") == 1:
        address += ":"
    separator = "_" if is_deep else "" if repository.address.endswith(":") else "/"
    password = hmac.new(_stretched(repository.password, home_id), name.encode(), "sha256")
    changes = {"address": address + separator + name, "password": password.hexdigest()}
    return repository.model_copy(update=changes | {"second": None})


@lru_cache(maxsize=4)
def _stretched(password: str, home_id: str) -> bytes:
    """Slow, so that a volume's password does not help to guess one that a person chose."""
    return hashlib.scrypt(password.encode(), salt=home_id.encode(), n=2**15, r=8, p=3, maxmem=2**26)
