"""What other commands need of a laboratory."""

from fleet.host.namespaces import namespace_path
from fleet.settings import Settings


def with_ssh_proxy(settings: Settings) -> Settings:
    """Add the SSH proxy for laboratory machines, if their network is up."""
    from lab.addresses import lab_names, ssh_proxy_entry

    if not namespace_path(lab_names(settings.home).netns).exists():
        return settings
    proxies = (ssh_proxy_entry(settings), *settings.ssh_proxies)
    return settings.model_copy(update={"ssh_proxies": proxies})


def clean_up(settings: Settings) -> list[str]:
    """Remove what an earlier laboratory has left, and name it."""
    from lab.teardown import cleanup_leftovers

    return list(cleanup_leftovers(settings))
