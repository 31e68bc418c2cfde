"""Sentences with several machines, exceptions, times and quoted commands."""

import pytest

from agent_app.intents.results import Match
from tests.support.agent_matcher import MATCHER

CONTEXT = {
    "machines": ("lab-1", "lab-2", "lab-3", "berta"),
    "groups": ("classroom", "rack_attic", "server"),
    "first": "en",
    "about": "lab-3",
}
SENTENCES = {
    "install htop on all machines": "install_package all package=htop",
    "installiere htop auf allen Rechnern": "install_package all package=htop",
    "install htop everywhere except on berta": "install_package all package=htop exclude=berta",
    "remove vlc from rack=attic": "remove_package rack_attic package=vlc",
    "restart lab one, lab two and berta": "restart_machine lab-1,lab-2,berta",
    "starte lab-1 und lab-2 neu": "restart_machine lab-1,lab-2",
    "reboot all but lab-1 and lab-2": "restart_machine all exclude=lab-1,lab-2",
    "schalte alle Rechner außer lab-1 aus": "power_off all exclude=lab-1",
    "schalte alle Rechner aus, aber nicht lab-1": "power_off all exclude=lab-1",
    "update all machines except the classroom": "update_machine machines exclude=classroom",
    "turn off all classroom PCs except lab-1": "power_off classroom exclude=lab-1",
    "restart the server": "restart_machine lab-3",
    "restart group server": "restart_machine server",
    "restart the PCs in the classroom": "restart_machine classroom",
    "restart all servers": "restart_machine server",
    "restart lab-1 through lab-3 except lab 2": "restart_machine lab-1,lab-2,lab-3 exclude=lab-2",
    "show the log of lab 1, 2 and berta": "read_journal lab-1,lab-2,berta",
    "put lab-1 and berta into the group classroom": "add_to_group lab-1,berta group=classroom",
    "wake up the classroom": "wake_machine classroom",
    "restart nginx on all machines": "restart_service all service=nginx",
    "reboot lab-1 tonight at 3": "restart_machine lab-1 when=tonight at 3",
    "switch the classroom off at 18 on weekdays": "power_off classroom when=at 18 on weekdays",
    "wake berta Mondays and Fridays at 7": "wake_machine berta when=Mondays and Fridays at 7",
    "wake berta weekly on Sunday at 3am": "wake_machine berta when=weekly on Sunday at 3am",
    "wake berta every day but Sunday at 7": "wake_machine berta when=every day but Sunday at 7",
    "wake berta monthly on the 1st at 7": "wake_machine berta when=monthly on the 1st at 7",
    "wecke berta täglich außer Montag um 7": "wake_machine berta when=täglich außer Montag um 7",
    "schalte berta werktags um 18 Uhr aus": "power_off berta when=werktags um 18 Uhr",
    "starte lab-1 heute Nacht um 3 neu": "restart_machine lab-1 when=heute Nacht um 3",
    "run `wall later` on berta at 3": "ssh berta command=['wall', 'later'] when=at 3",
    'run "wall but berta" on all pcs': "ssh all command=['wall', 'but', 'berta']",
    "run `ls | wc` on berta": "ssh berta command=['sh', '-c', 'ls | wc']",
}


def understood(text):
    return MATCHER.match(text, **CONTEXT) or MATCHER.put_off(text, **CONTEXT)


@pytest.mark.parametrize("text", SENTENCES)
def test_a_sentence_becomes_one_call(text):
    found = understood(text)
    assert isinstance(found, Match)
    more = [f"{key}={value}" for key, value in found.arguments.items() if key != "machine"]
    assert SENTENCES[text] == " ".join([found.tool, found.arguments["machine"], *more])


@pytest.mark.parametrize(
    "text",
    [
        "restart all machines except lab-9",
        "restart all machines except lab-1 and lab-9",
        "restart lab-1 or lab-2",
        "restart except lab-1",
        "restart classroom lab-1",
        "don't switch the classroom off",
        "schalte alle Rechner nicht aus",
        "switch the kitchen off",
        "stop everything",
        "restart lab-1 and lab-2 one by one",
        "remove the classroom",
        "add lab-1 to the classroom",
        "remove berta from the classroom",
        "run the playbook on all machines except lab-1",
    ],
)
def test_a_doubtful_selection_starts_nothing(text):
    assert not isinstance(understood(text), Match)
