"""Turns a complaint such as "why is lab-1 so slow" into the arguments of `troubleshoot`. Pure."""

import re
from collections.abc import Collection

from agent_app.intents.lexicon import lexicons, tokenize
from fleet.machines.operations.units import SERVICE

SYMPTOMS = ("heat", "unit", "updates", "disk", "slow", "down", "failing")
"""Symptoms in matching order, most specific first."""


def parse_complaint(text: str, names: Collection[str]) -> dict[str, str]:
    """Extract `troubleshoot` arguments from a sentence already classified as a complaint."""
    readings = [tokenize(text[:300], lexicon, names) for lexicon in lexicons("complaint")]
    tokens = min(readings, key=lambda reading: sum(token.tag == "word" for token in reading))
    named = {token.value for token in tokens if token.tag == "symptom"}
    arguments = {"symptom": min(named, key=SYMPTOMS.index)} if named else {}
    machines = [token for token in tokens if token.tag == "name"]
    words = [token for token in tokens if token.tag == "word" and re.match(SERVICE, token.text)]
    job = next((token for token in tokens if token.tag == "job"), None)
    if job and words:
        return arguments | {"target": min(words, key=lambda word: abs(word.at - job.at)).text}
    if not machines:
        return arguments | ({"target": " ".join(word.text for word in words)} if words else {})
    arguments["target"] = ",".join(token.value for token in machines)
    if len(words) == 1 and any(t.tag == "on" and t.at == machines[0].at - 1 for t in tokens):
        arguments["service"] = words[0].text
    return arguments
