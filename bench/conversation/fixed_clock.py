"""A clock that shows the same time in every run, so that answers can be compared."""

import sys
from collections.abc import Iterator
from contextlib import ExitStack, contextmanager
from datetime import UTC, datetime, timedelta, tzinfo
from itertools import count
from typing import Any
from unittest.mock import patch

from pydantic_core import core_schema

_START = datetime(2027, 1, 13, 10, 30, tzinfo=UTC)
_PACKAGES = ("agent_app.", "bench.", "catalogue.", "clients.", "fleet.", "netboot.", "monitor.")


class _AnyDatetime(type):
    def __instancecheck__(cls, instance: object) -> bool:
        return isinstance(instance, datetime)


@contextmanager
def fixed_clock() -> Iterator[None]:
    """Each reading is a microsecond later than the last, so events keep their order."""
    ticks = count()

    class Clock(datetime, metaclass=_AnyDatetime):
        @classmethod
        def now(cls, tz: tzinfo | None = None) -> Any:
            moment = (_START + timedelta(microseconds=next(ticks))).astimezone(tz)
            return moment if tz else moment.replace(tzinfo=None)

        @classmethod
        def __get_pydantic_core_schema__(cls, *_: object) -> core_schema.CoreSchema:
            return core_schema.datetime_schema()

    with ExitStack() as stack:
        for name, module in [*sys.modules.items()]:
            is_ours = name.startswith(_PACKAGES) and name != __name__
            if is_ours and vars(module).get("datetime") is datetime:
                stack.enter_context(patch.object(module, "datetime", Clock))
        stack.enter_context(patch("time.time", lambda: Clock.now(UTC).timestamp()))
        yield
