"""Finds out what a question is about, and collects a report on each machine and job."""

import asyncio
from collections.abc import Callable, Sequence
from contextlib import suppress
from dataclasses import dataclass, replace
from datetime import datetime, timedelta

from agent_app.approvals.tool import Arguments, Tool, takes
from agent_app.control_node import pinned_host_keys
from agent_app.errors import ToolFailed, ToolRefused
from agent_app.records import Caller, ToolResult
from agent_app.tools.query.history import event_line, matches
from agent_app.tools.query.wording import listed, moment
from agent_app.tools.troubleshooting import evidence, machine_rules
from agent_app.tools.troubleshooting.conditions import with_conditions
from agent_app.tools.troubleshooting.findings import Finding, Report, explain
from agent_app.tools.troubleshooting.job_rules import job_findings
from agent_app.tools.troubleshooting.question import SYMPTOMS
from clients.cluster.connection import on_nomad
from clients.cluster.nomad import Nomad
from clients.cluster.nomad_jobs import Jobs
from clients.cluster.nomad_logs import LogReader
from clients.cluster.task_failures import task_failures
from clients.errors import NotFound
from clients.muster_api import MusterApi
from clients.ssh.client import CommandInterrupted
from fleet.applications.job_history import History
from fleet.backups import replacement
from fleet.base.messages import Text, localized, translate
from fleet.base.names import near_names
from fleet.cluster import servers
from fleet.cluster.jobs.deployments import JobState
from fleet.home.settings import Settings
from fleet.machines.operations.units import SERVICE
from fleet.machines.records import Machine
from fleet.machines.selection import select
from standalone.base.errors import InvalidRequest, MusterError, SetupFailed, UnknownMachine

_MOST_TARGETS = 8
_RECENT = timedelta(hours=24)
PARAMETERS = takes(
    {
        "target": {
            "type": "string",
            "minLength": 1,
            "maxLength": 1000,
            "description": "Machines, a group or a Nomad job. Default: whatever looks worst",
        },
        "symptom": {"type": "string", "enum": [*SYMPTOMS]},
        "service": {"type": "string", "pattern": SERVICE, "description": "A systemd unit there"},
    }
)


def troubleshooting_tool(api: MusterApi, settings: Settings, redact: Callable[[str], str]) -> Tool:
    async def run(arguments: Arguments, caller: Caller) -> ToolResult:
        symptom, service = arguments.get("symptom", "failing"), arguments.get("service", "")
        known, target = await api.machines(), arguments.get("target", "").strip().lower()
        case = _Investigation(api, settings, redact, known, symptom, service, caller.language)
        reports = await (case.of_target(target) if target else case.of_everything())
        status = await api.status(caller.language)
        conditions = (*status.attention, *status.muted)
        # "The keyboard on nas" names no unit, so what would stop a service does not explain it.
        is_unit = any(r.running or any(f.kind == "asked" for f in r.findings) for r in reports)
        if service and symptom != "slow":
            symptom = "service" if is_unit else "failing"
        result = explain(
            with_conditions(reports, conditions, caller.language, everything=not target),
            symptom,
            caller.language,
            redact,
        )
        jobs = {each.about for each in reports} - {"", *(machine.name for machine in known)}
        if target and jobs:
            return result.about(("job", name) for name in jobs)
        fixed = result.data["fix"]["arguments"] if result.data["fix"] else {}
        unit = service or fixed.get("service")
        return result.about([("service", unit)] if unit else [])

    return Tool(
        name="troubleshoot",
        description="Why a machine, service or job is slow, down or failing: the likeliest "
        "cause, its evidence and a fix. Changes nothing.",
        parameters=PARAMETERS,
        run=run,
        timeout=2 * evidence.SECONDS,
    )


