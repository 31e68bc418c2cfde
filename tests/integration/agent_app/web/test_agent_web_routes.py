"""The agent's API over real HTTP: chat, approvals, memory, state, files, debug."""

import io
import json
import subprocess
import sys
import threading
import time
import zipfile
from collections.abc import Iterator
from pathlib import Path
from typing import Any
from urllib.parse import quote

import httpx
import pytest

from agent_app.records import ApprovalState
from agent_app.sandbox.workspaces import FILE_LIMIT
from fleet.base.messages import translate
from tests.support.agent_web import DIFF, WebStage, web_stage

PROGRAM = Path(sys.executable).with_name("schemathesis")
CONFIG = """\
[checks]
positive_data_acceptance.enabled = false
negative_data_rejection.expected-statuses = [400, 401, 403, 404, 405, 409, 413, 422, 503]
# 503 names a service that is not running here: Prefect, Nomad or Muster's API.
not_a_server_error.expected-statuses = ["2xx", "3xx", "4xx", "503"]
"""


@pytest.fixture(scope="module")
def stage(tmp_path_factory: pytest.TempPathFactory) -> Iterator[WebStage]:
    with web_stage(tmp_path_factory.mktemp("agent")) as running:
        yield running


@pytest.fixture
def client(stage: WebStage) -> Iterator[httpx.Client]:
    with stage.client() as opened:
        yield opened


def events(answer: httpx.Response) -> list[dict[str, Any]]:
    return [json.loads(line[6:]) for line in answer.iter_lines() if line.startswith("data: ")]


def say(client: httpx.Client, text: str, conversation: str = "main") -> dict[str, Any]:
    answer = client.post(
        "/api/chat",
        json={"text": text, "conversation": conversation},
        headers={"Accept": "application/json"},
    )
    return answer.raise_for_status().json()


def asked(stage: WebStage, client: httpx.Client, text: str) -> dict[str, Any]:
    """The approval that a turn asked for, once its preview is there."""
    (approval,) = say(client, text)["approvals"]
    path = f"/api/approvals/{approval['id']}"
    return until(lambda: found if (found := client.get(path).json())["prepared"] else None)


def until(found: Any, seconds: float = 60.0) -> Any:
    """What `found` gives once it gives something."""
    ends = time.monotonic() + seconds
    while (value := found()) is None:
        assert time.monotonic() < ends, "nothing came in time"
        time.sleep(0.02)
    return value


def test_an_answer_streams_as_server_sent_events(client: httpx.Client) -> None:
    """The turn's signals come in order, pieces first, until turn-end."""
    with client.stream("POST", "/api/chat", json={"text": "hello"}) as answer:
        assert answer.headers["content-type"].startswith("text/event-stream")
        found = events(answer)
    kinds = [each["kind"] for each in found]
    assert ["message", "turn-start", "delta", "delta", "delta", "message", "turn-end"] == kinds
    assert "You said: hello." == "".join(e["data"]["text"] for e in found if e["kind"] == "delta")
    assert sorted(each["seq"] for each in found) == [each["seq"] for each in found]


def test_an_answer_comes_as_json_on_request(client: httpx.Client) -> None:
    """With `Accept: application/json` one document comes when the turn is over."""
    result = say(client, "hello", "json")
    assert (True, "You said: hello.", []) == (result["ok"], result["text"], result["approvals"])


def test_a_stream_holds_its_own_turn_alone(stage: WebStage) -> None:
    """Of many turns at once each stream carries its own answer."""
    answers: dict[int, list[dict[str, Any]]] = {}

    def ask(number: int) -> None:
        with (
            stage.client() as client,
            client.stream(
                "POST", "/api/chat", json={"text": f"n{number}", "conversation": f"c{number % 4}"}
            ) as answer,
        ):
            answers[number] = events(answer)

    threads = [threading.Thread(target=ask, args=(number,)) for number in range(12)]
    for thread in threads:
        thread.start()
    for thread in threads:
        thread.join(60)
    for number, found in answers.items():
        text = "".join(each["data"]["text"] for each in found if each["kind"] == "delta")
        assert f"You said: n{number}." == text
    assert 12 == len(answers)


