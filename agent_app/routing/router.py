"""The router: chooses experts and returns their answers."""

import asyncio
import logging
import math
import ssl
import threading
from collections import deque
from collections.abc import Callable, Sequence
from functools import partial

import httpx

from agent_app.errors import NoExpert
from agent_app.events import Hub
from agent_app.llm.connected import CONNECTED, Server, read_servers, write_servers
from agent_app.llm.errors import ExpertFailed, Fault
from agent_app.llm.experts import Expert, parse_experts, split_mark
from agent_app.llm.key_files import read_keys
from agent_app.llm.messages import (
    Request,
    has_old_pictures,
    has_pictures,
    last_text,
    without_marks,
)
from agent_app.llm.relay import Upstream
from agent_app.llm.tokens import TokenCounts, count_tokens
from agent_app.llm.tool_choice import demands_tool_call
from agent_app.llm.transport import ReconnectingTransport
from agent_app.records import HOME_ONLY, Reach
from agent_app.routing.answer import Answer, AnswerRequest
from agent_app.routing.choose import (
    SPEECH_SECONDS,
    Candidate,
    Choice,
    Speed,
    actor,
    agent_speed,
    balanced,
    choose,
    uninformed,
)
from agent_app.routing.cluster_experts import Machines
from agent_app.routing.completion import Completion, CompletionBuilder
from agent_app.routing.deadlines import STALL_SECONDS
from agent_app.routing.health_check import passes_on
from agent_app.routing.llama_cache import Messages
from agent_app.routing.loading import Loading
from agent_app.routing.monitor import ExpertMonitor
from agent_app.routing.pace import Lane
from agent_app.routing.prefix_cache import PrefixCache
from agent_app.routing.probe import ServerTest, try_server
from agent_app.routing.reach import needs_permission, reachable
from agent_app.routing.records import BrokenOff, RoutingRecord
from agent_app.routing.roster import ExpertStatus, Roster
from agent_app.routing.rules import load_rules
from agent_app.routing.similarity import Embed, Similarity
from agent_app.storage.secrets import masked
from fleet.base.messages import localized
from fleet.home.keys import outside_denied
from fleet.home.settings import Settings
from fleet.models.local_expert import LocalExpertStatus, read_status
from standalone.base.errors import MusterError
from standalone.base.redaction import Redactor

RECORDS = 200

log = logging.getLogger(__name__)


