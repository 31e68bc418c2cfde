"""Ask a machine whether a file of a host volume is missing."""

from clients.ssh.shell import Shell
from standalone.base.product import PRODUCT

# With it, the command sees an application's outside folders where its backup has them.
_JOINED = PRODUCT / "tasks/backups/volumes/joined.sh"
_IS_MISSING = '[ -d "$1" ] && ! [ -e "$1/$2" ] && ! [ -L "$1/$2" ] && echo missing'


def is_missing(shell: Shell, folder: str, path: str) -> bool:
    """Whether the volume's folder exists, and has nothing at `path`. Raises an SSH error."""
    joined = ["sh", "-c", _JOINED.read_text("utf-8"), "sh", folder]
    done = shell.run([*joined, "sh", "-c", _IS_MISSING, "sh", folder, path])
    return done.stdout.split()[-1:] == ["missing"]