def test_a_slow_reader_loses_pieces_never_the_answer(stage: WebStage) -> None:
    """After 5,000 pieces that nobody read, the whole answer and the end still come."""
    with (
        stage.client() as client,
        client.stream("POST", "/api/chat", json={"text": "flood 5000"}) as answer,
    ):
        lines = answer.iter_lines()
        next(lines)
        until(lambda: True if stage.hub._ring[-1].kind == "turn-end" else None)
        found = [json.loads(line[6:]) for line in lines if line.startswith("data: ")]
    whole = next(e for e in found if e["kind"] == "message" and e["data"]["role"] == "assistant")
    assert 5000 * 200 == len(whole["data"]["text"])
    assert "turn-end" == found[-1]["kind"]


def test_a_conversation_can_be_read_again(client: httpx.Client) -> None:
    """Messages come in pages, newest page first, each in order."""
    for number in range(3):
        say(client, f"m{number}", "pages")
    path = "/api/conversations/pages/messages"
    newest = client.get(path, params={"limit": 2}).json()
    older = client.get(path, params={"limit": 10, "before": newest[0]["id"]}).json()
    assert ["m2", "You said: m2."] == [each["text"] for each in newest]
    assert ["m0", "m1"] == [each["text"] for each in older if each["role"] == "user"]
    assert "pages" == client.get("/api/conversations").json()[0]


def test_a_turn_can_be_broken_off(stage: WebStage, client: httpx.Client) -> None:
    """An interruption ends the turn that is under way."""
    done: dict[str, Any] = {}
    asking = threading.Thread(target=lambda: done.update(say(client, "wait", "stop")))
    asking.start()
    # Its message is published before there is anything to break off.
    begun = ("turn-start", "wait")
    until(lambda: begun in [(s.kind, s.data.get("text")) for s in tuple(stage.hub._ring)] or None)
    with stage.client() as other:
        assert 204 == other.post("/api/conversations/stop/interrupt").status_code
    asking.join(60)
    assert done["ok"]


def test_an_approved_call_runs_and_is_told(stage: WebStage, client: httpx.Client) -> None:
    """Ask, see the preview, approve: it runs once, and the conversation hears of it."""
    before = list(stage.tools.ran)
    approval = asked(stage, client, "change lab-1")
    assert approval["id"] in [each["id"] for each in client.get("/api/approvals").json()]
    assert DIFF in approval["preview"]
    path = f"/api/approvals/{approval['id']}"
    approved = client.post(f"{path}/approve", json={"digest": approval["digest"]})
    assert (200, "approved") == (approved.status_code, approved.json()["state"])
    done = until(lambda: found if (found := client.get(path).json())["state"] == "done" else None)
    assert approval["requester"] == done["decided_by"]
    assert ["changed lab-1"] == stage.tools.ran[len(before) :]
    again = client.post(f"{path}/approve")
    assert (409, "/problems/already-decided") == (again.status_code, again.json()["type"])
    told = until(lambda: next((m for m in notices(client) if "lab-1 is changed" in m), None))
    assert told.startswith("Run “change” for lab-1: ")


def notices(client: httpx.Client) -> list[str]:
    said = client.get("/api/conversations/main/messages").json()
    return [each["text"] for each in said if each["role"] == "notice"]


def test_a_destructive_call_wants_the_name(stage: WebStage, client: httpx.Client) -> None:
    """Without the machine's name, or with another, nothing is destroyed."""
    approval = asked(stage, client, "wipe lab-2")
    path = f"/api/approvals/{approval['id']}/approve"
    assert "lab-2" == approval["challenge"]
    for body in (None, {}, {"typed": "lab-1"}, {"typed": "LAB-2"}):
        assert 403 == client.post(path, json=body).status_code
    assert "wiped lab-2" not in stage.tools.ran
    assert 200 == client.post(path, json={"typed": "lab-2"}).status_code
    until(lambda: True if "wiped lab-2" in stage.tools.ran else None)


def test_a_decision_binds_to_what_was_shown(stage: WebStage, client: httpx.Client) -> None:
    """With the digest of something else an approval is refused, and stays open."""
    approval = asked(stage, client, "change lab-3")
    path = f"/api/approvals/{approval['id']}"
    assert 422 == client.post(f"{path}/approve", json={"digest": "0" * 64}).status_code
    assert "open" == client.get(path).json()["state"]
    assert "denied" == client.post(f"{path}/deny").json()["state"]
    assert 409 == client.post(f"{path}/approve").status_code
    assert "changed lab-3" not in stage.tools.ran


