"""Alias of `python -m cli.up.migrate_registry`."""

from cli.up.migrate_registry import main

if __name__ == "__main__":
    raise SystemExit(main())
