"""Alias of `python -m flows.runtime.fork_server`."""

from flows.runtime.fork_server import main

if __name__ == "__main__":
    raise SystemExit(main())
