"""What a job asks of its machine, for a Compose file and for a Nomad job alike. Pure."""

from collections.abc import Iterable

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
        rows = {
            "compose-root": self.root,
            "compose-privileges": self.privileges or ([] if self.root else none),
            "compose-images": [f"{image} ({name})" for name, image in self.images.items()] or none,
            "compose-ports": [_port(each) for each in self.ports] or none,
            "compose-memory": [f"{self.memory_mb} MiB"],
            "compose-backed-up": [*self.backed_up, *declared] or none,
            "compose-outside-backup": self.outside_backup or none,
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
    return Summary(
        job=application.name,
        images=application.images,
        ports=application.ports,
        memory_mb=application.memory_mb,
        root=sorted(f"{what} ({name})" for name, what, is_root in given if is_root),
        privileges=sorted(f"{what} ({name})" for name, what, is_root in given if not is_root),
        backed_up=sorted({each.source for each in mounted if each.is_backed_up}),
        outside_backup=sorted({each.source for each in mounted if not each.is_backed_up}),
        files=list(application.files),
    )


def _port(port: Port) -> str:
    outer = f"{port.host_ip}:" * bool(port.host_ip) + str(port.published or "*")
    protocol = f"/{port.protocol}" * (port.protocol != "tcp")
    return f"{outer}{protocol} → {port.service}" + f":{port.target}" * bool(port.target)


def _printable(lines: Iterable[str]) -> list[str]:
    return [each if each.isprintable() else ascii(each) for each in lines]
