"""What a job asks of its machine, for a Compose file and for a Nomad job alike. Pure."""

from collections.abc import Iterable, Iterator
from itertools import groupby

from fleet.compose.application import Application, Port
from fleet.compose.privileges import mounts, privileges
from fleet.messages import translate
from fleet.models import Frozen


class Summary(Frozen):
    """`root` has the privileges that amount to root on the machine, and `privileges` the rest."""

    job: str
    is_application: bool = True
    images: dict[str, str]
    ports: list[Port]
    memory_mb: int
    root: list[str]
    privileges: list[str]
    backed_up: list[str]
    outside_backup: list[str]
    files: list[str]

    def rows(self, language: str) -> list[tuple[str, list[str]]]:
        """Labels and their lines. The privileges come first, since a long preview is cut off."""
        none = [translate("compose-none", language)]
        declared = [translate("compose-image-volumes", language)] * self.is_application
        unmounted = [translate("compose-unmounted", language)] * self.is_application
        rows = {
            "compose-root": self.root,
            "compose-privileges": self.privileges or ([] if self.root else none),
            "compose-images": [f"{image} ({name})" for name, image in self.images.items()] or none,
            "compose-ports": list(_ranges(self.ports)) or none,
            "compose-memory": [f"{self.memory_mb} MiB"],
            "compose-backed-up": [*self.backed_up, *declared] or none,
            "compose-outside-backup": [*self.outside_backup, *unmounted] or none,
            "compose-files": self.files,
        }
        return [(translate(k, language), _printable(lines)) for k, lines in rows.items() if lines]

    def text(self, language: str) -> str:
        return "\n".join(
            ("\n  " if lines[1:] else " ").join([f"{label}:", *lines])
            for label, lines in self.rows(language)
        )


def summary_of(application: Application) -> Summary:
    given, mounted = set(privileges(application.config)), list(mounts(application.config))
    on_host = (n for n, each in application.services.items() if each.get("network_mode") == "host")
    return Summary(
        job=application.name,
        images=application.images,
        ports=[*application.ports, *(Port(service=n, published=0, target=0) for n in on_host)],
        memory_mb=application.memory_mb,
        root=sorted(f"{what} ({name})" for name, what, is_root in given if is_root),
        privileges=sorted(f"{what} ({name})" for name, what, is_root in given if not is_root),
        backed_up=sorted({each.source for each in mounted if each.is_backed_up}),
        outside_backup=sorted({each.source for each in mounted if not each.is_backed_up}),
        files=list(application.files),
    )


def _ranges(ports: Iterable[Port]) -> Iterator[str]:
    """One line for each run of consecutive ports."""

    def run_of(numbered: tuple[int, Port]) -> object:
        at, x = numbered
        return x.service, x.protocol, x.host_ip, x.published and x.published - at, x.target - at

    ordered = sorted(ports, key=lambda x: (x.service, x.protocol, x.host_ip, x.published, x.target))
    for _, run in groupby(enumerate(ordered), run_of):
        (_, port), *more = run
        outer, inner = (
            f"{n}-{n + len(more)}" if n and more else n for n in (port.published, port.target)
        )
        address = f"{port.host_ip}:" * bool(port.host_ip) + str(outer or "*")
        protocol = f"/{port.protocol}" * (port.protocol != "tcp")
        yield f"{address}{protocol} → {port.service}" + f":{inner}" * bool(inner)


def _printable(lines: Iterable[str]) -> list[str]:
    return [each if each.isprintable() else ascii(each) for each in lines]
