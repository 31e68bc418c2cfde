"""Reads and follows the logs of a Nomad job. Blocking, like python-nomad.

Log files are read by offset instead of through Nomad's log stream, so that following survives a
lost connection without repeating lines.
"""

import re
from collections import defaultdict
from collections.abc import Callable, Mapping
from concurrent.futures import ThreadPoolExecutor
from dataclasses import dataclass
from functools import partial

from clients.cluster.job_queries import JobQueries
from clients.cluster.nomad import Nomad
from clients.cluster.nomad_responses import ALIVE, allocation_of, name_of, printable
from clients.errors import NotFound, Refused, ServiceUnreachable
from fleet.applications.job_history import History
from fleet.cluster.jobs.deployments import Allocation, TaskLog

_FOLDER = "alloc/logs"
_FILE = re.compile(r"(?P<task>.+)\.(?P<stream>stdout|stderr)\.(?P<index>\d+)")
_BYTES_PER_LINE = 500
_MIN_TAIL_BYTES = 64 * 1024
_PARALLEL = 8


@dataclass
class LogReader:
    """The first `read` returns the last `lines` of each log; later ones return what was added."""

    job: str
    redact: Callable[[str], str]
    lines: int
    machine: str | None = None
    history: History | None = None
    task: str | None = None

    def __post_init__(self) -> None:
        self._machine = self.machine.lower() if self.machine else None
        self._offsets: dict[str, dict[str, int]] = {}
        self._unfinished: dict[tuple[str, str, str], bytes] = {}
        self._ended: set[str] = set()
        self._initial: set[str] | None = None

    def read(self, nomad: Nomad) -> list[TaskLog]:
        """The logs of the live and the failing allocations, or of the newest one.

        What Nomad has deleted comes from the history. A log that cannot be read has an `error`.
        Raises NotFound, ServiceUnreachable or Refused.
        """
        is_first = self._initial is None
        try:
            job = JobQueries(nomad).observe(self.job)
        except NotFound:
            if not self._kept():
                raise
            self._initial = set()
            return self._kept() if is_first else []
        self.job = name_of(job.listed)
        found = [
            a for a in map(allocation_of, job.allocations) if self._machine in {None, a.machine}
        ]
        if is_first:
            if self._machine and not found and not self._kept():
                raise NotFound(
                    f"{self.job} has not run on {self._machine}.",
                    remedy="See: muster job status",
                )
            failing = {each["ID"] for each in job.failing()}
            shown = {a.id for a in found if a.status in ALIVE or a.id in failing}
            self._initial = shown or {a.id for a in found[-1:]}
            self._ended = {a.id for a in found} - self._initial
            if not found:
                return self._kept()
        wanted = [a for a in found if a.id not in self._ended]
        with ThreadPoolExecutor(_PARALLEL) as pool:
            return [log for logs in pool.map(partial(self._logs, nomad), wanted) for log in logs]

    def tail(self, nomad: Nomad, allocation: Allocation) -> list[TaskLog]:
        """The last lines of one allocation's logs."""
        self._initial = {allocation.id}
        return self._logs(nomad, allocation)

    def _kept(self, allocation: str | None = None) -> list[TaskLog]:
        """The history's logs of this allocation, or of the newest one that has any."""
        found = [
            each
            for each in (self.history.read(self.job).ended if self.history else ())
            if each.logs and allocation in {None, each.allocation}
            if self._machine in {None, each.machine}
        ]
        return [
            log.model_copy(update={"text": self._tail(log.text.encode(), is_cut=False)})
            for each in found[-1:]
            for log in each.logs
            if self.task in {None, log.task}
        ]

    def _logs(self, nomad: Nomad, allocation: Allocation) -> list[TaskLog]:
        log = partial(TaskLog, allocation=allocation.id, machine=allocation.machine)
        if allocation.status not in ALIVE:
            self._ended.add(allocation.id)
        try:
            files = _files(nomad, allocation.id)
            files = {key: sizes for key, sizes in files.items() if self.task in {None, key[0]}}
            offsets = self._offsets.get(allocation.id, {})
            is_tail = allocation.id in (self._initial or ()) and not offsets
            if is_tail:
                limit = max(_MIN_TAIL_BYTES, self.lines * _BYTES_PER_LINE)
                for sizes in files.values():
                    offsets = offsets | tail_offsets(sizes, limit)
            added = {
                key: _read(nomad, allocation.id, sizes, offsets) for key, sizes in files.items()
            }
        except (ServiceUnreachable, Refused) as error:
            if allocation.status == "pending":
                return []
            if allocation.id not in self._offsets and (kept := self._kept(allocation.id)):
                return kept
            reason = f"The log on {allocation.machine} cannot be read. {error.detail}"
            return [log(task=allocation.group, stream="stderr", error=self.redact(reason))]
        self._offsets[allocation.id] = {n: s for sizes in files.values() for n, s in sizes.items()}
        logs = []
        for (task, stream), data in added.items():
            if is_tail:
                is_cut = any(offsets[name] for name in files[task, stream])
                text = self._tail(data, is_cut=is_cut)
            else:
                text = self._whole_lines((allocation.id, task, stream), data)
            logs.append(
                log(task=task, stream="stderr" if stream == "stderr" else "stdout", text=text)
            )
        return logs

    def _tail(self, data: bytes, *, is_cut: bool) -> str:
        lines = self.redact(printable(data)).splitlines(keepends=True)
        if is_cut and len(lines) > 1:
            del lines[0]  # it may start in the middle
        return "".join(lines[max(0, len(lines) - self.lines) :])

    def _whole_lines(self, key: tuple[str, str, str], added: bytes) -> str:
        """Buffer an incomplete last line, which could end mid-character or mid-secret."""
        data = self._unfinished.pop(key, b"") + added
        end = data.rfind(b"\n") + 1
        if key[0] not in self._ended and len(data) - end < _MIN_TAIL_BYTES:
            data, self._unfinished[key] = data[:end], data[end:]
        return self.redact(printable(data))


def tail_offsets(sizes: Mapping[str, int], limit: int) -> dict[str, int]:
    """Return per-file start offsets, oldest first, for the log's last `limit` bytes. Pure."""
    skip, offsets = max(0, sum(sizes.values()) - limit), {}
    for name, size in sizes.items():
        offsets[name] = min(skip, size)
        skip -= offsets[name]
    return offsets


def _files(nomad: Nomad, allocation: str) -> dict[tuple[str, str], dict[str, int]]:
    """The sizes of an allocation's rotated log files, oldest first, by task and stream."""
    with nomad.errors():
        listed = nomad.api.client.ls.list_files(allocation, _FOLDER)
    sizes = {each["Name"]: each["Size"] for each in listed}
    names = filter(None, map(_FILE.fullmatch, sizes))
    files = defaultdict[tuple[str, str], dict[str, int]](dict)
    for name in sorted(names, key=lambda n: (n["task"], n["stream"] == "stderr", int(n["index"]))):
        files[name["task"], name["stream"]][name[0]] = sizes[name[0]]
    return files


def _read(
    nomad: Nomad, allocation: str, sizes: Mapping[str, int], offsets: Mapping[str, int]
) -> bytes:
    """Read each log file from its offset up to the given size."""
    data, api = b"", nomad.api.client.read_at
    for name, size in sizes.items():
        if (start := offsets.get(name, 0)) < size:
            query = {"path": f"{_FOLDER}/{name}", "offset": start, "limit": size - start}
            with nomad.errors():
                data += api.request(allocation, params=query, method="get").content
    return data
