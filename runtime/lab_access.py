"""What other commands need of a laboratory. A home without one never loads its code."""

import os

from fleet.base.host.namespaces import NETNS_DIR, lab_namespace, namespace_path
from fleet.home.settings import Settings

VERSIONS = {"consul": "1.8.7", "nomad": "1.11.3"}
NOTICE = (
    f"HashiCorp's repository was unreachable, so this laboratory uses Nomad {VERSIONS['nomad']} "
    f"from conda-forge and Consul {VERSIONS['consul']} from Debian."
)


def with_ssh_proxy(settings: Settings, *, even_if_down: bool = False) -> Settings:
    """Add the SSH proxy for laboratory machines, if their network is up."""
    is_up = namespace_path(lab_namespace(settings.home)).exists()
    if not (is_up or (even_if_down and _has_laboratory(settings))):
        return settings
    from lab.addresses import ssh_proxy_entry

    proxies = (ssh_proxy_entry(settings), *settings.ssh_proxies)
    return settings.model_copy(update={"ssh_proxies": proxies})


def clean_up(settings: Settings) -> list[str]:
    """Remove what an earlier laboratory has left, and name it. It outlives an update."""
    if not _has_laboratory(settings):
        return []
    from lab.teardown import cleanup_leftovers
    from runtime.update_plans import restarted_up

    return [] if restarted_up() == os.getpid() else list(cleanup_leftovers(settings))


def fallback_notice(settings: Settings) -> str | None:
    """What to say if the laboratory's Nomad and Consul are not HashiCorp's."""
    if not _has_laboratory(settings):
        return None
    from lab.store import fallback_folder

    return NOTICE if fallback_folder(settings).exists() else None


def pass_on(settings: Settings, *command: str) -> None:
    """Exec the command on the lab's control node; return only if that node is not running."""
    if not (settings.home / "lab" / "control-1" / "machine.json").exists():
        return
    from lab import control_node, machine

    if machine.get_machine(settings, control_node.NAME).leader_pid is not None:
        inside = machine.console_command(settings, control_node.NAME, command)
        os.execvp(inside[0], inside)  # noqa: S606


def _has_laboratory(settings: Settings) -> bool:
    namespaces = NETNS_DIR.glob(f"{lab_namespace(settings.home)}*")
    return (settings.home / "lab").exists() or any(namespaces)
