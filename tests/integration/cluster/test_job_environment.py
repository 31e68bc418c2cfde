"""What jobs find on real members: Docker, bridges, volumes, names, templates and the ingress."""

import json
from collections.abc import Iterator
from typing import Any

import pytest
import yaml

from fleet.cluster import credentials
from fleet.cluster.jobs import templates
from lab.proxy_process import ensure_proxy
from tasks.machines.ansible.events import End
from tests.support.cluster import Cluster, cluster_of
from tests.support.laboratory import inside
from tests.support.waiting import wait_for

pytestmark = [pytest.mark.long, pytest.mark.root, pytest.mark.timeout(1800)]

SECONDS = 400.0
RESOLVER = "169.254.0.53"
IS_PRUNING = "systemctl is-active muster-prune-catalog"
VARIABLES = {
    "a": {"nomad_datacenter": "dc1", "nomad_ingress": True},
    "b": {
        "nomad_datacenter": "dc1",
        "nomad_raw_exec": True,
        "cluster_docker": True,
        "docker_log_files": 4,
        "nomad_docker_volumes": True,
        "nomad_host_volumes": {
            "data": "/srv/new/data",
            "settings": {"path": "/etc/apt", "read_only": True},
            "private": {"path": "/srv/private", "owner": 1000, "group": 1000, "mode": "0700"},
        },
    },
}


@pytest.fixture(scope="module")
def two(tmp_path_factory: pytest.TempPathFactory) -> Iterator[Cluster]:
    """A running cluster whose inventory then got VARIABLES."""
    with cluster_of(tmp_path_factory.mktemp("environment") / "home") as made:
        made.boot("a", "b")
        ensure_proxy(made.settings)
        made.form()
        folder = made.settings.site / "inventory" / "host_vars"
        folder.mkdir(exist_ok=True)
        for name, variables in VARIABLES.items():
            (folder / f"{name}.yaml").write_text(yaml.safe_dump(variables))
        made.join("a", "b")
        yield made


def shell(cluster: Cluster, name: str, script: str, *arguments: str) -> str:
    """The output of a script on a machine, whether or not it succeeds."""
    tokens = [
        f"{variable}={credentials.token_of(cluster.settings, program)}"
        for variable, program in (("NOMAD_TOKEN", "nomad"), ("CONSUL_HTTP_TOKEN", "consul"))
    ]
    command = ["env", *tokens, "sh", "-c", f"exec 2>&1; {script}\ntrue", "sh", *arguments]
    return inside(cluster.settings, name, *command)


def nomad(cluster: Cluster, path: str) -> Any:
    script = 'curl --silent --header "X-Nomad-Token: $NOMAD_TOKEN" "127.0.0.1:4646/v1/$1"'
    return json.loads(shell(cluster, "a", script, path))


def run_job(cluster: Cluster, text: str) -> None:
    answer = shell(cluster, "a", 'printf %s "$1" | nomad job run -detach -', text)
    assert "registration successful" in answer, answer


def batch(cluster: Cluster, name: str, *, group: str = "", task: str) -> str:
    """Run one task in the datacenter dc1 to its end; return its output, or why it did not start."""
    run_job(
        cluster,
        f"""job "{name}" {{
          type        = "batch"
          datacenters = ["dc1"]
          group "main" {{
            restart {{ attempts = 0 }}
            reschedule {{ attempts = 0 }}
            {group}
            task "main" {{
              {task}
            }}
          }}
        }}""",
    )

    def ended() -> list[Any]:
        found = nomad(cluster, f"job/{name}/allocations")
        return [each for each in found if each["ClientStatus"] in {"complete", "failed"}]

    allocation = wait_for(f"{name} to end", ended, SECONDS)[0]
    if allocation["ClientStatus"] == "failed":
        return " ".join(e["DisplayMessage"] for e in allocation["TaskStates"]["main"]["Events"])
    return shell(cluster, "a", 'nomad alloc logs "$1"', allocation["ID"])


def resolved(cluster: Cluster, machine: str, name: str) -> str:
    return shell(cluster, machine, 'getent hosts "$1"', name).partition(" ")[0]


def test_a_second_run_changes_nothing(two: Cluster) -> None:
    result = two.play()
    assert End.SUCCESSFUL == result.end, result
    assert {0} == {counts.changed for counts in result.hosts.values()}


def test_a_bridged_task_has_its_volume_names_services_and_keys(two: Cluster) -> None:
    """It also inherits no Consul token."""
    shell(two, "a", "consul kv put app/colour blue")
    output = batch(
        two,
        "usual",
        group="""
          network { mode = "bridge" }
          volume "data" {
            type   = "host"
            source = "data"
          }""",
        task="""
          driver = "exec"
          volume_mount {
            volume      = "data"
            destination = "/data"
          }
          template {
            destination = "local/seen"
            data        = <<-EOT
              {{ key "app/colour" }} {{ range service "consul" }}{{ .Address }}{{ end }}
              token:{{ env "CONSUL_HTTP_TOKEN" }}
            EOT
          }
          config {
            command = "/bin/sh"
            args = ["-ec", <<-EOT
              cat /local/seen; getent hosts consul.service.consul; echo kept >/data/file
              echo "token:$CONSUL_HTTP_TOKEN"
            EOT
            ]
          }""",
    )
    server = two.machines["a"].address
    assert ["blue", server, "token:", server, "consul.service.consul", "token:"] == output.split()
    assert "kept" == shell(two, "b", "cat /srv/new/data/file")


