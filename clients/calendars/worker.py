"""Reads one calendar: a `Source` on standard input, its `Contents` on standard output.

As a process of its own, it cannot slow the agent down, and no library logs the address there.
"""

import os
import resource
import sys

from clients.calendars.download import download
from clients.calendars.expansion import expand
from clients.calendars.records import Contents, Source, Unreadable

_MOST_MEMORY = 1 << 30


def contents_of(source: Source) -> Contents:
    try:
        url, text = download(source)
        return expand(text, source.now, source.known).model_copy(update={"url": url})
    except Unreadable as error:
        return Contents(fault=error.fault, choices=error.choices)


if __name__ == "__main__":
    os.nice(10)
    resource.setrlimit(resource.RLIMIT_DATA, (_MOST_MEMORY, _MOST_MEMORY))
    found = contents_of(Source.model_validate_json(sys.stdin.buffer.read()))
    sys.stdout.buffer.write(found.model_dump_json(exclude_defaults=True).encode())
