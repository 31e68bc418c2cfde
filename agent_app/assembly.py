"""Creates the agent's services, starts them in order and stops them in reverse order."""

import asyncio
import logging
from collections.abc import AsyncIterator, Callable, Mapping, Sequence
from contextlib import AsyncExitStack, asynccontextmanager
from dataclasses import replace
from datetime import datetime
from functools import partial
from typing import Any

from agent_app.approvals.gate import Gate
from agent_app.approvals.policy import Policy
from agent_app.approvals.policy_file import PolicyFile
from agent_app.approvals.queue import ApprovalQueue
from agent_app.approvals.runner import ApprovalRunner
from agent_app.approvals.tool import Tool
from agent_app.background import (
    cancel_denied_schedules,
    repeating,
    report_approvals,
    unless_replaced,
)
from agent_app.conversation.briefing import Briefer
from agent_app.conversation.conversations import Conversations
from agent_app.conversation.dialogue.planner import Dialogue
from agent_app.conversation.dialogue.undo import Undoer
from agent_app.conversation.drafts import Drafts
from agent_app.conversation.follow_ups import FollowUps
from agent_app.conversation.history import History
from agent_app.conversation.lookahead import LookAhead
from agent_app.conversation.machine_names import MachineNames
from agent_app.conversation.meaning_model import MeaningModel
from agent_app.conversation.sentence import Sources
from agent_app.conversation.stopping import answer_stop
from agent_app.conversation.thread_store import ThreadStore
from agent_app.conversation.understanding import Understanding
from agent_app.errors import NoExpert
from agent_app.events import Hub
from agent_app.household.reader import Household
from agent_app.intents.matcher import Matcher
from agent_app.intents.selections import Site
from agent_app.lists.store import Lists
from agent_app.memory.conversation import ConversationLog
from agent_app.memory.embedder import Embedder, choose_embedder
from agent_app.memory.facts import Memory
from agent_app.memory.snapshots import Snapshots
from agent_app.pipeline.builder import PipelineBuilder
from agent_app.pipeline.tool_calls import ModelTools
from agent_app.records import Caller, Message, Reach, Role
from agent_app.reminders.book import Reminders
from agent_app.reminders.people import People
from agent_app.reminders.ringing import Ringer, expected_rooms
from agent_app.routing.router import Router
from agent_app.routing.rules import Vector
from agent_app.runs.task_log import TaskLog
from agent_app.runs.watched_runs import RunWatcher
from agent_app.services import Services
from agent_app.speech.engines import SpeechEngines
from agent_app.storage.debug import DebugRecord
from agent_app.storage.logs import logs_redacted
from agent_app.storage.secrets import AgentRedactor
from agent_app.storage.store import Store
from agent_app.tools import code_runner, dates, kit_restore, self_update, vision
from agent_app.tools import memory as memory_tools
from agent_app.tools import settings as setting_tools
from agent_app.tools.administration import AdministrationTools
from agent_app.tools.agenda.tool import AgendaTools
from agent_app.tools.arithmetic import calculate
from agent_app.tools.attachments.tool import attachment_tool
from agent_app.tools.backups import BackupTools
from agent_app.tools.clock import clock_tool
from agent_app.tools.cluster import local_model
from agent_app.tools.cluster import status as cluster_members
from agent_app.tools.drawer.store import Drawer
from agent_app.tools.drawer.tool import DrawerTools
from agent_app.tools.history import HistoryTools
from agent_app.tools.intercom import Intercom
from agent_app.tools.lists import ListTools
from agent_app.tools.machines import schedules, ssh_reach
from agent_app.tools.machines.facts import FactTools
from agent_app.tools.machines.limits import LimitTools
from agent_app.tools.machines.operations import OperationTools
from agent_app.tools.machines.query import query_tool
from agent_app.tools.machines.reachability import unreachable_among
from agent_app.tools.machines.registry import RegistryTools
from agent_app.tools.machines.silencing import SilencingTools
from agent_app.tools.manual.tool import manual_tool
from agent_app.tools.people import PeopleTools
from agent_app.tools.plan import PlanTools
from agent_app.tools.provisioning.installation import InstallationTools
from agent_app.tools.provisioning.membership import MemberTools
from agent_app.tools.provisioning.new_pcs import NewPcTools
from agent_app.tools.recollection import Recollection
from agent_app.tools.reminders import ReminderTools
from agent_app.tools.rooms import RoomTools
from agent_app.tools.runs.ansible import AnsibleTools
from agent_app.tools.runs.flow_previews import FlowPreviews
from agent_app.tools.runs.flows import FlowTools
from agent_app.tools.runs.playbooks import Playbooks
from agent_app.tools.runs.run_tools import RunTools
from agent_app.tools.standby import StandbyTools
from agent_app.tools.task_status import task_status_tool
from agent_app.tools.troubleshooting.tool import troubleshooting_tool
from agent_app.tools.undo import undo_steps
from agent_app.tools.undo_household import UndoTools
from agent_app.tools.units import convert_units
from agent_app.undo.entries import Recorded
from agent_app.undo.journal import IsMeant
from catalogue.entries import operations
from catalogue.plans import PLAN_FLOW
from catalogue.site import own_operations
from clients.calendars.copies import Calendars
from clients.cluster.consul import Consul
from clients.muster_api import MusterApi
from clients.prefect.client import AsyncPrefect
from fleet.applications import job_files
from fleet.cluster.jobs import names as job_names
from fleet.home.keys import Forbidden
from fleet.home.settings import Settings
from fleet.machines.records import Machine
from fleet.machines.selection import group_names

