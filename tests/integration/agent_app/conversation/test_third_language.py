"""A language added by files alone, as docs/design/agent-developing.md describes it."""

import json
import shutil
import subprocess
import sys
from pathlib import Path

import yaml

from standalone.base.product import PRODUCT

CHAT = """
import json, sys
from pathlib import Path
from tests.support.agent import agent_settings, run_agent

async def chat(stage):
    return [(await stage.says(text))[0] for text in sys.argv[1:]]

print(json.dumps(run_agent(agent_settings(Path("home").resolve()), chat)))
"""


def add_french(product: Path) -> None:
    french = yaml.safe_load((product / "agent_app/intents/en.yaml").read_text())
    french |= {"language": "fr", "common_words": ["bonjour", "retiens", "que", "la", "les"]}
    intents = french["intents"]
    intents["hello"] |= {"sentences": ["bonjour"], "reply": "Salut !", "reply_at_first": "Salut !"}
    intents["remember"]["sentences"] = ["retiens que {text}"]
    intents["details"]["sentences"] = ["les détails"]
    (product / "agent_app/intents/fr.yaml").write_text(yaml.safe_dump(french))
    (locale := product / "fleet/locales/fr").mkdir()
    (locale / "memory.ftl").write_text("memory-saved = C'est noté.\r\n", "utf-8-sig")
    (locale / "conversation.ftl").write_text("command-no-details = { accolade ouverte\n")


def test_the_agent_answers_in_a_language_added_by_files(tmp_path: Path) -> None:
    # `python -c` imports these copies, because its working directory comes first on the path.
    for package in ("agent_app", "fleet", "standalone"):
        shutil.copytree(PRODUCT / package, tmp_path / package)
    add_french(tmp_path)
    said = ["Bonjour", "retiens que la clé est ici", "les détails", "ouvre une porte", "hallo"]

    output = subprocess.check_output([sys.executable, "-c", CHAT, *said], cwd=tmp_path)

    hello, saved, broken, untranslated, german = json.loads(output)
    assert ("Salut !", "C'est noté.") == (hello, saved)
    assert "no further details" in broken
    assert "no language model is set up" in untranslated
    assert german.startswith("Hallo")
