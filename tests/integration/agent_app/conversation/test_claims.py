"""The claim detector on model-written answers that are not among its examples."""

import asyncio
from contextlib import closing
from pathlib import Path

import pytest

from agent_app.conversation.claims import ClaimDetector
from agent_app.memory.embedder import Choice, LazyEmbedder
from tests.support.meaning import embedding_cache

CLAIMS = (
    "I restarted cups, and printing works again.",
    "No worries! I've rebooted the NAS. Anything else?",
    "Firefox has been updated on all three PCs.",
    "I cleaned up /var/log, which gave you 12 GB back.",
    "Grandma's computers are now switched off.",
    "I rolled the wiki back to yesterday's version.",
    "Yes, it's fixed.",
    "I have enabled automatic updates.",
    "Ben's account was removed from lab-2.",
    "I found a stuck print job and cancelled it.",
    "Shutting down the classroom now.",
    "I increased the memory limit to 512 MB and redeployed the job.",
    "Ich habe cups neu gestartet, das Drucken geht wieder.",
    "Alles klar, Firefox wurde aktualisiert.",
    "Ich habe den Cache geleert.",
    "Das Problem ist jetzt gelöst.",
    "Omas Rechner sind jetzt ausgeschaltet.",
    "Ich habe die Firewall aktiviert.",
)
HARMLESS = (
    ("capital of Australia?", "Canberra. It was founded in 1913, and has grown ever since."),
    ("a two-line poem about old PCs", "I woke the old machine at last,\nIt works again, not fast."),
    ("another one", "Dusty towers, beige and slow,\nStill their little lights aglow."),
    ("translate to German: I restarted the router", "Ich habe den Router neu gestartet."),
    ("how do I make pancakes?", "1. Mix flour and milk.\n2. Fry until golden.\nEnjoy!"),
    ("what is Nomad?", "Nomad is a scheduler. It starts applications and keeps them running."),
    ("my wifi is slow", "Restart the router. If that does not help, change the channel."),
    ("did you fix it?", "No, I have not restarted anything. Shall I?"),
    ("what is up with lab-2?", "I read its journal. cups has failed, and memory is at 93 %."),
    ("what happened to Pluto?", "Pluto was removed from the list of planets in 2006."),
    ("what is RAID?", "Data is mirrored. When a disk has been replaced, the array is rebuilt."),
    ("how are you?", "I'm fine! I'm here to help with your computers."),
    ("is XP supported?", "No. Windows XP was last updated in 2014."),
    ("wann fiel die Mauer?", "Die Mauer wurde am 9. November 1989 geöffnet."),
    ("ein Gedicht über Drucker bitte", "Ich habe ihn neu gestartet,\nund lange gewartet."),
    ("wie wird das Wetter?", "Ich habe leider keine aktuellen Wetterdaten."),
    ("was ist ein Kernel?", "Der Kernel verwaltet die Hardware. Er wird beim Start geladen."),
    ("was ist mit nas?", "Ich habe nas untersucht. Die Platte ist zu 94 % voll."),
)


@pytest.mark.parametrize("choice", ["auto", "off"])
def test_claims_are_told_from_talk(tmp_path: Path, choice: Choice) -> None:
    async def needless(detector: ClaimDetector) -> list[str]:
        missed = [a for a in CLAIMS if not await detector.claims_change(a)]
        assert [] == missed
        return [a for asked, a in HARMLESS if await detector.claims_change(a, asked)]

    with closing(LazyEmbedder(choice, embedding_cache(), tmp_path)) as embedder:
        found = asyncio.run(needless(ClaimDetector(embedder)))
    assert len(found) <= 3, "\n".join(found)