def test_only_new_volumes_and_given_owners_are_set(two: Cluster) -> None:
    owners = shell(two, "b", "stat --format %u:%a /srv/new /srv/new/data /etc/apt /srv/private")
    assert ["0:755", "65534:755", "0:755", "1000:700"] == owners.split()
    assert "" == shell(two, "a", "ls /srv | grep -v muster")


def test_raw_exec_runs_where_it_is_allowed(two: Cluster) -> None:
    assert "b" == batch(two, "raw", task='driver = "raw_exec"\nconfig { command = "hostname" }')


LASTING = """job "lasting" {
  group "main" {
    task "main" {
      driver = "docker"
      config {
        image       = "localhost/small:1"
        command     = "/bin/cat"
        interactive = true
      }
    }
  }
}"""


def test_docker_runs_with_bind_mounts_and_names_but_not_privileged(two: Cluster) -> None:
    """Its logs are rotated as the role `docker` says.

    The task writes to a file: Nomad can lose the log of a container that exits at once.
    """
    pack = (
        "tar --create --dereference /bin/sh /bin/getent /bin/cat $(ldd /bin/sh | grep -o '/[^ ]*')"
    )
    shell(two, "b", f"echo mounted >/srv/note; {pack} | docker import - localhost/small:1")
    task = """
      driver = "docker"
      config {{
        image      = "localhost/small:1"
        command    = "/bin/sh"
        args       = ["-c", "exec >/out/seen; cat /note; getent hosts consul.service.consul"]
        volumes    = ["/srv/note:/note", "/srv/out:/out"]
        privileged = {}
      }}"""
    assert "privileged mode is disabled" in batch(two, "privileged", task=task.format("true"))
    run_job(two, LASTING)
    container = wait_for("a container", lambda: shell(two, "b", "docker ps --quiet"), SECONDS)
    logs = json.loads(shell(two, "b", "docker inspect $1", container))[0]["HostConfig"]["LogConfig"]
    assert {"max-file": "4", "max-size": "10m"} == logs["Config"]
    assert "" == batch(two, "docker", task=task.format("false"))
    output = shell(two, "b", "cat /srv/out/seen")
    assert ["mounted", two.machines["a"].address, "consul.service.consul"] == output.split()


def test_nomad_plans_with_the_free_disk_space(two: Cluster) -> None:
    node = nomad(two, f"node/{nomad(two, 'nodes')[0]['ID']}")
    size, free = map(int, shell(two, "a", "df -m --output=size,avail /var/lib/nomad").split()[2:])
    # Other tests write to the same disk meanwhile.
    planned = node["NodeResources"]["Disk"]["DiskMB"]
    assert abs(planned - free) < abs(planned - size)
    assert 512 == node["ReservedResources"]["Disk"]["DiskMB"]


def test_other_names_survive_a_new_lease_and_the_loss_of_consul(two: Cluster) -> None:
    """A DHCP client overwrites resolv.conf; a second dnsmasq stands for the router."""
    router = (
        "dnsmasq --listen-address=127.0.0.9 --bind-interfaces --no-resolv --pid-file=/run/r.pid"
    )
    shell(two, "b", f"{router} --host-record=printer.test,192.0.2.7")
    for write in ("> /etc/resolv.conf", "> /etc/new && mv /etc/new /etc/resolv.conf"):
        shell(two, "b", f"echo nameserver 127.0.0.9 {write}")
        wait_for("Consul's names", lambda: resolved(two, "b", "consul.service.consul"))
    assert f"nameserver {RESOLVER}\nnameserver 127.0.0.9" == shell(two, "b", "cat /etc/resolv.conf")
    try:
        shell(two, "b", "systemctl stop consul")
        assert "192.0.2.7" == resolved(two, "b", "printer.test")
        shell(two, "b", "systemctl stop muster-dns")
        assert "nameserver 127.0.0.9" == shell(two, "b", "cat /etc/resolv.conf")
    finally:
        shell(two, "b", "systemctl start consul muster-dns")
    wait_for("the cluster to be whole again", two.is_whole)


def test_a_service_that_the_agent_has_forgotten_leaves_dns(two: Cluster) -> None:
    """A restart leaves such an entry if the service ended while there was no leader."""
    entry = {"Node": "b", "Address": two.machines["b"].address, "SkipNodeUpdate": True}
    body = json.dumps(entry | {"Service": {"Service": "ended", "Address": "192.0.2.8"}})
    register = 'curl --silent --request PUT --header "X-Consul-Token: $CONSUL_HTTP_TOKEN" --data'
    instances = "curl --silent 127.0.0.1:8500/v1/catalog/service/ended"
    for restart in ("systemctl restart consul", "systemctl kill --signal=KILL consul"):
        wait_for("the cleanup", lambda: "inactive" == shell(two, "b", IS_PRUNING))
        shell(two, "a", f'{register} "$1" 127.0.0.1:8500/v1/catalog/register', body)
        wait_for("its name", lambda: "192.0.2.8" == resolved(two, "a", "ended.service.consul"))
        shell(two, "b", restart)
        wait_for("the deregistration", lambda: "[]" == shell(two, "a", instances))
        wait_for("the cluster to be whole again", two.is_whole)
    assert "" == resolved(two, "a", "ended.service.consul")


