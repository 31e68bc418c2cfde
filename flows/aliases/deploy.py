"""Alias of `python -m flows.runtime.register`."""

from flows.runtime.register import main

if __name__ == "__main__":
    raise SystemExit(main())