def test_one_of_many_decisions_counts(stage: WebStage) -> None:
    """Sixteen people approve at once: one goes through, and the call runs once."""
    with stage.client() as client:
        approval = asked(stage, client, "change lab-4")
    statuses: list[int] = []

    def approve() -> None:
        with stage.client() as client:
            path = f"/api/approvals/{approval['id']}/approve"
            statuses.append(client.post(path).status_code)

    threads = [threading.Thread(target=approve) for _ in range(16)]
    for thread in threads:
        thread.start()
    for thread in threads:
        thread.join(60)
    assert [200] + [409] * 15 == sorted(statuses)
    until(lambda: True if "changed lab-4" in stage.tools.ran else None)
    assert 1 == stage.tools.ran.count("changed lab-4")


@pytest.mark.parametrize("state", [*ApprovalState, "all"])
def test_approvals_are_listed_by_state(client: httpx.Client, state: str) -> None:
    """Each state has its list, and a long one has pages."""
    found = client.get("/api/approvals", params={"state": state}).json()
    assert state == "all" or {state} >= {each["state"] for each in found}
    pages: list[dict[str, Any]] = []
    path: str | None = f"/api/approvals?state={state}&limit=1"
    while path:
        answer = client.get(path)
        pages += answer.json()
        path = answer.links.get("next", {}).get("url")
    assert found == (pages if state in {"all", "open"} else pages[::-1])


def test_memories_are_kept_edited_and_forgotten(client: httpx.Client) -> None:
    """Add, find, edit (the old text is history), forget: then nothing is left."""
    new = {"text": "node-7 has a loud fan", "machine": "node-7"}
    added = client.post("/api/memory", json=new)
    assert 201 == added.status_code
    first = added.json()["id"]
    assert [first] == [each["id"] for each in client.get("/api/memory", params={"q": "fan"}).json()]
    recalled = client.get("/api/memory/recall", params={"q": "loud fan", "machine": "node-7"})
    assert first == recalled.json()[0]["id"]
    edited = client.patch(f"/api/memory/{first}", json={"text": "node-7 has a quiet fan"}).json()
    assert edited["id"] != first
    assert 2 == len(client.get("/api/memory", params={"history": True}).json())
    assert {"forgotten": 2} == client.delete(f"/api/memory/{edited['id']}").json()
    assert [] == client.get("/api/memory", params={"history": True}).json()
    assert 404 == client.delete(f"/api/memory/{edited['id']}").status_code
    assert 404 == client.patch("/api/memory/999", json={"text": "x"}).status_code


def test_state_is_saved_loaded_and_carried_away(tmp_path: Path) -> None:
    """Save, change, load: it is as it was; an export can be imported elsewhere."""
    with web_stage(tmp_path / "a") as stage, stage.client() as client:
        say(client, "before")
        assert 200 == client.post("/api/state/save", json={"name": "good"}).status_code
        say(client, "after")
        loaded = client.post("/api/state/load", json={"name": "good"}).json()
        said = client.get("/api/conversations/main/messages").json()
        assert ["before", "You said: before."] == [each["text"] for each in said]
        names = {each["name"] for each in client.get("/api/state").json()}
        assert {"good", loaded["before"]["name"]} == names
        archive = client.get("/api/state/good/export")
        assert "attachment" in archive.headers["content-disposition"]
        assert zipfile.is_zipfile(io.BytesIO(archive.content))
        assert 204 == client.delete("/api/state/good").status_code
        assert 404 == client.post("/api/state/load", json={"name": "good"}).status_code
    with web_stage(tmp_path / "b") as other, other.client() as client:
        taken = client.post("/api/state/import", params={"name": "moved"}, content=archive.content)
        assert (201, "moved") == (taken.status_code, taken.json()["name"])
        client.post("/api/state/load", json={"name": "moved"}).raise_for_status()
        assert 2 == len(client.get("/api/conversations/main/messages").json())
        assert [] == list(other.settings.agent_dir.rglob(".import-*"))


def test_no_state_is_loaded_over_an_open_approval(tmp_path: Path) -> None:
    """An open question would lose its conversation."""
    with web_stage(tmp_path) as stage, stage.client() as client:
        client.post("/api/state/save", json={"name": "good"}).raise_for_status()
        asked(stage, client, "change lab-1")
        answer = client.post("/api/state/load", json={"name": "good"})
        assert (409, "/problems/approvals-open") == (answer.status_code, answer.json()["type"])


