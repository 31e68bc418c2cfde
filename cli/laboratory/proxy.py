"""The laboratory's proxy as `up` runs it: able to build the fallback for HashiCorp's repository."""

import sys

from cli.laboratory.fallback_repository import build
from lab.proxy import main

if __name__ == "__main__":
    sys.exit(main(sys.argv[1:], build))
