"""Alias of `python -m runtime.prefect.server`."""

from runtime.prefect.server import main

if __name__ == "__main__":
    raise SystemExit(main())
