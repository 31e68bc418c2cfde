"""Alias of `python -m cli.up.prefect_server`."""

from cli.up.prefect_server import main

if __name__ == "__main__":
    raise SystemExit(main())
