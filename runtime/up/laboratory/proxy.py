"""Run the laboratory's proxy for `up`, with a fallback for HashiCorp's apt repository."""

import sys

from lab.proxy import main
from runtime.up.laboratory.fallback_repository import build

if __name__ == "__main__":
    sys.exit(main(sys.argv[1:], build))