class Router:
    """Routes requests to experts, from any event loop of this process.

    `embed` embeds texts once `embed_ready`; see `Similarity`. `start` runs the health checks and
    the Consul watch on the calling loop, which also owns the token counter `tokens`. Requests work
    even before `start`. `on_request` gets the conversation of each of the agent's own requests.
    `redact` masks the secrets in what leaves the house. Raises SetupFailed for an invalid expert
    setting.
    """

    def __init__(
        self,
        settings: Settings,
        hub: Hub | None = None,
        *,
        embed: Embed | None = None,
        embed_ready: Callable[[], bool] = lambda: False,
        machines: Machines | None = None,
        redact: Callable[[str], str] | None = None,
    ) -> None:
        self.settings = settings
        self.roster = Roster()
        self.records: deque[RoutingRecord] = deque(maxlen=RECORDS)
        self.on_request: Callable[[str], None] = lambda _: None
        self._hub = hub
        self._mask = partial(masked, redact=redact or Redactor())
        self._rules = load_rules()
        self._near = Similarity(self._rules, embed, embed_ready)
        self.tokens = TokenCounts(self._count)
        self._named = parse_experts(settings.experts)
        self._keys = read_keys(self._named)
        self.prefixes = PrefixCache(self._client, self._keys, self.roster.slots)
        self._ssl = ssl.create_default_context()
        self._clients: dict[asyncio.AbstractEventLoop, httpx.AsyncClient] = {}
        self._guard = threading.Lock()
        self._loading = Loading(self.roster.is_cold, self.roster.loads)
        self.roster.replace("settings", self._named)
        self._connecting = asyncio.Lock()
        self._place(read_servers(settings))
        self._watch = ExpertMonitor(
            settings,
            self.roster,
            self._keys,
            client=self._client,
            news=self._tell,
            domains_differ=self._near.learn_soon,
            machines=machines,
        )

    async def start(self) -> None:
        """Check all experts now and then every second (remote ones less often), and watch
        Consul."""
        await self._watch.start()

    async def stop(self) -> None:
        """Stop the background tasks, and close this loop's connections."""
        await self._near.stop()
        await self.prefixes.stop()
        await self._watch.stop()
        await self.release()

    async def release(self) -> None:
        """Close the connections of the running loop; to be awaited before a loop ends."""
        await self._loading.end()
        with self._guard:
            client = self._clients.pop(asyncio.get_running_loop(), None)
        if client is not None:
            await client.aclose()

    @property
    def local(self) -> LocalExpertStatus | None:
        """The status of this host's expert; None if there is none."""
        return self._watch.local

    def experts(self) -> list[ExpertStatus]:
        """Return the status of every expert."""
        return self.roster.statuses()

    async def try_server(
        self, server: Server, prompt: str = "", tools: Sequence[Request] = ()
    ) -> ServerTest:
        """Test a server with the agent's prompt and tools, without connecting it."""
        return await try_server(
            self._client(),
            server.expert,
            server.key,
            prompt,
            tools,
            answer_tokens=self.settings.answer_tokens,
        )

    async def connect(self, name: str, server: Server | None) -> None:
        """Store and use the server of this name; None disconnects it. On the agent's loop only."""
        async with self._connecting:
            stored = await asyncio.to_thread(read_servers, self.settings)
            servers = [each for each in stored if each.name != name] + ([server] if server else [])
            await asyncio.to_thread(write_servers, self.settings, servers)
            self._keys.pop(name, None)
            self._place(servers)

    async def set_chosen(self, name: str, *, chosen: bool) -> None:
        """Store whether the owner has chosen a connected server. On the agent's loop only."""
        async with self._connecting:
            servers = [
                each.model_copy(update={"chosen": chosen}) if each.name == name else each
                for each in await asyncio.to_thread(read_servers, self.settings)
            ]
            await asyncio.to_thread(write_servers, self.settings, servers)
            self._place(servers)

    def _place(self, servers: Sequence[Server]) -> None:
        self.roster.replace(CONNECTED, [each.expert for each in servers])
        placed = {each.name for each in self.roster.experts() if each.source == CONNECTED}
        self._keys.update({each.name: each.key for each in servers if each.name in placed})

    def experts_within(self, reach: Reach) -> list[ExpertStatus]:
        """Return the status of the experts that may see a request."""
        names = {each.name for each in self.known_within(reach)}
        return [each for each in self.experts() if each.expert.name in names]

    def known_within(self, reach: Reach) -> list[Expert]:
        """The experts that may see a request, including those that have just left."""
        known, settings = self._known(), self.settings
        expects_own = bool(settings.consul_url) or (settings.local_expert and not settings.experts)
        names = reachable(known, reach, expects_own=expects_own) - reach.avoids
        return [each for each in known if each.name in names]

    def guest(self, reach: Reach) -> Expert | None:
        """The server that may see a request, but none of the turns that others have answered."""
        return next((each for each in self.known_within(reach) if each.is_guest), None)

    def _known(self) -> list[Expert]:
        """The experts, and those in the house that have just left: their models stay reserved."""
        present = {each.name for each in self.roster.experts()}
        return [each for each in self.roster.known() if each.name in present or not each.outside]

    def _candidates(self, reach: Reach) -> list[Candidate]:
        names = {each.name for each in self.known_within(reach)}
        return [each for each in self.roster.candidates() if each.expert.name in names]

    def _limit(self, reach: Reach) -> float:
        return min(self.settings.answer_wait, SPEECH_SECONDS if reach.is_spoken else math.inf)

    def actor(self, reach: Reach = HOME_ONLY) -> Expert | None:
        """The model of the action lane; see `choose.actor`."""
        return actor(self._candidates(reach), self._limit(reach))

    def refusal(self, reach: Reach) -> MusterError | None:
        """The error for a request that only experts beyond its reach could answer."""
        if needs_permission(self._known(), reach):
            return outside_denied()
        if reach.model and self.experts() and not self.experts_within(reach):
            return localized(NoExpert, "model-server-not-at-home", name=reach.model[:63])
        return None

    def agent_speed(self, reach: Reach = HOME_ONLY) -> Speed | None:
        """Whether a model calls tools freely, and how quickly; see `choose.agent_speed`."""
        return agent_speed(self._candidates(reach))

    def in_use(self, conversation: str, text: str = "", reach: Reach = HOME_ONLY) -> Expert | None:
        """Return the expert that is likeliest to answer as the agent. `text` may mention one."""
        sticky, limit = self.roster.sticky(conversation), self._limit(reach)
        choice = choose(text, self._candidates(reach), sticky=sticky, tools=True, limit=limit)
        return next(iter(self.roster.named(choice.experts)), None)

    async def choose(
        self,
        text: str,
        conversation: str,
        *,
        wanted: str | None = None,
        reach: Reach = HOME_ONLY,
        vision: bool = False,
        shown: bool = False,
        tools: bool = False,
        lane: Lane = Lane.TALK,
    ) -> Choice:
        """The experts to ask, in order, and why; see `choose.choose`."""
        return choose(
            text,
            self._candidates(reach),
            rules=self._rules,
            nearness=None if wanted else await self._nearness(text),
            sticky=self.roster.sticky(conversation),
            wanted=wanted,
            vision=vision,
            shown=shown,
            tools=tools,
            lane=lane,
            limit=self._limit(reach),
        )

    async def stream(
        self,
        request: Request,
        *,
        conversation: str,
        text: str | None = None,
        wanted: str | None = None,
        reach: Reach = HOME_ONLY,
        excluded: frozenset[str] = frozenset(),
        guarded: bool = True,
        as_agent: bool = False,
        prefix: Messages = (),
    ) -> Answer:
        """Stream the answer to an OpenAI-format request; see `Answer`.

        `text` selects the expert, and defaults to the last user message. `wanted` names an expert,
        domain or model. `excluded` experts are skipped. A `guarded` answer stops at a repetition
        loop, and at a token limit unless the request has its own. `as_agent` also
        excludes experts that cannot look facts up; see `choose.uninformed`. `prefix` repeats the
        request's first messages if they never change; see `PrefixCache`.

        Only experts within `reach` are asked. Raises Forbidden or NoExpert if that rules it out.
        """
        text = last_text(request) if text is None else text
        named = reach.model or wanted or split_mark(text, self.roster.known())[0]
        reach = reach.model_copy(update={"model": named})
        if refusal := self.refusal(reach):
            raise refusal
        if guarded:
            self.on_request(conversation)
        choice = await self.choose(
            text,
            conversation,
            reach=reach,
            wanted=wanted,
            vision=has_pictures(request),
            shown=has_old_pictures(request),
            tools=bool(request.get("tools")),
            lane=Lane.ACTION if request.get("grammar") else Lane.TALK,
        )
        if demands_tool_call(request):
            excluded |= {expert.name for expert in self.roster.experts() if not expert.tools}
        if as_agent:
            pictures = has_pictures(request) or has_old_pictures(request)
            excluded |= uninformed(self.roster.experts(), choice, pictures=pictures)

        async def prepare(upstream: Upstream, body: Request) -> Request:
            expert = upstream.expert
            await self._require_at_home(expert)
            has_tool_prompt = as_agent and not expert.outside and body.get("tools")
            system = [each for each in body["messages"][:1] if each.get("role") == "system"]
            fixed = prefix or (system if has_tool_prompt else ())
            return await self.prefixes.prepare(
                expert, body, fixed, upstream.holds_slot, conversation
            )

        # Whoever names a model, or rules out the lesser ones, is willing to wait for it.
        is_limited = (as_agent or prefix) and not (choice.named or reach.avoids)
        asking = AnswerRequest(
            settings=self.settings,
            roster=self.roster,
            http=self._client(),
            keys=self._keys,
            request=without_marks(request, self.roster.experts()),
            conversation=conversation,
            choice=choice,
            mask=self._mask,
            excluded=excluded,
            guarded=guarded,
            longest_silence=self.settings.answer_wait if is_limited else STALL_SECONDS,
            prepare=prepare,
            loads=self._loading.take,
            local_status=lambda: read_status(self.settings.home),
        )
        return Answer(asking, self._ended)

    async def _require_at_home(self, expert: Expert) -> None:
        """Raise ExpertFailed if a server that has just come up would pass the request on."""
        if not expert.model or expert.outside or expert.is_own or self.roster.is_known(expert):
            return
        if await passes_on(self._client(), expert, self._keys.get(expert.name)):
            raise ExpertFailed(Fault.REFUSED, "its model runs outside the house")

    async def complete(
        self,
        request: Request,
        *,
        conversation: str,
        wanted: str | None = None,
        reach: Reach = HOME_ONLY,
        excluded: frozenset[str] = frozenset(),
        guarded: bool = True,
        prefix: Messages = (),
    ) -> Completion:
        """Return a complete answer with its routing record.

        If an expert fails midway, another starts over. Raises NoExpert.
        """
        while True:
            answer = await self.stream(
                request,
                conversation=conversation,
                wanted=wanted,
                reach=reach,
                excluded=excluded,
                guarded=guarded,
                prefix=prefix,
            )
            try:
                return await CompletionBuilder().of(answer)
            except BrokenOff:
                left = excluded | ({answer.expert.name} if answer.expert else set())
                if left == excluded or left.issuperset(answer.choices):
                    raise
                excluded = left
            finally:
                await answer.aclose()

    async def read_draft(
        self,
        messages: Messages,
        text: str,
        *,
        conversation: str,
        reach: Reach,
        excluded: frozenset[str],
        prefix: Messages,
    ) -> None:
        """Have the expert that would answer read up to the end of `text`, an unfinished message.

        Nothing is sent unless that expert is one of Muster's own. See `PrefixCache.read_draft`.
        """
        choice = await self.choose(text, conversation, reach=reach)
        able = [one for one in self._candidates(reach) if one.expert.name not in excluded]
        order = balanced(choice, able, self.roster.sticky(conversation)).experts
        usable = {one.expert.name: one.expert for one in able if one.usable}
        expert = next((usable[name] for name in order if name in usable), None)
        if expert is not None and expert.is_own and not expert.outside:
            request = without_marks({"messages": messages}, self.roster.experts())
            await self.prefixes.read_draft(expert, request["messages"], text, prefix, conversation)

    def _client(self) -> httpx.AsyncClient:
        loop = asyncio.get_running_loop()
        with self._guard:
            for other in [other for other in self._clients if other.is_closed()]:
                del self._clients[other]
            if loop not in self._clients:
                self._clients[loop] = httpx.AsyncClient(
                    transport=ReconnectingTransport(
                        verify=self._ssl,
                        limits=httpx.Limits(max_connections=None, max_keepalive_connections=32),
                        # A busy host, or a lost packet, can use up the short time to connect.
                        retries=1,
                    ),
                    trust_env=False,
                    timeout=httpx.Timeout(5.0, pool=None),
                )
            return self._clients[loop]

    def _ended(self, record: RoutingRecord) -> None:
        self.records.append(record)

    def _tell(self, text: str) -> None:
        log.info("%s", text)
        if self._hub is not None:
            self._hub.publish("log", "", level="info", text=text)

    async def _nearness(self, text: str) -> dict[str, float] | None:
        """How similar a text is to each domain; None if all experts have the same domains."""
        return await self._near.of(text) if self.roster.domains_differ() else None

    async def _count(self, expert: Expert, text: str) -> int | None:
        local = self._watch.local
        if expert.outside:  # it would get texts that it is not asked about
            return None
        if expert.source == "local" and local is not None and local.sleeping:
            return None  # counting would load the model, even after a turn that needed none
        return await count_tokens(self._client(), expert, text, self._keys.get(expert.name))
