"""Alias of `python -m flows.runtime.fork_client`."""

from flows.runtime.fork_client import main

if __name__ == "__main__":
    raise SystemExit(main())
