"""Debian packages in a source on the machine itself, so that a case decides what they do."""

import shlex
from typing import TYPE_CHECKING

if TYPE_CHECKING:
    from tests.support.bare_debian import Laptop

_SOURCE = "/etc/apt/sources.list.d/own.list"
_BUILD = """umask 022; mkdir -p /srv/own /tmp/{name}/DEBIAN; cd /srv/own
printf %s {control} >/tmp/{name}/DEBIAN/control
printf '#!/bin/sh\\n%s\\n' {postinst} >/tmp/{name}/DEBIAN/postinst
chmod +x /tmp/{name}/DEBIAN/postinst
dpkg-deb --build /tmp/{name} {file}
{{ cat /tmp/{name}/DEBIAN/control; echo Filename: ./{file}; echo Size: $(stat -c %s {file})
   echo SHA256: $(sha256sum <{file} | cut -d' ' -f1); echo; }} >>Packages
echo 'deb [trusted=yes] copy:/srv/own ./' >{source}
apt-get update -o Dir::Etc::sourcelist={source} -o Dir::Etc::sourceparts=- \\
    -o APT::Get::List-Cleanup=0"""


def offer_package(
    laptop: Laptop, machine: str, name: str, version: int = 1, postinst: str = ""
) -> None:
    control = f"Package: {name}\nVersion: {version}\nArchitecture: all\n"
    control += "Maintainer: root <root@localhost>\nDescription: for a test\n"
    quoted = {"control": shlex.quote(control), "postinst": shlex.quote(postinst)}
    file = f"{name}_{version}_all.deb"
    laptop.shell(_BUILD.format(name=name, file=file, source=_SOURCE, **quoted), machine)
