"""Copy the data beside a Compose file that is too large to travel with it, before the first start.

A first run prepares the machine and the volume, and a second starts the application. Between them,
its record says that it awaits data, so that the same command resumes an interrupted copy.
"""

from collections.abc import Callable
from dataclasses import dataclass, field
from pathlib import Path
from typing import Any

import typer
from rich.filesize import decimal

from catalogue.applications.deploy import deploy_expert
from catalogue.applications.previews import deploying
from catalogue.operation import Cluster
from catalogue.submission import Submitted
from cli import access
from cli.operation_run import follow_log, submit
from fleet.applications import records
from fleet.applications.compose.folders import MAX_BYTES, OnDisk
from fleet.applications.compose.source import MAX_FILES
from fleet.applications.job_files import JobFile
from fleet.base.messages import localized, translate
from fleet.cluster import volumes
from fleet.home.settings import Settings
from runtime.opening import known_machines
from standalone.base.errors import InvalidRequest
from standalone.member.application_files import size_of


@dataclass
class ExistingData:
    """`sizes` has what is still to be copied from `folder`, by relative path."""

    settings: Settings
    is_wanted: bool
    only_plans: bool
    folder: Path = Path()
    sizes: dict[str, int] = field(default_factory=dict)

    def offer(self, file: JobFile, folder: Path, *, asks: bool) -> JobFile:
        """Choose what to copy; return the file without the warnings about that."""
        if not (self.is_wanted and file.application and self._has_never_run(file.application.name)):
            return file
        self.folder, warnings = folder, file.warnings
        for path in OnDisk(folder).unsent(file.application):
            size, shown = size_of((folder / path).resolve()), f"./{path}".removesuffix("/.")
            what = f"{shown} ({decimal(size)}) before the first start"
            if not asks:
                typer.echo(f"Muster will copy {what}. To leave it out: --no-copy", err=True)
            elif not typer.confirm(f"Copy {what}?", default=True, err=True):
                continue
            self.sizes[path] = size
            limits = {"count": MAX_FILES, "size": MAX_BYTES >> 10}
            settled = translate("compose-not-copied", "en", path=shown, **limits)
            warnings = tuple(each for each in warnings if each != settled)
        if self.sizes and not self.only_plans:
            access.ensure_rsync()
        return file.model_copy(update={"warnings": warnings, "awaits_data": bool(self.sizes)})

    def deploy(
        self,
        given: dict[str, object],
        look: Callable[[], tuple[JobFile, object]],
        *,
        as_json: bool,
        **options: Any,
    ) -> Submitted | None:
        """Submit the run that starts the job. `look` has its file and plan, and calls `offer`."""

        def planned() -> tuple[JobFile, object]:
            file, plan = look()
            return file.model_copy(update={"awaits_data": bool(self.sizes)}), plan

        given = given | {"planned": planned}
        done = submit(deploy_expert, given, plan=self.only_plans, **options)
        if not (done and self.sizes):
            return done
        follow_log(done, as_json=as_json)
        self._copy(records.Version(file=look()[0]).application.name)
        return submit(deploy_expert, given, **options | {"yes": True})

    def _copy(self, name: str) -> None:
        for path in list(self.sizes):
            if not self._has_never_run(name):
                raise localized(InvalidRequest, "access-started", job=name)
            typer.echo(f"Copying ./{path}", err=True)
            source = str((self.folder / path).resolve())
            access.seed(self.settings, source, name, path, self.sizes.pop(path))

    def _has_never_run(self, name: str) -> bool:
        if all(each.name != name for each in volumes.read(self.settings).volumes):
            return True
        return deploying.awaits_data(Cluster(self.settings, known_machines(self.settings)), name)
