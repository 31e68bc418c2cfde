"""`python -m standalone.standby.receiver PART ROOT`: take a part of the copy from standard input.

Each request and each answer is a line of JSON. A request with `entries` is first answered with the
digests of the blocks that are missing. Those follow, each after four bytes with its length.
The last answer is the label of the `rest` part, to which `is_watching` is added.
clients/ssh/standby_link.py is the other half.
"""

from __future__ import annotations

import json
import sqlite3
import sys
import time
from pathlib import Path
from typing import IO, Any, cast

from standalone.standby.copy_store import CopyStore, Entry
from standalone.standby.place import Call, Order, Part, Place


def serve(place: Place, part: Part, requests: IO[bytes], answers: IO[bytes]) -> None:
    """Handle requests until the input ends. Raises ValueError if one is refused."""

    def answer(value: object) -> None:
        answers.write(json.dumps(value).encode() + b"\n")
        answers.flush()

    _check_sender(place, None)
    with place.copy(part) as store, place.copy("rest") as rest:
        for line in requests:
            request = json.loads(line)
            _check_sender(place, request["term"])
            if "entries" in request:
                entries = {name: Entry(*each) for name, each in request["entries"].items()}
                answer(missing := store.missing(entries))
                _take_blocks(store, len(missing), requests)
                store.switch(entries, request["label"] | {"at": time.time()})
            if "order" in request:
                _take_order(place, request)
            label = rest.label()
            answer(label and label | {"is_watching": place.is_watching()})


def _check_sender(place: Place, term: int | None) -> None:
    if not place.is_dormant:
        raise ValueError("It is no standby.")
    if term is not None and (order := place.order()) and term < order.term:
        raise ValueError(f"It is the standby of a later Muster, on {order.control}.")


def _take_blocks(store: CopyStore, count: int, requests: IO[bytes]) -> None:
    for _ in range(count):
        store.add(requests.read(int.from_bytes(requests.read(4))))


def _take_order(place: Place, request: dict[str, Any]) -> None:
    place.accept(Order(**request["order"]))
    in_step_at = before.in_step_at if (before := place.last_call()) else 0
    if request["is_in_step"]:
        in_step_at = time.time()
        place.unfollowed.unlink(missing_ok=True)
    place.note(Call(time.monotonic(), in_step_at))


if __name__ == "__main__":
    try:
        serve(
            Place(Path(sys.argv[2])), cast("Part", sys.argv[1]), sys.stdin.buffer, sys.stdout.buffer
        )
    except (ValueError, OSError, sqlite3.Error) as error:
        sys.exit(str(error))
