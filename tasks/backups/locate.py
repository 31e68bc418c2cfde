"""Find the machine of a recovery kit, also without a registry. The kit's host keys decide."""

from collections.abc import Callable, Iterator
from contextlib import suppress
from ipaddress import ip_address

from clients.restic import Restic
from clients.restic_errors import RepositoryNotReached
from fleet.backups.keeper_address import present_host
from fleet.backups.repository import Repository, SftpLogin
from fleet.base.messages import localized
from fleet.home.own_names import mdns_cards
from fleet.home.settings import Settings
from standalone.base.errors import InvalidRequest

AskAddress = Callable[[str], str]
"""Gets the reason why the machine was not found; returns an address, or nothing to give up."""
_MAX_HINTS = 8


def locate(
    settings: Settings,
    repository: Repository,
    address: str | None = None,
    ask: AskAddress | None = None,
) -> Restic:
    """The repository, at `address` or wherever it answers. Raises BackupFailed, InvalidRequest."""
    login = repository.sftp
    if login is None:
        if address:
            raise InvalidRequest(
                f"The repository {repository.name} is not on a machine of the fleet.",
                remedy="Leave out --address.",
            )
        return _probed(settings, repository)
    failures: dict[str, RepositoryNotReached] = {}

    def at(host: str) -> Restic | None:
        there = login.model_copy(update={"host": host, "is_located": True})
        try:
            return _probed(settings, repository.model_copy(update={"sftp": there}))
        except RepositoryNotReached as error:
            failures[host] = error
            return None

    for host in [_checked(address)] if address else _candidates(settings, login):
        if host not in failures and (restic := at(host)):
            return restic
    failure = next(iter(failures.values()))
    while ask and (answer := ask(failure.detail)):
        if restic := at(host := _checked(answer)):
            return restic
        failure = failures[host]
    remedy = "If it has a new address, give that to `muster backup list` or `restore`: --address IP"
    raise RepositoryNotReached(failure.detail, remedy=f"{failure.remedy}\n{remedy}")


def _probed(settings: Settings, repository: Repository) -> Restic:
    restic = Restic(settings, repository)
    restic.probe()
    return restic


def _candidates(settings: Settings, login: SftpLogin) -> Iterator[str]:
    yield present_host(settings, login)
    yield login.host
    from clients import mdns  # noqa: PLC0415 - slow, and seldom needed

    for card in mdns_cards(settings):
        with suppress(OSError):
            for senders in mdns.ask(
                card.address, [*map(mdns.key_name, login.host_keys)], 3
            ).values():
                yield from senders[:_MAX_HINTS]


def _checked(address: str) -> str:
    try:
        return str(ip_address(address.strip()))
    except ValueError:
        said = repr(address[:80])
        raise localized(InvalidRequest, "state-address-invalid", address=said) from None
