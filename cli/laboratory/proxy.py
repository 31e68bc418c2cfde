"""Run the laboratory's proxy for `up`, with a fallback for HashiCorp's apt repository."""

import sys

from cli.laboratory.fallback_repository import build
from lab.proxy import main

if __name__ == "__main__":
    sys.exit(main(sys.argv[1:], build))
