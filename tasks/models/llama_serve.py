"""Alias of `python -m standalone.member.llama_serve`."""

from standalone.member.llama_serve import main

if __name__ == "__main__":
    raise SystemExit(main())