@pytest.mark.parametrize("name", ["../x", "", ".x", "a/b", "x" * 65, "\x00"])
def test_names_that_are_none_are_refused(client: httpx.Client, name: str) -> None:
    """No name leads out of the folder of snapshots."""
    assert 422 == client.post("/api/state/save", json={"name": name}).status_code


@pytest.mark.parametrize("content", [b"", b"no archive", b"PK\x03\x04" + b"\x00" * 100])
def test_what_is_no_archive_is_not_taken_in(
    stage: WebStage, client: httpx.Client, content: bytes
) -> None:
    """A damaged or foreign file is refused, and nothing of it is left."""
    answer = client.post("/api/state/import", params={"name": "bad"}, content=content)
    assert 422 == answer.status_code
    assert [] == list(stage.settings.agent_dir.rglob(".import-*"))


def test_what_a_crash_leaves_of_an_import_goes_at_the_next_start(tmp_path: Path) -> None:
    """Half an archive, which may be large, is kept where leftovers are looked for."""
    with web_stage(tmp_path) as stage, stage.client() as client:
        folder, half = stage.settings.agent_dir, tmp_path / "half"

        def archive() -> Iterator[bytes]:
            yield b"PK"
            ends = time.monotonic() + 60
            while not (found := list(folder.rglob(".import-*"))):
                assert time.monotonic() < ends, "no file of the import came"
                time.sleep(0.01)
            half.write_text(str(found[0]))

        assert 422 == client.post("/api/state/import", content=archive()).status_code
    left = Path(half.read_text())
    left.write_bytes(b"PK")  # as kill -9 would have left it
    with web_stage(tmp_path):
        assert not left.exists()


def test_files_come_in_and_go_out_by_name(client: httpx.Client) -> None:
    """An upload is in its conversation alone, and comes back as it was, never as a page."""
    page = b"<script>alert(1)</script>"
    sent = client.post(
        "/api/upload", data={"conversation": "f"}, files={"file": ("a b.html", page)}
    )
    assert (201, "a b.html") == (sent.status_code, sent.json()["name"])
    assert ["a b.html"] == client.get("/api/conversations/f/files").json()
    assert [] == client.get("/api/conversations/g/files").json()
    back = client.get("/api/conversations/f/files/a b.html")
    assert page == back.content
    assert "application/octet-stream" == back.headers["content-type"]
    assert back.headers["content-disposition"].startswith("attachment")
    assert 404 == client.get("/api/conversations/f/files/none").status_code


@pytest.mark.parametrize("name", ["../up", ".hidden", "a/b", "x" * 201, "a\u202eb"])
def test_files_with_names_that_are_none_are_refused(client: httpx.Client, name: str) -> None:
    """No upload leaves its folder."""
    sent = client.post("/api/upload", files={"file": (name, b"x")})
    assert 422 == sent.status_code


def test_a_file_keeps_an_ordinary_name(client: httpx.Client) -> None:
    name = 'Anna\'s "Gas & Water" #12, März.pdf'
    sent = client.post("/api/upload", data={"conversation": "n"}, files={"file": (name, b"x")})
    assert name == sent.json()["name"]
    assert b"x" == client.get(f"/api/conversations/n/files/{quote(name)}").content


@pytest.mark.parametrize("size", [FILE_LIMIT + 1, FILE_LIMIT + (2 << 20)])
def test_a_large_file_is_refused_in_plain_words(client: httpx.Client, size: int) -> None:
    problem = client.post("/api/upload", files={"file": ("film.mp4", bytes(size))}).json()
    assert (413, "/problems/file-too-large") == (problem["status"], problem["type"])
    on_the_page = translate("page-error_file-too-large", "en")
    assert on_the_page == f"{problem['detail']} {problem['remedy']}"


def test_debug_mode_is_switched_at_run_time(client: httpx.Client) -> None:
    """Off by default; on, it keeps who switched it; the status says so."""
    assert not client.get("/api/debug").json()["enabled"]
    assert {"enabled": True} == client.put("/api/debug", json={"enabled": True}).json()
    assert client.get("/api/status").json()["debug"]
    assert {"enabled": False} == client.put("/api/debug", json={"enabled": False}).json()
    records = until(lambda: client.get("/api/debug").json()["records"] or None)
    assert "switch" == records[0]["kind"]