log = logging.getLogger(__name__)

# How many recent messages, notices among them, to search for the last answer.
_RECENT_MESSAGES = 50


@asynccontextmanager
async def assembled(settings: Settings) -> AsyncIterator[Services]:
    """Start and yield the agent's services; stop them in reverse order on exit.

    Raises SetupFailed for a damaged database or policy file.
    """
    async with AsyncExitStack() as stack:
        redact = await asyncio.to_thread(AgentRedactor, settings)
        hub = Hub(redact)
        stack.enter_context(logs_redacted(hub, redact))
        policy = await asyncio.to_thread(
            PolicyFile,
            settings.agent_policy,
            lambda level, text: _log_to(hub, level, text),
            settings.site / "policy.yaml",
        )
        store = await asyncio.to_thread(Store, settings.agent_dir / "agent.db")
        stack.callback(store.close)
        debug = DebugRecord(
            store, settings.agent_dir / "debug", redact, hub=hub, enabled=settings.agent_debug
        )
        stack.push_async_callback(asyncio.to_thread, debug.close)
        api, prefect = MusterApi(settings), AsyncPrefect(settings)
        stack.push_async_callback(api.close)
        stack.push_async_callback(prefect.close)
        approval_queue = ApprovalQueue(store, hub, settings, redact=redact)
        gate = Gate(
            (),
            Policy(),
            approval_queue,
            store,
            hub,
            settings,
            debug,
            redact=redact,
            policy_file=policy,
        )
        tasks = TaskLog(store, redact)
        gate.on_call = tasks.record
        embedder = choose_embedder(settings)
        memory = Memory(store, embedder, settings.agent_dir / "memory")
        conversation_log = ConversationLog(store)
        router = Router(
            settings,
            hub,
            embed=_embedding(embedder, asyncio.get_running_loop()),
            embed_ready=lambda: embedder.is_ready,
            machines=api.machines,
            redact=redact,
        )
        matcher = await asyncio.to_thread(Matcher.load)
        known: list[Machine] = []
        names = MachineNames(lambda: _names(api, known))
        thread_store = ThreadStore(store)
        await thread_store.load()

        async def reload() -> None:
            await asyncio.gather(memory.reload(), thread_store.load())

        meaning = MeaningModel(
            matcher, embedder, settings.cache_dir / "intents", settings.agent_dir / "examples.json"
        )
        stack.callback(meaning.close)
        lists, people = Lists(store, hub), People(settings, redact)
        reminders = Reminders(store, hub, lambda: datetime.now(settings.zone), people)
        household = Household(embedder, settings.cache_dir / "household", lists, reminders)
        stack.callback(household.close)
        site = partial(_site, names, known, settings)

        async def last_at_home(caller: Caller, is_meant: IsMeant) -> Recorded | None:
            return await services.journal.latest(caller, is_meant)

        sources = Sources(
            matcher=matcher,
            model=meaning,
            household=household,
            memory=memory,
            recollection=Recollection(memory, reminders, lists),
            drawer=Drawer(store, embedder, settings),
            gate=gate,
            approval_queue=approval_queue,
            dialogue=Dialogue(
                matcher,
                meaning,
                gate,
                approval_queue,
                memory,
                lambda: known,
                Undoer(partial(undo_steps, prefect, api=api), last_at_home),
            ),
            site=site,
            told=partial(_recent_replies, conversation_log),
            status=api.status,
            model_answers=lambda: any(status.usable for status in router.experts()),
        )
        understanding = Understanding(
            sources,
            thread_store.threads,
            router,
            Briefer(router, api, conversation_log, site, redact),
            hub,
            debug,
        )
        history = History(conversation_log, router)
        lookahead = LookAhead(history, understanding.parse, memory)
        pipelines = PipelineBuilder(
            hub=hub,
            history=history,
            lookahead=lookahead,
            understanding=understanding,
            router=router,
            tools=ModelTools(
                gate,
                conversation_log,
                thread_store.threads,
                approval_queue,
                router,
                objection=household.objection,
            ),
            debug=debug,
            tasks=tasks,
        )
        conversations = Conversations(
            hub,
            conversation_log,
            pipelines.open_text,
            prefetch=lookahead.begin,
            after_turn=history.summarise,
            save_thread=thread_store.save,
            answer_stop=partial(answer_stop, lookahead),
            drafts=Drafts(understanding, router),
            is_command=understanding.is_command,
            redact=redact,
        )
        router.on_request = conversations.model_asked
        follow_ups = FollowUps(tasks, gate, conversations, router)
        watcher = RunWatcher(store, hub, prefect, follow_ups.tell, settings, redact=redact)
        speech = SpeechEngines(settings, matcher, redact)
        stack.push_async_callback(asyncio.to_thread, speech.close)
        services = Services(
            settings=settings,
            loop=asyncio.get_running_loop(),
            store=store,
            hub=hub,
            api=api,
            prefect=prefect,
            approval_queue=approval_queue,
            gate=gate,
            log=conversation_log,
            memory=memory,
            snapshots=Snapshots(
                store,
                settings.agent_dir / "snapshots",
                open_approvals=approval_queue.open,
                loaded=reload,
            ),
            router=router,
            matcher=matcher,
            watcher=watcher,
            debug=debug,
            conversations=conversations,
            pipelines=pipelines,
            machine_names=names,
            speech=speech,
            lists=lists,
            reminders=reminders,
            drawer=sources.drawer,
        )
        await _start(stack, services, follow_ups)
        yield services


