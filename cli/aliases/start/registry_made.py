"""Alias of `python -m runtime.up.migrate_registry`."""

from runtime.up.migrate_registry import main

if __name__ == "__main__":
    raise SystemExit(main())
