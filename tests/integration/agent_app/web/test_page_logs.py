"""Who reads a log and its passwords, against a real Nomad."""

import re
from collections.abc import Iterator
from datetime import UTC, datetime

import httpx
import pytest
from playwright.sync_api import Page, expect

from fleet.cluster.jobs import names as job_names
from fleet.home import todo
from fleet.home.local_keys import read_key
from tests.support.browser import take_screenshot
from tests.support.command_line import run_muster
from tests.support.live_socket import open_socket, request, watch
from tests.support.mission_control import press, row, serious_violations, visit
from tests.support.page_site import Site
from tests.support.waiting import wait_for

pytestmark = pytest.mark.timeout(900)

FIRST_RUN = (
    "echo User admin initialized with randomly generated password: PLANTEDfb1Hzz2; "
    "echo A temporary password is provided for this session: PLANTEDqb2Pugv; "
    "echo Basic authentication enabled; exec sleep 3600"
)
LOG = "/api/cluster/logs?job=firstrun"


def client(site: Site, key: str = "") -> httpx.Client:
    headers = {"Authorization": f"Bearer {key or read_key(site.settings.chat_key_file)}"}
    headers["Accept"] = "application/json, text/event-stream"
    url = site.settings.agent_url
    return httpx.Client(base_url=url, headers=headers, trust_env=False, timeout=120)


def reveals(site: Site) -> list[str]:
    with client(site) as owner:
        entries = owner.get("/api/audit").json()
    return [each["entrance"] for each in entries if each["action"] == "reveal_log"]


@pytest.fixture(scope="module")
def run(site: Site) -> Iterator[str]:
    """The job firstrun, and a failed run that quotes its log."""
    site.nomad.run_job("firstrun", FIRST_RUN)
    job_names.remember(site.settings.home, "firstrun")
    with client(site) as owner:
        wait_for("the log", lambda: "authentication" in owner.get(LOG).text)
    cause = "web has crashed. Output: Basic authentication enabled."
    run = site.add_run("deploy-expert", "FAILED", cause, name="firstrun")
    yield run
    over = todo.Resolution(lambda each: each.flow_run_id == run, datetime.now(UTC), "over")
    todo.update(site.settings.todo_file, resolves=over)
    site.prefect.api("DELETE", f"/flow_runs/{run}")
    httpx.delete(f"{site.nomad.url}/v1/job/firstrun?purge=true", trust_env=False)


@pytest.mark.usefixtures("run")
def test_an_operator_reveals_a_first_password_and_is_audited(page: Page, site: Site) -> None:
    visit(page, "cluster/firstrun")
    log = page.locator("#log")
    expect(log).to_contain_text("Basic authentication enabled")
    expect(log).not_to_contain_text("PLANTED")
    press(page, "Reveal passwords")
    expect(log).to_contain_text("generated password: PLANTEDfb1Hzz2")
    assert [] == serious_violations(page)
    take_screenshot(page, "views/log-revealed")
    press(page, "Hide passwords")
    expect(log).not_to_contain_text("PLANTED")

    variables = {"MUSTER_HOME": str(site.settings.home), "MUSTER_NOMAD_URL": site.nomad.url}
    assert "PLANTEDfb1Hzz2" in run_muster("job", "logs", "firstrun", "--reveal", **variables).stdout
    assert ["cli", "page"] == sorted(reveals(site))


def everything_read_with(key: str, site: Site, run: str) -> dict[str, str]:
    """The answers of each route, watched path, tool and sentence that can quote the log."""
    paths = ["/api/runs", f"/api/runs/{run}", "/api/todo", "/api/conditions"]
    tools = {"cluster_logs": {"job": "firstrun"}, "explain_run": {"run": run}, "todo": {}}
    with open_socket(site.settings.agent_url, key) as socket:
        read = {f"watch {path}": str(data) for path, data in watch(socket, *paths).items()}
    with client(site, key) as http:
        read |= {path: http.get(path).text for path in (*paths, LOG)}
        for name, arguments in tools.items():
            read[name] = http.post(f"/api/tools/{name}", json={"arguments": arguments}).text
            call = {"method": "tools/call", "params": {"name": name, "arguments": arguments}}
            read[f"mcp {name}"] = http.post("/mcp", json={"jsonrpc": "2.0", "id": 1} | call).text
        for text in "show the log of firstrun", "what needs me":
            read[text] = http.post("/api/chat", json={"text": text}).text
        assert 403 == http.post("/api/cluster/logs/reveal?job=firstrun").status_code
    return read


def test_a_viewer_reads_logs_only_if_its_key_was_made_so(page: Page, site: Site, run: str) -> None:
    keys = {}
    visit(page, "settings/keys")
    for name, right in ("reader", "Reads logs"), ("blind", "Does not read logs"):
        press(page, "New key")
        page.get_by_role("textbox", name="Name", exact=True).fill(name)
        page.get_by_label("Role").select_option("viewer")
        if name == "reader":
            page.get_by_label("access to logs").select_option("yes")
            take_screenshot(page, "views/new-key")
        press(page, "Continue")
        keys[name] = page.inner_text("dialog code")
        expect(page.locator("dialog")).to_contain_text(right)
        press(page, "Close")
        expect(row(page, name)).to_contain_text(right)

    readers = everything_read_with(keys["reader"], site, run)
    assert [] == [way for way, text in readers.items() if "Basic authentication" not in text]
    assert [] == [way for way, text in readers.items() if "PLANTED" in text]
    blind = everything_read_with(keys["blind"], site, run)
    assert [] == [way for way, text in blind.items() if "Basic authentication" in text]
    del blind["what needs me"]  # it names only the first few of the shared site's problems
    assert '"isError":false' in blind.pop("mcp todo")  # likewise
    assert [] == [way for way, text in blind.items() if not re.search("crashed|may not", text)]
    with open_socket(site.settings.agent_url, keys["blind"]) as socket:
        assert 403 == request(socket, type="watch", paths=[LOG])["problem"]["status"]
