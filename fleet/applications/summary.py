"""What a job asks of its machine, for a Compose file and for a Nomad job alike. Pure."""

from collections.abc import Iterable, Iterator, Mapping, Sequence
from itertools import groupby
from operator import not_
from typing import Literal

from pydantic import Field

from fleet.applications.compose import confinement, left_out
from fleet.applications.compose.application import Application, Closed, Port
from fleet.applications.compose.privileges import exposures, mounts, privileges
from fleet.applications.compose.release import url_of, web_port
from fleet.applications.gate import has_private_page
from fleet.base.frozen import Frozen
from fleet.base.messages import Text, translate
from fleet.cluster.volumes import overlap


class Web(Frozen):
    """Where an application's name leads. With `is_loopback`, its file keeps that port private."""

    url: str
    service: str
    port: int
    is_loopback: bool

    def text(self, *, is_closed: bool) -> Text:
        target = f"{self.service}:{self.port}"
        return Text("compose-web-target", url=self.url, target=target, closed=is_closed)


class KnownFolder(Frozen):
    """A folder whose data Muster knows: a volume, an earlier copy of one, or backups."""

    path: str
    kind: Literal["volume", "copy", "backups"]
    volume: str = ""
    machine: str = ""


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
    web: Web | None = None
    writable: Sequence[str] = ()
    reaches: Mapping[str, list[KnownFolder]] = {}
    """Whose data the mounted paths hold."""
    exposes: Sequence[str] = Field(default=(), exclude_if=not_)
    """What its root privileges expose on the control node."""
    left_out: Sequence[str] = Field(default=(), exclude_if=not_)
    """The mounts in its volume that backups leave out."""
    unchecked: Sequence[str] = Field(default=(), exclude_if=not_)
    """The paths in `backed_up` that may turn out to be sockets or devices."""
    closed: Closed = Field(default="", exclude_if=not_)
    detached: Sequence[str] = Field(default=(), exclude_if=not_)
    """The services that get a private network instead of theirs while it is closed."""

    def rows(self, language: str) -> list[tuple[str, list[str]]]:
        """Labels and their lines. The privileges come first, since a long preview is cut off."""
        none = [translate("compose-none", language)]
        declared = [translate("compose-image-volumes", language)] if self.is_application else []
        unmounted = [translate("compose-unmounted", language)] if self.is_application else []
        skipped = [translate("left-out-mount", language, source=each) for each in self.left_out]
        saved = [
            translate("outside-if-data", language, path=x) if x in self.unchecked else x
            for x in self.backed_up
        ]
        web = self.web and self.web.text(is_closed=bool(self.closed))
        rows = {
            "compose-control-node": [
                translate("compose-exposes", language, kind=x) for x in self.exposes
            ],
            "compose-root": self.root,
            "compose-privileges": self.privileges or ([] if self.root else none),
            "compose-writable": [self._with_owners(each, language) for each in self.writable],
            "compose-readable": [
                self._with_owners(x, language) for x in self.reaches if x not in self.writable
            ],
            "compose-web": [web.to(language)] if web else [],
            "gate-closed": [each.to(language) for each in self._gate()],
            "compose-images": [f"{image} ({name})" for name, image in self.images.items()] or none,
            "compose-ports": list(_ranges(self.ports)) or none,
            "compose-memory": [f"{self.memory_mb} MiB"],
            "compose-backed-up": [*saved, *declared] or none,
            "compose-outside-backup": [*skipped, *self.outside_backup, *unmounted] or none,
            "compose-files": self.files,
        }
        return [(translate(k, language), _printable(lines)) for k, lines in rows.items() if lines]

    def text(self, language: str, rows: int | None = None) -> str:
        return "\n".join(
            ("\n  " if lines[1:] else " ").join([f"{label}:", *lines])
            for label, lines in self.rows(language)[:rows]
        )

    def _gate(self) -> Iterator[Text]:
        if not self.closed:
            return
        yield Text("gate-closed-ports" if self.closed == "all" else "gate-closed-name")
        if self.detached:
            yield Text("gate-own-network", services=", ".join(self.detached))
        if self.web or any(each.protocol == "tcp" for each in self.ports):
            yield Text("gate-enter" if self.web else "gate-enter-port", job=self.job)
        yield Text("gate-publish", job=self.job)

    def _with_owners(self, path: str, language: str) -> str:
        folders = self.reaches.get(path, ())
        owners = dict.fromkeys(translate("compose-owner", language, **dict(x)) for x in folders)
        return f"{path} ({'; '.join(owners)})" if owners else path


def web_of(application: Application) -> Web | None:
    if not (web := web_port(application)):
        return None
    is_loopback = has_private_page(application)
    return Web(url=url_of(application), service=web[0], port=web[1], is_loopback=is_loopback)


def summary_of(application: Application, known: Sequence[KnownFolder] = ()) -> Summary:
    given, mounted = set(privileges(application.config)), list(mounts(application.config))
    on_host = (n for n, each in application.services.items() if each.get("network_mode") == "host")
    paths = sorted({each.source for each in mounted if each.is_owners_path})
    skipped = left_out.of(application.config)
    saved = {x.source.replace("$$", "$") for x in mounted if x.is_backed_up} - {*skipped}
    is_confined = application.closed == "all"
    return Summary(
        job=application.name,
        images=application.images,
        ports=[*application.ports, *(Port(service=n, published=0, target=0) for n in on_host)],
        memory_mb=application.memory_mb,
        root=sorted(f"{what} ({name})" for name, what, is_root in given if is_root),
        privileges=sorted(f"{what} ({name})" for name, what, is_root in given if not is_root),
        backed_up=sorted(saved),
        unchecked=sorted(
            {x.source for x in mounted if x.is_joined and x.is_system and not x.found}
        ),
        left_out=skipped,
        outside_backup=sorted({each.source for each in mounted if not each.is_backed_up}),
        files=list(application.files),
        web=web_of(application),
        closed=application.closed,
        detached=[*confinement.outsiders(application.config)] if is_confined else (),
        writable=sorted(
            {x.source for x in mounted if x.is_writable and (x.is_joined or not x.is_backed_up)}
        ),
        exposes=("muster", *exposures(application.config)) if application.on_control_node else (),
        reaches={p: hit for p in paths if (hit := [x for x in known if overlap(p, x.path)])},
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
        address = (f"{port.host_ip}:" if port.host_ip else "") + str(outer or "*")
        protocol = "" if port.protocol == "tcp" else f"/{port.protocol}"
        yield f"{address}{protocol} → {port.service}" + (f":{inner}" if inner else "")


def _printable(lines: Iterable[str]) -> list[str]:
    return [each if each.isprintable() else ascii(each) for each in lines]
