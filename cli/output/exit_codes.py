"""The exit code that several commands share, beside those of errors."""

from typing import TYPE_CHECKING

if TYPE_CHECKING:
    pass

# 1 is a failure of the command itself, and 2 a usage error.
NEEDS_ATTENTION = 3
