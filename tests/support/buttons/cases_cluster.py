"""Plain Nomad jobs, and the cluster as a whole."""

from playwright.sync_api import expect

from tests.support.buttons.cases import ALONE, case
from tests.support.buttons.cases_another_pc import started_at
from tests.support.buttons.owner import Owner
from tests.support.mission_control import needs_you, press, row
from tests.support.waiting import wait_for

_JOB = """job "{name}" {{
  {kind}
  group "main" {{
    task "main" {{
      driver = "exec"
      config {{
        command = "/bin/sh"
        args    = ["-c", "{script}"]
      }}
      resources {{
        cpu    = 20
        memory = 32
      }}
    }}
  }}
}}"""
_SERVICE = 'update {\n min_healthy_time = "1s"\n }'
_PARAMETERIZED = 'type = "batch"\n parameterized {\n meta_required = ["seconds"]\n }'
# Nomad's server waits for the vote of a second one, which does not exist.
_ABSENT_VOTER = """systemctl stop nomad; cd /var/lib/nomad/server
cat >raft/peers.json <<END
[{{"id": "$(cat node-id)", "address": "{address}:4647"}},
 {{"id": "$(cat /proc/sys/kernel/random/uuid)", "address": "{address}:4747"}}]
END
systemctl start --no-block nomad"""


def deploy(owner: Owner, name: str, kind: str, script: str) -> None:
    page, text = owner.page, _JOB.format(name=name, kind=kind, script=script)
    owner.visit("deploy/job")
    file = {"name": f"{name}.nomad", "mimeType": "text/plain", "buffer": text.encode()}
    page.locator("#job-file").set_input_files(file)
    expect(page.get_by_label("Text of the job file")).to_have_value(text)
    press(page, "Show plan")
    button = page.locator("main").get_by_role("button", name="Deploy", exact=True)
    button.wait_for()
    with owner.pressing("flow_deploy_expert"):
        button.click()


def count(owner: Owner, command: str) -> int:
    """How many processes of the cluster's machines run this command."""
    members = owner.laptop.server, *owner.laptop.clients
    return sum(int(owner.sh(each, f"pgrep --count --full --exact '{command}'")) for each in members)


@case("flow_scale_expert", "flow_dispatch_job", uses=["plain jobs"])
def plain_jobs(owner: Owner) -> None:
    deploy(owner, "idle", _SERVICE, "exec sleep 86400")
    owner.operate("flow_scale_expert", "cluster/idle", count=2)
    owner.verify("flow_scale_expert", lambda: count(owner, "sleep 86400") == 2)

    deploy(owner, "errand", _PARAMETERIZED, "exec sleep $NOMAD_META_seconds")
    done = owner.operate("flow_dispatch_job", "cluster/errand", ends=None, meta="seconds=27")
    owner.verify("flow_dispatch_job", lambda: count(owner, "sleep 27") == 1)
    owner.wait_for_run(done.run)


@case("flow_backup_cluster", "restore_cluster", uses=ALONE, stage=5)
def the_cluster_goes_back_to_its_backup(owner: Owner) -> None:
    page, folder = owner.page, owner.laptop.home / "backups"
    deploy(owner, "idle", _SERVICE, "exec sleep 86401")
    before, running = set(folder.glob("*")), count(owner, "sleep 86401")
    owner.visit("backups")
    with owner.pressing("flow_backup_cluster"):
        press(page.locator("main"), "Back up cluster")
    [made] = set(folder.glob("*")) - before
    owner.operate("flow_stop_expert", "cluster/idle")
    assert running > 0 == count(owner, "sleep 86401")

    owner.visit("backups")
    with owner.pressing("restore_cluster"):
        press(row(page, made.name), "Restore")
    for tool in "flow_backup_cluster", "restore_cluster":
        owner.verify(tool, lambda: count(owner, "sleep 86401") == running)
    owner.operate("flow_stop_expert", "cluster/idle")


@case("restart_machine", uses=ALONE, stage=5)
def a_member_reboots(owner: Owner) -> None:
    name = owner.laptop.clients[-1]
    before = started_at(owner, name)
    owner.operate("restart_machine", f"machines/{name}")
    owner.verify("restart_machine", lambda: started_at(owner, name) not in {before, ""})
    owner.visit("cluster")
    expect(row(owner.page, name).last).to_contain_text("Online")


@case("flow_check_cluster", uses=ALONE, stage=5)
def the_cluster_is_repaired(owner: Owner) -> None:
    name = owner.laptop.clients[-1]
    owner.laptop.shell("systemctl stop nomad", name)
    owner.follow_advice("flow_check_cluster", "Check cluster")
    owner.verify(
        "flow_check_cluster", lambda: owner.sh(name, "systemctl is-active nomad") == "active"
    )


@case("flow_recover_cluster", uses=ALONE, stage=9)
def a_lost_quorum_is_recovered(owner: Owner) -> None:
    name = owner.laptop.server
    owner.laptop.shell(_ABSENT_VOTER.format(address=owner.get(f"machines/{name}")["address"]), name)
    owner.follow_advice("flow_recover_cluster", "Recover cluster")
    elected = "journalctl --unit nomad --invocation 0 | grep 'cluster leadership acquired'"
    owner.verify("flow_recover_cluster", lambda: owner.sh(name, elected))
    wait_for("a healthy cluster", lambda: owner.get("cluster")["is_healthy"], 300)


@case("flow_retire_machine", uses=ALONE, stage=9)
def a_dead_member_is_retired(owner: Owner) -> None:
    name = owner.laptop.clients[-1]
    owner.laptop.muster("lab", "stop", name)
    outage = owner.needs_you(needs_you(owner.page, "Replace dead machine"))
    if "Retire machine" not in outage.inner_text():  # earlier cases have left volumes on it
        owner.follow_advice("replace_machine", "Replace dead machine")
    owner.follow_advice("flow_retire_machine", "Retire machine")
    owner.verify(
        "flow_retire_machine",
        lambda: name not in [each["name"] for each in owner.get("cluster")["members"]],
    )
