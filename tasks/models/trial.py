"""Time a llama.cpp server, and ask its model for a few calls in the way that the agent will.

All requests share one short prefix, because an old CPU reads about a dozen tokens a second.
"""

import json
from typing import Any, Literal, NamedTuple

import httpx

from fleet.base.frozen import Frozen
from fleet.models.sizes import ANSWERS_FROM, DECIDES_FROM, billions_in, is_planner
from fleet.models.trials import CALL_TEMPERATURE, Verdict
from standalone.base import progress
from standalone.base.remote_text import sanitize

Lane = Literal["grammar", "tools"]

# A Core 2 reads about one token a second.
_SECONDS = 900.0
_TIMED_TOKENS, _CALL_TOKENS, _THINKING_TOKENS = 17, 64, 512
_LONGEST_QUOTE = 60
_UNPARSED = "does not match the expected"
_CALLS = {
    "restart": "start a stopped or failed machine's services again",
    "disk_free": "how much space is left",
    "shutdown": "switch it off",
}
_MACHINES = ("attic", "cellar", "garage", "kitchen", "office", "pc-2", "pc-4", "pc-7")
_ROLE = "You are Muster, and manage the user's Linux computers."
_EXAMPLES = {"is pc-4 running out of room": "disk_free(pc-4)", "good morning": "chat()"}


class _Case(NamedTuple):
    sentence: str
    call: str
    machine: str


_CASES = (
    _Case("how full is the drive of attic?", "disk_free", "attic"),
    _Case("please turn pc-7 off", "shutdown", "pc-7"),
    _Case("the web server on cellar has crashed, start it again", "restart", "cellar"),
)


class Outcome(Frozen):
    """The fields of a `Trial` that the server's answers decide."""

    verdict: Verdict
    reading: float | None = None
    writing: float | None = None
    right: int = 0
    asked: int = 0
    reason: str = ""


class _Reply(NamedTuple):
    """The calls or the words of an answer. Nonsense ends the trial at once."""

    text: str
    is_nonsense: bool = False


def try_model(url: str, key: str, name: str, *, tools: bool, calls: bool = True) -> Outcome:
    """Time the server at this root URL and, with `calls`, judge its model. A fault is a verdict."""
    headers, found = {"Authorization": f"Bearer {key}"}, dict[str, Any]()
    with httpx.Client(base_url=url, headers=headers, timeout=_SECONDS, trust_env=False) as http:
        try:
            billions, tools = _capabilities(http, name, tools=tools)
            lane = lane_of(billions, tools=tools)
            found |= _rates(http, lane or "grammar")
            found |= _judge(http, lane, needed(billions)) if lane and calls else {}
            return Outcome.model_validate({"verdict": "timed"} | found)
        except httpx.HTTPStatusError as error:
            reason = f"its server refused a request: {_quote(_message(error.response))}"
        except httpx.TimeoutException:
            reason = f"it gave no answer in {_SECONDS / 60:.0f} minutes"
        except httpx.HTTPError as error:
            reason = f"the connection to its server was lost ({type(error).__name__})"
        except ValueError, LookupError, TypeError, AttributeError, ArithmeticError:
            reason = "its server does not answer like llama.cpp"
    return Outcome.model_validate(found | {"verdict": "broken", "reason": reason})


def lane_of(billions: float | None, *, tools: bool) -> Lane | None:
    """How the agent asks such a model to act; None if it never does. Pure."""
    if is_planner(billions, tools=tools):
        return "grammar"
    return "tools" if tools and (billions or ANSWERS_FROM) >= ANSWERS_FROM else None


def needed(billions: float | None) -> int:
    """How many calls must be right. The agent expects less of a small model. Pure."""
    return 1 if billions and billions < DECIDES_FROM else 2


def _capabilities(http: httpx.Client, name: str, *, tools: bool) -> tuple[float | None, bool]:
    """The model's size and its support for tools. As for the agent, the server's report counts."""
    count = (_ask(http, "v1/models")["data"][0].get("meta") or {}).get("n_params")
    template = _ask(http, "props").get("chat_template_caps") or {}
    billions = count / 1e9 if count else billions_in(name)
    return billions, tools and template.get("supports_tools") is not False


