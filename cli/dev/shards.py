"""The shards of `./muster test long`. Each must pass alone, within 30 minutes on 2 idle cores."""

from collections.abc import Sequence

from fleet.errors import InvalidRequest
from fleet.settings import CHECKOUT

_OPTION = "--shard"
# Patterns below tests/. Every file with a long test belongs to exactly one shard.
SHARDS = {
    "addresses": ("e2e/test_new_addresses.py",),
    "agent": ("integration/agent_app/**/test_*.py", "e2e/test_agent_runs_machines.py"),
    "api": (
        "integration/netboot/test_schemathesis.py",
        "integration/test_properties.py",
        "integration/fleet/test_atomic_files.py",
    ),
    "backups": ("e2e/test_volume*.py", "e2e/test_backup_*.py"),
    "boot": ("e2e/test_pc_boot.py", "integration/tasks/test_assets_build.py"),
    "clients": ("e2e/clients/test_*.py",),
    "cluster": ("e2e/test_cluster_up.py",),
    "compose": ("e2e/page/compose/test_*.py",),
    "conditions": ("e2e/test_fault_drill.py", "e2e/test_machine_offline.py"),
    "control-node": ("integration/roles/test_control_node.py", "e2e/test_control_laboratory.py"),
    "daily": ("e2e/test_daily_operations.py", "e2e/test_cluster_of_two.py", "e2e/test_main_job.py"),
    "databases": ("e2e/test_live_databases.py",),
    "flows": (
        "integration/flows/test_flow*.py",
        "integration/flows/test_administration.py",
        "integration/flows/test_operations.py",
        "integration/cli/test_up.py",
        "e2e/test_chaos.py",
    ),
    "install": ("integration/roles/test_control_node_install.py",),
    "kernel": ("e2e/kernel/test_*.py",),
    "members": (
        "integration/flows/test_cluster.py",
        "integration/roles/test_job_environment.py",
        "integration/roles/test_model_peers.py",
    ),
    "models": ("e2e/test_small_model.py", "e2e/test_vision.py"),
    "move": ("e2e/test_move.py",),
    "operations": ("e2e/test_cluster_operations.py",),
    "page": (
        "e2e/page/test_*.py",
        "e2e/test_mission_control_lab.py",
        "e2e/test_retry_in_browser.py",
    ),
    "recovery": ("integration/flows/test_cluster_recovery.py",),
    "restore": ("integration/roles/test_control_node_restore.py",),
    "roles": ("integration/roles/test_role_*.py", "e2e/test_add_machine_in_use.py"),
    "update": ("e2e/test_self_update.py",),
}


def files_of(shard: str) -> tuple[str, ...]:
    """A shard's test files, relative to the checkout."""
    found = (path for pattern in SHARDS[shard] for path in CHECKOUT.glob(f"tests/{pattern}"))
    return tuple(sorted(str(path.relative_to(CHECKOUT)) for path in found))


def choose(arguments: Sequence[str]) -> tuple[tuple[str, ...], tuple[str, ...]]:
    """Split arguments into the shards that `--shard` names, and the rest. Raises InvalidRequest."""
    named, others, words = list[str](), list[str](), iter(arguments)
    for word in words:
        option, _, value = word.partition("=")
        if option == _OPTION:
            named += (value or next(words, "")).split(",")
        else:
            others.append(word)
    if unknown := [name for name in named if name not in SHARDS]:
        raise InvalidRequest(
            f"There is no shard named {unknown[0]!r}.", remedy=f"Choose from: {', '.join(SHARDS)}"
        )
    return tuple(dict.fromkeys(named)), tuple(others)