async def _start(stack: AsyncExitStack, services: Services, follow_ups: FollowUps) -> None:
    """Start the background tasks; the stack stops them in reverse order."""
    gate, settings = services.gate, services.settings
    await services.debug.load()
    await services.conversations.report_interrupted_turns()
    await services.journal.start()
    await stack.enter_async_context(repeating(services.journal.expire, 60))
    await services.memory.start()
    stack.push_async_callback(services.memory.close)
    stack.push_async_callback(services.drawer.meaning.close)
    await services.router.start()
    stack.push_async_callback(services.router.stop)
    flows = FlowTools(services.prefect, services.watcher, services.api, settings)
    gate.offer("own", own_tools(services))
    catalogue = OperationTools(services.api, services.prefect, services.watcher, settings)

    async def offer_site_operations() -> None:
        own = await asyncio.to_thread(own_operations, settings.site, operations().values())
        gate.offer("site", [catalogue.tool(each) for each in own])
        services.matcher.set_own(own)

    await offer_site_operations()
    await stack.enter_async_context(repeating(offer_site_operations, 5))
    if gate.policy_file is not None:
        gate.policy_file.check(gate.tools)
    flows.start(gate)
    stack.push_async_callback(flows.stop)
    await services.watcher.start()
    stack.push_async_callback(services.watcher.stop)
    stack.push_async_callback(gate.outbox.close, services.api)
    await stack.enter_async_context(repeating(partial(gate.outbox.send, services.api), 1))
    stack.push_async_callback(gate.close)
    approvals = ApprovalRunner(gate, services.approval_queue, follow_ups.tell)
    await approvals.start()
    stack.push_async_callback(approvals.stop)
    stack.push_async_callback(services.conversations.close)
    await stack.enter_async_context(repeating(partial(report_approvals, services, set()), 3))
    await stack.enter_async_context(repeating(partial(cancel_denied_schedules, services), 30))
    ringer = Ringer(
        services.reminders,
        services.conversations.tell,
        lambda key, text: services.api.notify(key, gate.redact(text)),
        services.speakers,
        await asyncio.to_thread(expected_rooms, settings, services.reminders.now()),
    )

    async def dismiss(caller: Caller) -> str | None:
        with services.journal.step(caller):
            return await ringer.dismiss(caller)

    services.conversations.dismiss = lambda turn: dismiss(turn.caller)

    for job in (ringer.ring, ringer.send_notifications, ringer.notify_people):
        await stack.enter_async_context(repeating(partial(unless_replaced, settings, job), 1))
    await stack.enter_async_context(repeating(Calendars(settings).refresh, 10))
    planner = services.pipelines.understanding.planner
    await stack.enter_async_context(repeating(planner.read_ahead, 2))
    await stack.enter_async_context(repeating(services.pipelines.tools.read_ahead, 2))
    await stack.enter_async_context(repeating(services.pipelines.understanding.house.refresh, 2))
    await services.conversations.warm_up()
    follow_ups.start()
    stack.push_async_callback(follow_ups.stop)