def test_the_status_is_true(stage: WebStage, client: httpx.Client) -> None:
    """It names the tools, and what does not work."""
    status = client.get("/api/status").json()
    assert sorted(stage.gate.tools) == status["tools"]
    assert {"api": False, "prefect": False} == status["neighbours"]
    assert any("No language model" in reason for reason in status["degraded"])
    assert status["uptime"] > 0


MULTIPART = {"Content-Type": "multipart/form-data; boundary=x"}
HOSTILE: list[tuple[str, str, dict[str, Any]]] = [
    ("POST", "/api/chat", {"content": b"\xff\xfe"}),
    ("POST", "/api/chat", {"content": b"[" * 50_000}),
    ("POST", "/api/chat", {"json": {"text": 7}}),
    ("POST", "/api/chat", {"json": {"text": ""}}),
    ("POST", "/api/chat", {"json": {"text": " "}}),
    ("POST", "/api/chat", {"content": b'{"text": "\\ud800"}'}),
    ("POST", "/api/chat", {"json": {"text": "a\x00b"}}),
    ("POST", "/api/chat", {"json": {"text": "x", "conversation": "../../etc"}}),
    ("POST", "/api/chat", {"json": {"text": "x", "origin": "voice"}}),
    ("POST", "/api/chat", {"content": b"text=x", "headers": {"Content-Type": "text/plain"}}),
    ("GET", "/api/approvals?state=%00", {}),
    ("GET", "/api/approvals?limit=99999999999999999999", {}),
    ("POST", "/api/approvals/..%2f..%2fx/approve", {}),
    ("POST", "/api/approvals/none/approve", {"json": {"by": "root"}}),
    ("GET", "/api/conversations/%00/messages", {}),
    ("GET", "/api/conversations/..%2f/files/..%2f..%2fagent.db", {}),
    ("GET", "/api/conversations/main/files/..%2f..%2f..%2fkeys%2fagent_chat_key", {}),
    ("GET", "/api/memory?q=%22*%20OR%20NEAR(", {}),
    ("GET", "/api/memory?q=%00&kind=fact", {}),
    ("GET", "/api/memory/recall?q=%ff", {}),
    ("PATCH", "/api/memory/99999999999999999999999", {"json": {"text": "x"}}),
    ("POST", "/api/memory", {"json": {"text": "x", "machine": "'; DROP TABLE memories; --"}}),
    ("GET", "/api/state/..%2f..%2fx/export", {}),
    ("POST", "/api/state/import?name=../x", {"content": b"x"}),
    ("POST", "/api/upload", {"content": b"--x\r\n", "headers": MULTIPART}),
    ("POST", "/api/upload", {"content": b"", "headers": {"Content-Type": "multipart/form-data"}}),
    ("PUT", "/api/debug", {"json": {"enabled": "perhaps"}}),
    ("POST", "/mcp", {"content": b"{"}),
    ("POST", "/mcp", {"json": {"jsonrpc": "2.0", "id": 1, "method": "nope"}}),
    ("GET", "/mcp", {}),
    ("DELETE", "/mcp", {}),
    ("POST", "/v1/chat/completions", {"json": []}),
    ("GET", "/ws", {}),
    ("POST", "/", {}),
]


@pytest.mark.parametrize(("method", "path", "parts"), HOSTILE)
def test_hostile_requests_are_refused_with_words(
    client: httpx.Client, method: str, path: str, parts: dict[str, Any]
) -> None:
    """No request ends in a 5xx; a refusal says what and never how it is made inside."""
    parts = {"headers": {"Accept": "application/json"}} | parts
    answer = client.request(method, path, **parts)
    assert answer.status_code < 500
    for inside in ("Traceback", "sqlite", ".py", "/agent_app"):
        assert inside not in answer.text


