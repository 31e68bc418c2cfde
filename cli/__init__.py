"""`./muster`: the user-facing commands, and the supervisor behind `up`."""

import sys

import fleet  # noqa: F401 - turns telemetry off

# httpx imports its optional command line, with rich, click and pygments: 5 MB in each process.
sys.modules.setdefault("httpx._main", None)  # pyrefly: ignore

# Released module names that have moved are found there.
__path__.append(f"{__path__[0]}/aliases")