def own_tools(services: Services) -> list[Tool]:
    """Return the built-in tools, excluding those generated from Prefect deployments."""
    settings, api = services.settings, services.api
    consul = Consul(settings) if settings.consul_url else None
    playbooks = Playbooks(
        services.prefect, settings, silent=unreachable_among(settings, api.machines)
    )
    catalogue = OperationTools(api, services.prefect, services.watcher, settings)
    previews = FlowPreviews(playbooks, api, services.approval_queue)
    plans = PlanTools(services.gate, api, catalogue, settings)
    services.watcher.reports[PLAN_FLOW] = plans.report
    redact, lists = services.gate.redact, ListTools(services.lists)
    in_rooms = RoomTools(api, settings, services.chimes)
    cluster = RegistryTools(
        api, settings, experts=services.router.experts, consul=consul, redact=redact
    )

    async def see(messages: Sequence[Mapping[str, Any]], reach: Reach) -> str | None:
        request = {"messages": [*messages], "temperature": 0}
        try:
            made = await services.router.complete(request, conversation="pictures", reach=reach)
        except NoExpert, Forbidden:
            return None
        return made.text

    return [
        *map(lists.added_to, cluster.tools()),
        *cluster_members.make_tools(api, settings),
        *RunTools(
            services.prefect,
            services.watcher,
            settings,
            redact=redact,
            operation_tools=catalogue,
            plans=plans,
        ).tools(),
        *AnsibleTools(playbooks, api, services.watcher, settings).tools(),
        *map(previews.added_to, catalogue.tools()),
        plans.tool(),
        *FactTools(api, settings, redact).tools(),
        *ssh_reach.make_tools(api, settings),
        *schedules.make_tools(services.prefect, settings),
        *MemberTools(api, catalogue).tools(),
        *code_runner.make_tools(settings),
        *InstallationTools(api, settings).tools(),
        *NewPcTools(api, settings).tools(),
        *vision.make_tools(settings, ask=see, screen=api.screen, camera=in_rooms.take_picture),
        *in_rooms.tools(),
        *StandbyTools(api, settings).tools(),
        *AdministrationTools(
            api,
            services.snapshots,
            services.snapshot_loader,
            services.debug,
            settings,
            services.prefect,
        ).tools(),
        *LimitTools(api, settings).tools(),
        *setting_tools.SettingTools(api).tools(),
        *SilencingTools(api, settings).tools(),
        *BackupTools(api, services.kit_grants).tools(),
        *self_update.make_tools(settings),
        *kit_restore.make_tools(settings),
        *local_model.make_tools(settings),
        *HistoryTools(api, services.prefect, settings).tools(),
        query_tool(api, settings),
        task_status_tool(TaskLog(services.store)),
        troubleshooting_tool(api, settings, redact),
        manual_tool(settings, services.memory.embedder),
        clock_tool(settings),
        calculate,
        convert_units,
        *dates.make_tools(settings),
        *_personal_tools(services),
    ]