def test_the_api_keeps_to_its_document(stage: WebStage, tmp_path: Path) -> None:
    """Schemathesis, over all documented operations, finds no 5xx and no undocumented shape."""
    config = tmp_path / "schemathesis.toml"
    config.write_text(CONFIG, encoding="utf-8")
    done = subprocess.run(
        [
            str(PROGRAM),
            "--config-file",
            str(config),
            "run",
            f"{stage.url}/openapi.json",
            "--header",
            f"Authorization: Bearer {stage.key}",
            "--max-examples",
            "4",
            "--header",
            "Accept: application/json",
            "--seed",
            "1",
            "--no-color",
            "--continue-on-failure",
            "--phases",
            "examples,coverage,fuzzing",
            "--checks",
            "not_a_server_error,response_schema_conformance,content_type_conformance",
            # Errors below /v1 are OpenAI's, which the document does not tell of.
            # The others answer 503 here, because Prefect and Muster's API are not running.
            "--exclude-path-regex",
            "^/v1/|^/api/(fleet|machines|cluster|runs|schedules|models/plan|notifications"
            "|models/offer|conditions|audit)",
        ],
        cwd=tmp_path,
        text=True,
        capture_output=True,
        timeout=280,
        check=False,
    )
    assert "" == ("" if done.returncode == 0 else done.stdout[-6000:] + done.stderr[-2000:])


@pytest.mark.parametrize(
    ("method", "path", "key", "status", "code"),
    [
        ("GET", "/v1/models", "wrong", 401, "key-needed"),
        ("POST", "/v1/moderations", "", 404, "not-found"),
        ("DELETE", "/v1/models", "", 405, "method-not-allowed"),
    ],
)
def test_openais_clients_can_read_every_error(
    stage: WebStage, method: str, path: str, key: str, status: int, code: str
) -> None:
    """Below /v1 keys, paths and methods are refused in OpenAI's form as well."""
    with stage.client(key=key) as client:
        answer = client.request(method, path)
    assert (status, code) == (answer.status_code, answer.json()["error"]["code"])
    assert answer.json()["error"]["message"]


def test_an_address_is_understood_as_it_is_typed(client: httpx.Client) -> None:
    """People leave out /v1, or write it twice; a wrong path is answered with the right one."""
    known = client.get("/v1/models").json()
    for path in ("/models", "/v1/models/", "/v1/v1/models"):
        assert known == client.get(path).json()
    assert (
        200 == client.post("/mcp/", json={"jsonrpc": "2.0", "id": 1, "method": "ping"}).status_code
    )
    body = {"model": "muster", "messages": [{"role": "user", "content": "hello"}]}
    assert client.post("/chat/completions", json=body).json()["choices"]
    assert "/v1/chat/completions" in client.post("/v1/responses", json=body).text


@pytest.mark.parametrize("stream", [False, True])
def test_an_openai_client_sees_what_it_is_asked_to_approve(
    client: httpx.Client, stream: bool
) -> None:
    """It has no card that would show the preview, which comes after the answer."""
    said = [{"role": "user", "content": f"change lab-{int(stream)}"}]
    answer = client.post(
        "/v1/chat/completions", json={"model": "muster", "messages": said, "stream": stream}
    )
    assert "needs your approval" in answer.text
    assert "+muster_motd: new" in answer.text
    assert answer.text.index("needs your approval") < answer.text.index("+muster_motd: new")
    assert 'Do you approve, yes or no?"' in answer.text


def test_no_error_quotes_a_secret(stage: WebStage, client: httpx.Client) -> None:
    """Not even where the secret came with the request: errors are kept and passed on."""
    secret = "canary-of-the-secrets-file"
    stage.settings.secrets_file.write_text(f"site: {secret}\n")
    stage.gate.redact.refresh()
    answer = client.get(f"/api/approvals/{secret}")
    assert 404 == answer.status_code
    assert "[redacted]" in answer.json()["detail"]
    assert secret not in answer.text


def test_long_lists_have_pages(client: httpx.Client) -> None:
    """Conversations, the messages of one, and memories: each page leads to the next."""
    for number in range(5):
        body = {"text": "hello", "conversation": f"talk-{number}"}
        client.post("/api/chat", json=body, headers={"Accept": "application/json"})
        client.post("/api/memory", json={"text": f"the lamp {number} is red"})
    for path in ("/api/conversations", "/api/conversations/talk-1/messages", "/api/memory"):
        whole = client.get(path).json()
        found: list[object] = []
        page: str | None = f"{path}?limit=1"
        while page:
            answer = client.get(page)
            found += answer.json()
            page = answer.links.get("next", {}).get("url")
        assert 2 <= len(whole)
        assert whole == (found[::-1] if path.endswith("messages") else found)