def _rates(http: httpx.Client, lane: Lane) -> dict[str, float]:
    """Read the prefix and write a fixed number of tokens. No chat parser sees what they are."""
    prompt = _ask(http, "apply-template", _request(lane, _CASES[0].sentence))["prompt"]
    order = {"prompt": prompt, "n_predict": _TIMED_TOKENS, "ignore_eos": True, "temperature": 0}
    order |= {"id_slot": 0, "cache_prompt": False, "response_fields": ["timings"]}
    timings = _ask(http, "completion", order)["timings"]
    return {
        "reading": round(float(timings["prompt_per_second"]), 2),
        "writing": round(float(timings["predicted_per_second"]), 2),
    }


def _judge(http: httpx.Client, lane: Lane, enough: int) -> dict[str, Any]:
    """Ask only until the verdict is certain."""
    right, asked, mistake = 0, 0, ""
    for asked, case in enumerate(_CASES, 1):
        reply = _reply(http, lane, case.sentence)
        if _is_right(reply.text, case):
            right += 1
        else:
            mistake = f'To "{case.sentence}" it answered {_quote(reply.text)}'
        if right == enough:
            return {"verdict": "passed", "right": right, "asked": asked}
        if reply.is_nonsense or right + len(_CASES) - asked < enough:
            break
    reason = f"it made {right} of {asked} tool calls correctly. {mistake}"
    return {"verdict": "failed", "right": right, "asked": asked, "reason": reason}


def _reply(http: httpx.Client, lane: Lane, sentence: str, tokens: int = _CALL_TOKENS) -> _Reply:
    order = _request(lane, sentence) | {"max_tokens": tokens, "id_slot": 0}
    order |= {"temperature": CALL_TEMPERATURE}
    try:
        (choice,) = _ask(http, "v1/chat/completions", order)["choices"]
    except httpx.HTTPStatusError as error:
        if _UNPARSED in _message(error.response):
            return _Reply("[output that is neither text nor a call]", is_nonsense=True)
        raise
    message, is_cut = choice["message"], choice["finish_reason"] == "length"
    made = [each["function"] for each in message.get("tool_calls") or ()]
    text = " ".join(f"{c['name']}({c['arguments']})" for c in made) or message["content"] or ""
    is_thinking = message.get("reasoning_content") or text.lstrip().startswith("<think>")
    if is_cut and is_thinking and not made and tokens < _THINKING_TOKENS:
        return _reply(http, lane, sentence, _THINKING_TOKENS)
    text = text.rpartition("</think>")[2]
    return _Reply(text, is_nonsense=is_cut and not any(name in text for name in _CALLS))


def _is_right(text: str, case: _Case) -> bool:
    """Whether it is this call alone. The agent also runs calls that a server left in the text."""
    named = {name for name in (*_CALLS, *_MACHINES) if name in text}
    return named == {case.call, case.machine} and any(mark in text for mark in "({<")


def _request(lane: Lane, sentence: str) -> dict[str, Any]:
    """A short form of the agent's prompt for this lane."""
    question = {"role": "user", "content": sentence}
    if lane == "tools":
        system = {"role": "system", "content": f"{_ROLE} Answer only with a tool call."}
        return {"messages": [system, question], "tools": list(map(_tool, _CALLS))}
    lines = [f"{_ROLE} Translate each message into one call."]
    lines += [f"{name}(machine): {does}" for name, does in _CALLS.items()]
    messages = [{"role": "system", "content": "\n".join([*lines, "chat(): anything else"])}]
    for said, call in _EXAMPLES.items():
        messages += [{"role": "user", "content": said}, {"role": "assistant", "content": call}]
    calls, machines = (" | ".join(map(json.dumps, each)) for each in (_CALLS, _MACHINES))
    grammar = f'root ::= "chat()" | ({calls}) "(" ({machines}) ")"'
    return {"messages": [*messages, question], "grammar": grammar}


def _tool(name: str) -> dict[str, Any]:
    schema = {"type": "object", "properties": {"machine": {"type": "string"}}}
    function = {"name": name, "description": _CALLS[name], "parameters": schema}
    return {"type": "function", "function": function}


def _ask(http: httpx.Client, path: str, body: dict[str, Any] | None = None) -> Any:
    progress.report()
    return http.request("POST" if body else "GET", path, json=body).raise_for_status().json()


def _message(response: httpx.Response) -> str:
    try:
        return str(response.json()["error"]["message"])
    except ValueError, LookupError, TypeError:
        return f"HTTP {response.status_code}"


def _quote(text: str) -> str:
    return json.dumps(sanitize(text, _LONGEST_QUOTE), ensure_ascii=False)