def _personal_tools(services: Services) -> list[Tool]:
    """Return the tools that handle what people say and store."""
    settings, undo = services.settings, UndoTools(services.journal, services.log)
    people = People(settings, services.gate.redact)
    undoable = [
        *ListTools(services.lists).tools(),
        *memory_tools.make_tools(services.memory, lambda: settings.zone),
        *ReminderTools(services.reminders).tools(),
        *PeopleTools(people, services.reminders, services.lists, services.api).tools(),
    ]
    tools = [
        *map(undo.recorded, undoable),
        *undo.tools(),
        *AgendaTools(services.reminders, Calendars(settings)).tools(),
        *Intercom(settings, services.speakers).tools(),
        *DrawerTools(services.drawer).tools(),
        attachment_tool(services.router, services.hub),
    ]
    return [replace(each, personal=True) for each in tools]


def _embedding(
    embedder: Embedder, loop: asyncio.AbstractEventLoop
) -> Callable[[Sequence[str]], Sequence[Vector]] | None:
    """A blocking function that embeds texts, for use in threads; None if embeddings are off."""

    def embed(texts: Sequence[str]) -> Sequence[Vector]:
        found = asyncio.run_coroutine_threadsafe(embedder.embed(texts), loop).result()
        return found.tolist()

    return None if embedder.status()["state"] == "off" else embed


def _log_to(hub: Hub, level: str, text: str) -> None:
    hub.publish("log", "", level=level, text=text)


async def _names(api: MusterApi, known: list[Machine]) -> list[str]:
    """Fetch the machine names, and update `known` in place from the same response."""
    known[:] = await api.machines()
    return [machine.name for machine in known]


async def _site(names: MachineNames, known: Sequence[Machine], settings: Settings) -> Site:
    jobs = sorted({*job_files.names(settings.site), *job_names.deployed(settings.home)})
    return Site(await names(), tuple(group_names(known)), tuple(jobs))


async def _recent_replies(log: ConversationLog, conversation: str) -> list[Message]:
    """Return a conversation's last answer and any later notices, newest first."""
    latest = (await log.messages(conversation, limit=_RECENT_MESSAGES))[::-1]
    answered = next((at for at, m in enumerate(latest) if m.role is Role.ASSISTANT), len(latest))
    return [message for message in latest[: answered + 1] if message.role is not Role.USER]
