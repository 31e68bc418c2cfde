#!/usr/bin/python3 -IS
"""Usage: present_volumes.py write|returned SETTINGS COPY

Nomad refuses to start if one host volume's folder is missing, as it is without its disk.

write     copies Nomad's settings without those volumes
returned  succeeds if a volume that the copy lacks has its folder again
"""

import json
import os
import sys
from pathlib import Path


def main(action: str, source: str, copy: str) -> int:
    if action == "returned" and not os.path.exists(copy):
        return 1
    settings = json.loads(Path(source).read_bytes())
    volumes = settings["client"]["host_volume"]
    present = {name: each for name, each in volumes.items() if os.path.exists(each["path"])}
    if action == "returned":
        offered = json.loads(Path(copy).read_bytes())["client"]["host_volume"]
        return 0 if present.keys() - offered.keys() else 1
    for name in sorted(volumes.keys() - present.keys()):
        sys.stderr.write(f"The volume {name} is left out: {volumes[name]['path']} is missing.\n")
    settings["client"]["host_volume"] = present
    with open(os.open(copy, os.O_WRONLY | os.O_CREAT | os.O_TRUNC, 0o600), "wb") as file:
        file.write(json.dumps(settings).encode())
    return 0


if __name__ == "__main__":
    sys.exit(main(*sys.argv[1:]))