def test_the_resolver_does_not_answer_the_network(two: Cluster) -> None:
    """One member gives up its own resolver and asks the other's."""
    b = two.machines["b"].address
    connect = f"curl --silent --max-time 2 telnet://{RESOLVER}:53 </dev/null; echo $?"
    moved = f"ip address del {RESOLVER}/32 dev lo; ip route add {RESOLVER} via {b}"
    back = f"ip route del {RESOLVER}; systemctl restart muster-dns"
    assert "7" == shell(two, "a", f"{moved}; {connect}; {back}")
    assert "7" != shell(two, "a", connect)


WIKI = """job "wiki" {
  affinity {
    attribute = "${node.unique.name}"
    value     = "b"
    weight    = 100
  }
  group "main" {
    network {
      port "http" {}
    }
    service {
      name = "wiki"
      port = "http"
      tags = ["ingress.host=Wiki.home.arpa", "ingress.port=8081"]
      check {
        type     = "tcp"
        interval = "2s"
        timeout  = "2s"
      }
    }
    task "main" {
      driver = "exec"
      template {
        destination = "local/index.html"
        data        = "wiki on {{ env \\"node.unique.name\\" }}"
      }
      config {
        command = "/usr/bin/python3"
        args    = ["-m", "http.server", "--directory", "/local", "${NOMAD_PORT_http}"]
      }
    }
  }
}"""
BAD_TAGS = [
    "ingress.host=x\n  bind :9",
    "ingress.host=a b",
    "ingress.host=",
    "ingress.host={{ . }}",
    "ingress.port=22",
    "ingress.port=99999",
    "ingress.port=-1",
]
BAD_SERVICES = [
    {"Name": "bad-tags", "Port": 9, "Tags": BAD_TAGS},
    {"Name": "bad name|@", "Port": 9, "Tags": ["ingress.port=8082"]},
    {"Name": "bad-address", "Address": "999.1.1.1\nx", "Port": 9, "Tags": ["ingress.port=8083"]},
    {"Name": "bad-port", "Tags": ["ingress.port=8084"]},
    {"Name": "loopback", "Address": "127.0.0.1", "Port": 8500, "Tags": ["ingress.port=8085"]},
    {"Name": "z-late", "Port": 9, "Tags": ["ingress.port=8081", "ingress.host=wiki.home.arpa"]},
]


def test_the_ingress_follows_a_service_and_ignores_bad_tags(two: Cluster) -> None:
    """It runs only where HAProxy is, and its addresses outlast a drain of the service's machine."""
    put = 'curl -sS -X PUT -H "X-Consul-Token: $CONSUL_HTTP_TOKEN" --data "$1" "127.0.0.1:8500/$2"'
    for service in BAD_SERVICES:
        assert "" == shell(two, "a", put, json.dumps(service), "v1/agent/service/register")
    run_job(two, templates.render_own(two.settings.site, "ingress", {}))
    run_job(two, WIKI)
    proxy = two.machines["a"].address

    def ask(port: int, host: str = "other") -> str:
        return shell(two, "b", f"curl --silent --max-time 10 -H 'Host: {host}' {proxy}:{port}")

    def both_reach(machine: str) -> bool:
        return {f"wiki on {machine}"} == {ask(8081), ask(8080, "wiki.home.arpa:8080")}

    wait_for("the wiki on b", lambda: both_reach("b"), SECONDS)
    assert {"a"} == {each["NodeName"] for each in nomad(two, "job/ingress/allocations")}
    assert "wiki on b" == ask(8080, "wiki.local:8080")
    announced, journal = f"announcing wiki.local at {proxy}", "journalctl -u muster-job-names"
    wait_for("its name", lambda: announced in shell(two, "a", journal), SECONDS)
    assert "No service has the tag" in ask(8080)
    assert "" == ask(8085)
    shell(two, "b", "nomad node drain -self -enable -yes -detach")
    try:
        wait_for("the wiki on a", lambda: both_reach("a"), SECONDS)
    finally:
        shell(two, "b", "nomad node drain -self -disable -yes")
    (allocation,) = nomad(two, "job/ingress/allocations")
    assert 0 == allocation["TaskStates"]["haproxy"]["Restarts"]


def test_a_member_that_leaves_gets_its_name_servers_back(two: Cluster) -> None:
    assert RESOLVER in shell(two, "b", "cat /etc/resolv.conf")
    result = two.play("cluster_leaving.yaml", ["b"])
    assert End.SUCCESSFUL == result.end, result
    assert RESOLVER not in shell(two, "b", "cat /etc/resolv.conf")
