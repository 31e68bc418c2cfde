"""The parts that all laboratories of `up` share: checking the host, the network, the clean-up."""

import os
from contextlib import closing
from typing import ClassVar

from fleet.home.settings import Settings
from fleet.machines.registry.database import Registry, open_registry
from lab import network
from lab.addresses import lab_names, lab_subnet
from lab.packages import HOST_PACKAGES
from lab.teardown import cleanup_leftovers
from runtime.packages import ensure_packages
from runtime.terminal.next_command import UP, UpFailed, as_root
from runtime.terminal.progress import Reporter
from runtime.up.supervisor import Program
from standalone.base.errors import SetupFailed


class BaseLaboratory:
    """Base class: a set of lab machines (`names`) and their connection settings.

    `up` keeps `programs` running for the machines. `remedy` says what to do if a machine does not
    start. With `has_control_node`, a lab machine is the control plane instead of `up`.
    """

    packages: ClassVar[tuple[str, ...]] = HOST_PACKAGES
    programs: tuple[Program, ...] = ()
    remedy: str = ""
    has_control_node: ClassVar[bool] = False
    needs_boot_files: ClassVar[bool] = False

    def __init__(self, settings: Settings, names: tuple[str, ...], reporter: Reporter) -> None:
        self.settings = settings
        self.names = names
        self._reporter = reporter

    def require_host(self) -> None:
        """Install the required Debian packages. Raises SetupFailed unless running as root."""
        if os.geteuid() != 0:
            raise UpFailed(
                "A laboratory needs root, because it makes namespaces and mounts.",
                remedy="Run the same command as root, or `./muster up` without --lab.",
                command=as_root(UP),
            )
        ensure_packages(self.packages, self._reporter)

    def sign_in_lines(self) -> list[str]:
        """Links to the page of an agent that runs on one of the machines."""
        return []

    def prepare(self) -> None:
        """Create the laboratory network that `programs` listen on."""
        with self._reporter.step(f"laboratory's network {self.settings.lab_subnet}"):
            network.up(lab_names(self.settings.home), lab_subnet(self.settings))

    def start_building(self) -> None:
        """Start long work in the background, while the control plane starts."""

    @property
    def is_building(self) -> bool:
        """Whether `start_building` found work to do."""
        return False

    def is_configured(self) -> bool:
        """Whether all machines were ready before, and so can boot without the control plane."""
        return False

    def _registry(self) -> closing[Registry]:
        return closing(open_registry(self.settings.registry_url))

    def clean_up(self) -> None:
        """Remove network, mounts and remaining processes of this laboratory."""
        cleanup_leftovers(self.settings)
        left = network.namespaces_of(lab_names(self.settings.home))
        if left:
            raise SetupFailed(
                f"These namespaces are left: {', '.join(left)}.",
                remedy=f"Remove them: {'; '.join(f'ip netns del {netns}' for netns in left)}",
            )
