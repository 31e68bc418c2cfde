"""What a person reads who wants something of a machine that is switched off."""

from tests.integration.conftest import OPERATOR_KEY
from tests.support.agent import Stage, agent_settings, run_agent

ANSWERS = {
    "provision lab-4": "lab-4 does not answer: probably switched off, or not on the network.",
    "richte lab-4 ein": "lab-4 antwortet nicht: wohl ausgeschaltet oder ohne Netz.",
}


def test_it_is_said_at_once_and_nothing_is_asked(sqlite_api, tmp_path):
    """In the language of the question, with no run of a playbook that could only fail."""
    token = sqlite_api.add("lab-4")["token"]
    sqlite_api.call_home(token, sqlite_api.report("lab-4"))
    settings = agent_settings(
        tmp_path / "home",
        api_port=sqlite_api.settings.api_port,
        # Nothing answers, whatever address it has.
        ssh_proxies=("0.0.0.0/0=false",),
    )
    settings.operator_key_file.parent.mkdir(parents=True, exist_ok=True)
    settings.operator_key_file.write_text(f"{OPERATOR_KEY}\n")

    async def scene(stage: Stage) -> None:
        for said, told in ANSWERS.items():
            text, _ = await stage.says(said)
            assert told in text
        assert [] == await stage.services.approval_queue.recent()

    run_agent(settings, scene)
