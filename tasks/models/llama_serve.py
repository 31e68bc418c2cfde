"""Alias of `python -m tasks.llama_cpp.llama_serve`."""

from tasks.llama_cpp.llama_serve import main

if __name__ == "__main__":
    raise SystemExit(main())
