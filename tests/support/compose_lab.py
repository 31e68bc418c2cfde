"""A laboratory cluster whose server has a registry, with images made from Debian's packages."""

import json
import shlex
from dataclasses import dataclass
from pathlib import Path

from clients.ssh.compose import Runner
from clients.ssh.shell import Shell
from fleet.backups.repository import is_configured
from fleet.cluster import credentials, volumes
from fleet.cluster.servers import is_server
from fleet.home import todo
from fleet.home.pki.authority import authority_of
from lab.addresses import lab_names, lab_subnet
from tests.support.backups import keep_kit
from tests.support.kernel_machine import INSTALL, in_container
from tests.support.mdns import ask_mdns
from tests.support.muster_up import Stand
from tests.support.waiting import wait_for

SERVE_IMAGES = f"""
{INSTALL} --no-install-recommends docker-registry busybox-static
echo '{{version: 0.1, http: {{addr: ":5000"}},
    storage: {{filesystem: {{rootdirectory: /var/lib/docker-registry}}}}}}' \\
    >/etc/docker/registry/config.yml
systemctl restart docker-registry
curl -fsS --noproxy '*' --retry 9 --retry-connrefused -o /dev/null http://127.0.0.1:5000/v2/
"""
# Unpacked without the compiler that PostgreSQL's package depends on.
_UNPACK = """cd /tmp
apt-get -qqy --no-install-recommends install libpq5 libxml2 libicu76 tzdata
apt-get -qq download postgresql-17 postgresql-client-17 miniflux
for package in *.deb; do dpkg --extract $package /; done"""
READER = """\
services:
  reader:
    image: miniflux/miniflux
    ports: ["8085:8080"]
    environment:
      DATABASE_URL: host=store user=miniflux password=swordfish sslmode=disable
      ADMIN_USERNAME: admin
      ADMIN_PASSWORD: test123
      CREATE_ADMIN: "1"
      RUN_MIGRATIONS: "1"
    depends_on:
      db: {condition: service_healthy}
  db:
    image: postgres
    container_name: store
    environment: {POSTGRES_USER: miniflux, POSTGRES_PASSWORD: swordfish}
    healthcheck: {test: pg_isready --username miniflux, interval: 10s, start_period: 2m}
"""


def push(stand: Stand, machine: str, *arguments: str) -> None:
    """Run compose_images.py on the registry's machine."""
    program = Path(__file__).with_name("compose_images.py").read_text()
    in_container(stand.settings, machine, shlex.join(["python3", "-c", program, *arguments]))


@dataclass(frozen=True)
class ComposeLab:
    stand: Stand
    server: str
    client: str

    def shell(self, script: str, machine: str = "") -> str:
        """Run a script, by default on the client. It must succeed."""
        return in_container(self.stand.settings, machine or self.client, script).strip()

    def muster(self, *arguments: str) -> str:
        return " ".join(self.stand.muster(*arguments, seconds=1800).split())

    def deploy(
        self, name: str, text: str, *options: str, files: dict[str, str] | None = None
    ) -> str:
        folder = self.stand.settings.home.parent / name
        folder.mkdir(exist_ok=True)
        for path, content in {"compose.yaml": text, **(files or {})}.items():
            (folder / path).write_text(content)
        options = ("--yes", f"--name={name}", f"--on={self.client}", *options)
        return self.muster("job", "deploy", str(folder / "compose.yaml"), *options)

    def address(self, machine: str) -> str:
        return self.stand.machine(machine).address or ""

    def todo(self) -> str:
        return file.read_text() if (file := self.stand.settings.todo_file).exists() else ""

    def failures(self, name: str) -> set[str]:
        """The flows whose failures for this application are open in TODO.md."""
        entries = todo.read(self.stand.settings.todo_file)
        return {each.flow for each in entries if each.open and each.machine == name}

    def resolve(self, name: str) -> set[str]:
        """The addresses that answer for NAME.local on the laboratory's network."""
        settings = self.stand.settings
        source = str(lab_subnet(settings).gateway)
        return ask_mdns(lab_names(settings.home).netns, source, f"{name}.local", seconds=3)

    def fetch(self, name: str) -> str:
        """The page at https://NAME.local, for the owner's device, which trusts only the browser CA.

        It follows the owner's link, so the application may be closed.
        """
        (address,) = wait_for(f"{name}.local", lambda: self.resolve(name))
        ca = authority_of(self.stand.settings).browser_certificate.read_text()
        curl = "curl -fsS --retry 8 --retry-all-errors --noproxy '*' --cacert /run/ca"
        url = f"--resolve {name}.local:443:{address} -L -b '' {self.owners_link(name)}"
        return self.shell(f"echo '{ca}' >/run/ca; {curl} {url}", self.server)

    def owners_link(self, name: str) -> str:
        volume = volumes.read(self.stand.settings).choose(name)
        runner = Runner(Shell(self.stand.settings, self.stand.machine(volume.machine)))
        return f"https://{name}.local{runner.entrance(volume.path)}/"

    def publish(self, name: str) -> None:
        """Also back it up, so that a restore brings it back open."""
        self.muster("job", "publish", name, "--yes")
        self.muster("volume", "backup", name, "--yes")

    def containers(self, name: str, machine: str = "") -> list[str]:
        """The services of an application whose containers run."""
        service = '{{.Label "com.docker.compose.service"}}'
        script = f"docker ps --filter name=muster-{name}- --format '{service}'"
        return sorted(self.shell(script, machine).split())


def compose_lab(stand: Stand) -> ComposeLab:
    """Docker Hub's names lead to the registry, and never beyond it. No machine has Docker yet."""
    if not credentials.is_formed(stand.settings):
        stand.muster("cluster", "create", "--yes", seconds=1800)
    if not is_configured(stand.settings):
        stand.muster("backup", "setup", str(stand.settings.home.parent / "repository"))
        keep_kit(stand.muster)
    client, server = sorted(stand.machines(), key=is_server)
    lab = ComposeLab(stand, server.name, client.name)
    lab.shell(f"[ -e /usr/bin/miniflux ] && exit{SERVE_IMAGES}{_UNPACK}", lab.server)
    for recipe, owner in {
        "busybox": "library",
        "postgres": "library",
        "miniflux": "miniflux",
    }.items():
        push(stand, lab.server, recipe, f"{owner}/{recipe}:latest")
    for name in stand.names:
        lab.shell(docker_settings(str(server.address)), name)
    return lab


def docker_settings(address: str) -> str:
    """A script after which Docker pulls from the registry at this address, and from no other."""
    registry, closed = f"{address}:5000", "http://127.0.0.1:9"
    daemon = {"registry-mirrors": [f"http://{registry}"], "insecure-registries": [registry]}
    text = json.dumps(daemon | {"proxies": {"https-proxy": closed}})
    return f"mkdir -p /etc/docker; cd /etc/docker; [ -e daemon.json ] || echo '{text}' >daemon.json"
