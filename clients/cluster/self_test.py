"""Try what Muster needs of Consul on the owner's cluster, whose version no test may have run."""

import asyncio
import secrets
import time
from collections.abc import Awaitable, Callable, Sequence
from contextlib import AsyncExitStack, suppress
from functools import partial

from clients.cluster.connection import led
from clients.cluster.consul import Consul
from clients.cluster.nomad_jobs import Jobs
from clients.cluster.nomad_responses import ALIVE
from clients.errors import NotFound
from clients.ssh import client as ssh
from fleet.home.settings import Settings
from fleet.machines.records import Machine
from standalone.base.errors import MusterError, SetupFailed
from standalone.base.polling import attempts

NAME = "muster-self-test"
"""The name of the key, the job and the service."""

_SECONDS = 300.0  # an old disk needs minutes for a task's chroot
_STOP_SECONDS = 120.0  # Nomad refuses to delete the folder of a task that is still stopping
# The key's value reaches the service's tag through the template. An abandoned job ends by itself.
_JOB = """
job "NAME" {
  type        = "batch"
  datacenters = ["*"]
  group "test" {
    ephemeral_disk { size = 10 }
    task "test" {
      driver = "exec"
      # As process 1 of its namespace, sleep ignores other signals.
      kill_signal = "SIGKILL"
      config {
        command = "/bin/sleep"
        args    = ["600"]
      }
      template {
        data        = "VALUE={{ key `NAME` }}"
        destination = "local/env"
        env         = true
      }
      service {
        name = "NAME"
        tags = ["${VALUE}"]
      }
      resources {
        cpu    = 10
        memory = 64
      }
      logs {
        max_files     = 1
        max_file_size = 1
      }
    }
  }
}
""".replace("NAME", NAME)
_RESOLVE = (
    "sh -c 'systemctl --quiet is-enabled muster-dns || exit 0; "
    f"getent ahostsv4 {NAME}.service.consul >/dev/null && echo yes || echo no'"
)


async def run(settings: Settings, members: Sequence[Machine], seconds: float = _SECONDS) -> str:
    """Test Consul through these running members; return what passed and what could not be tried.

    `seconds` limits each wait. Raises SetupFailed, or the clients' errors.
    """
    value, passed, skipped = secrets.token_hex(8), ["a service registers"], list[str]()
    async with led(settings, members) as server, AsyncExitStack() as cleanup:
        consul, job = server.consul, _TestJob(server.nomad)
        cleanup.push_async_callback(_attempt, partial(consul.delete, NAME))
        await consul.write(NAME, value)
        obstacle = "the cluster has no Nomad"
        if await consul.has_nomad():
            cleanup.push_async_callback(_attempt, partial(asyncio.to_thread, job.remove))
            obstacle = await asyncio.to_thread(job.start)
        if obstacle:
            skipped.append(f"Templates were not tested: {obstacle.rstrip('.')}.")
            cleanup.push_async_callback(_attempt, partial(consul.deregister, NAME))
            await consul.register(NAME, value)
        if not await _happens(partial(_is_registered, consul, value), seconds):
            cause = "" if obstacle else await asyncio.to_thread(job.cause)
            raise _failure(f"the service {NAME} did not register in {seconds:.0f} s. {cause}")
        if await _resolves(settings, members, seconds):
            passed.append("its name resolves")
        else:
            skipped.append("Names were not tested: no member has Muster's resolver.")
        passed += [] if obstacle else ["a template reads a key"]
        if not await consul.snapshot():
            raise _failure("its snapshot is empty.")
    return " ".join([f"Consul works: {', '.join(passed)} and a snapshot is saved.", *skipped])


class _TestJob(Jobs):
    _ID = {"ID": NAME, "Namespace": "default"}  # noqa: RUF012 - never changed

    def start(self) -> str:
        """Start the job, or return why no machine can run it now."""
        self.remove()
        job = self.parse(_JOB)
        plan = self.plan(job)
        if not plan.obstacles:
            self.register(job, plan)
        return " ".join(plan.obstacles)

    def cause(self) -> str:
        return " ".join(self.troubles_in(a for a in self._allocations() if a["JobID"] == NAME))

    def remove(self) -> None:
        """Purge the job, and delete its chroot, which Nomad would keep until the disk is full."""
        with suppress(NotFound):
            self.stop(NAME)
            for _ in attempts(_STOP_SECONDS, pause=0.5):
                if all(x["ClientStatus"] not in ALIVE for x in self._ask(self._ID, "allocations")):
                    break
            for each in self._ask(self._ID, "allocations"):
                with suppress(MusterError), self._nomad.errors():
                    self._api.client.gc_allocation.garbage_collect(each["ID"])
            self._ask(self._ID, method="delete", query={"purge": "true"})


async def _is_registered(consul: Consul, tag: str) -> bool:
    return any(tag in each.tags for each in (await consul.passing(NAME))[0])


async def _resolves(settings: Settings, members: Sequence[Machine], seconds: float) -> bool:
    """False if no member has the resolver. One member that resolves the name proves Consul."""
    answers = dict[str, bytes]()

    async def is_decided() -> bool:
        for machine in members:
            if answer := (await ssh.run(settings, machine, _RESOLVE)).strip():
                answers[machine.name] = answer
            if answer == b"yes":
                return True
        return not answers

    if not await _happens(is_decided, seconds):
        raise _failure(f"{NAME}.service.consul does not resolve on {', '.join(answers)}.")
    return bool(answers)


async def _happens(check: Callable[[], Awaitable[bool]], seconds: float) -> bool:
    deadline = time.monotonic() + seconds
    while not (has_happened := await check()) and time.monotonic() < deadline:
        await asyncio.sleep(1)
    return has_happened


async def _attempt(clean: Callable[[], Awaitable[None]]) -> None:
    """A failed cleanup must not hide the test's result. The next test replaces what is left."""
    with suppress(MusterError):
        await clean()


def _failure(what: str) -> SetupFailed:
    return SetupFailed(
        f"The cluster runs, but Consul failed its self-test: {what.strip()}",
        remedy="Run `muster cluster repair`, then this command again. If it still fails, this "
        "version of Consul may not work with Muster: see docs/reference/cluster-rules.md.",
    )