@dataclass(frozen=True)
class _Investigation:
    api: MusterApi
    settings: Settings
    redact: Callable[[str], str]
    known: Sequence[Machine]
    symptom: str
    service: str
    language: str

    async def of_everything(self) -> list[Report]:
        reports = await self._machines(self.known)
        try:
            jobs = sorted(await self._jobs(), key=lambda job: (not job.waiting, job.running))
            for job in jobs[:_MOST_TARGETS]:
                found = (await self._job(job.name))[0]
                # A batch job that has simply ended is nobody's complaint.
                findings = [each for each in found.findings if each.evidence]
                reports.append(Report(findings, about=job.name))
            reports += self._skipped([job.name for job in jobs[_MOST_TARGETS:]])
        except MusterError as error:
            reports.append(Report(gaps=[Text("why-unchecked", what="Nomad", error=error.detail)]))
        return reports or [Report(checked=[Text("machines-none")])]

    async def of_target(self, target: str) -> list[Report]:
        with suppress(UnknownMachine):
            named = [machine for machine in self.known if machine.name == target]
            return await self._machines(named or select(target, self.known))
        jobs = {job.name.lower(): job.name for job in await self._jobs()}
        # The target may come with stray words of the sentence.
        words = [word for word in (target, *target.split()) if word in jobs]
        reports, hosts = list[Report](), set[str]()
        try:
            for name in dict.fromkeys(
                [jobs[word] for word in words] or [target]
            ):  # or a stopped one
                report, machines = await self._job(name)
                reports.append(report)
                hosts |= machines
        except NotFound, InvalidRequest:
            near = near_names(target, [*(machine.name for machine in self.known), *jobs])
            raise localized(
                ToolRefused,
                "why-unknown",
                target=target[:80],
                near=", ".join(near),
                count=len(near),
            ) from None
        if self.symptom == "slow":
            reports += await self._machines([each for each in self.known if each.name in hosts])
        return reports

    async def _jobs(self) -> list[JobState]:
        with suppress(InvalidRequest):  # there is no cluster
            return await on_nomad(
                self.settings, self.known, lambda nomad: Jobs(nomad).listing(containers=True)
            )
        return []

    async def _job(self, name: str) -> tuple[Report, set[str]]:
        """Return the diagnosis of a Nomad job, and the machines that run the job."""

        def read(nomad: Nomad) -> tuple[Report, set[str]]:
            history = History(self.settings.home, self.redact)
            found, failures = Jobs(nomad, history).report(name), []
            with suppress(NotFound):  # only the history knows the job
                failures = task_failures(Jobs(nomad).observe(name).allocations)
            reader = LogReader(name, history.redact, lines=4, history=history)
            logs = reader.read(nomad) if failures else []
            own = [log for log in logs if (log.stream, log.task) == ("stderr", failures[0].task)]
            stderr = own[-1].text.splitlines() if own else []
            checked = Text("why-checked-job", job=name, count=found.state.running)
            findings = [replace(f, subject=name) for f in job_findings(found, failures, stderr)]
            is_up = found.state.running and not (found.state.is_failing or found.failed)
            report = Report(findings, [checked], about=name, running=[name] if is_up else [])
            return report, {each.machine for each in found.state.allocations}

        return await on_nomad(self.settings, self.known, read)

    async def _machines(self, machines: Sequence[Machine]) -> list[Report]:
        ranked = sorted(machines, key=_suspicion, reverse=True)
        # Among several, one that is off on purpose or not installed explains nothing but "down".
        if ranked[1:] and self.symptom != "down":
            ranked = [
                m
                for m in ranked
                if m.health.status != "off" and (m.can_be_managed or m.state == "failed")
            ]
        chosen = ranked[:_MOST_TARGETS]
        reports = await asyncio.gather(*map(self._machine, chosen))
        skipped = [each.name for each in machines if each not in chosen]
        return [*reports, *(Report(about=name) for name in skipped), *self._skipped(skipped)]

    def _skipped(self, names: Sequence[str]) -> list[Report]:
        return (
            [Report(gaps=[Text("why-skipped", names=listed(names, self.language))])]
            if names
            else []
        )

    async def _machine(self, machine: Machine) -> Report:
        # Host keys are pinned by the first run, some time after the call home.
        if not (machine.can_be_managed and pinned_host_keys(self.settings, machine)):
            return await self._not_joined(machine)
        name, now, language = machine.name, datetime.now(self.settings.zone), self.language
        events = [each for each in await self.api.timeline(machine.id) if now - each.at < _RECENT]
        changes = [event_line(name, e, now, language) for e in events[::-1] if matches(e, "all")]
        report = Report(
            [*machine_rules.from_records(machine, events)], changes=changes[:3], about=name
        )
        with_apt = self.symptom in {"failing", "updates"} and not self.service
        try:
            found = await evidence.gather(
                self.settings, machine, with_apt=with_apt, service=self.service
            )
        except (ToolFailed, CommandInterrupted, SetupFailed) as error:
            report.gaps.append(Text("why-unchecked", what=name, error=error.detail))
        except MusterError as error:
            at, unknown = (
                machine.health.last_seen,
                translate("query-word", language, word="unknown"),
            )
            seen = moment(at, now, language) if at else unknown
            members = servers.members(await self.api.machines())
            silent = [each for each in members if each.health.status == "offline"]
            aftermath = replacement.aftermath(self.settings, silent)
            report.findings.append(machine_rules.from_failure(machine, error, seen, aftermath))
        else:
            report.findings += machine_rules.ProbeRules(name, found).findings()
            report.running += [u.name for u in found.units if u.asked and u.state == "active"]
            report.checked += [
                Text("why-checked-unit", machine=name, unit=unit.name, state=unit.state)
                for unit in found.units
                if unit.asked
            ]
            report.checked.append(Text("why-checked", machine=name, apt=found.apt is not None))
            for check, error in found.unchecked.items():
                report.gaps.append(Text("why-unchecked", what=f"{name} ({check})", error=error))
        return report

    async def _not_joined(self, machine: Machine) -> Report:
        state = Text("query-word", word=machine.state.value)
        findings = [
            Finding(
                "unreachable",
                Text("why-quote", text=each.what),
                [each.evidence],
                Text("why-quote", text=each.remedy),
            )
            for each in (await self.api.diagnosis(machine.id)).findings
            if each.severity != "says"
        ]
        findings += machine_rules.from_records(machine, ())
        checked = Text("why-not-joined", machine=machine.name, state=state)
        return Report(findings, [checked], about=machine.name)


def _suspicion(machine: Machine) -> tuple[bool, bool, float]:
    readings = machine.health.readings
    has_problem = bool(machine.health.problems) or machine.state == "failed"
    return has_problem, bool(readings.failed_units), (readings.load or 0) / (readings.cores or 1)
