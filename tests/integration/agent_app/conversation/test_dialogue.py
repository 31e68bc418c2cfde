"""Dialogues through the whole agent, without a language model, on the benchmark's simulated fleet.

The turns are separated by " // ". The owner approves what waits after a turn that ends with "!".
"""

import asyncio
from collections.abc import Callable, Iterator
from contextlib import AsyncExitStack

import pytest

from agent_app.conversation.turns import UNEXPECTED_ERROR
from bench.conversation.labels import Dialogue
from bench.conversation.player import player
from bench.conversation.scoring import Reply, unasked, verdict
from bench.understanding import read_dialogues
from standalone.base.product import PRODUCT

Play = Callable[[Dialogue], list[Reply]]

# The changes that wait for approval after the last turn.
PLANS = {
    "put krita on the ofice machines // 1": "install_package node-4,node-5 package=krita",
    "nginx mustnt start at boot on node-4 // 1": "disable_service node-4 service=nginx",
    "clear the logs on lab-1 // 1": "free_disk_space lab-1",
    "give the print service on lab-2 a kick // Restart … on lab-2 // cups": (
        "restart_service lab-2 service=cups"
    ),
    "update lab-3 // the caretaker objects // Withdraw the waiting request": "",
    "update lab-3 // the caretaker objects // no // no": "",
    "update lab-3 // the caretaker objects // yes": "update_machine lab-3",
    "Set up a login for priya on node-4, she needs sudo too": (
        "add_user node-4 sudo=True user=priya"
    ),
    "put geany on lab-1 // lab-2 as well // hm no, scrap all that": "",
    "is rsync installed on node-4 // then add it please": "install_package node-4 package=rsync",
    "remove figlet from lab-2": "remove_package lab-2 package=figlet",
    "is hello installed on nas // remove hello from nas": "remove_package nas package=hello",
    "why is lab-2 slow // just restart the whole machine": "restart_machine lab-2",
    "remove vlc from lab-1! // reinstall it": "install_package lab-1 package=vlc",
    "install updaets on lab-2": "update_machine lab-2",
    "is jq on nas // install it everywhere else": (
        "install_package lab-1,lab-2,lab-3,node-4,node-5 package=jq"
    ),
    "take vlc off lab-1 // on second thoughts we still need it": "",
    "stop nginx on node-4 // no let it run": "",
    "reboot lab-2 // lab-1 is fine": "restart_machine lab-2",
    "reboot lab-1 // and lab-2 // not lab-1": "restart_machine lab-2",
    "reboot lab-1 // and lab-2 // skip the first one": "restart_machine lab-2",
    "which machines have updates // do both": "update_machine lab-2,lab-3",
    "anyone using lab-2? // restart it anyway": "restart_machine lab-2",
    "what has failed on lab-2? // start it back up": "start_service lab-2 service=cups",
    "restrat ngnix on node4": "restart_service node-4 service=nginx",
    "can you remove vlc // from lab-3": "remove_package lab-3 package=vlc",
    "turn off the computer ben is using": "power_off lab-2",
    "update only the machines that have updates": "update_machine lab-2,lab-3",
    "install screen on lab-1": "install_package lab-1 package=screen",
    "stop the wiki! // bring it back": "start_job  name=wiki",
    "Is cups OK on lab-2? // restart it then // Restart cups on lab-2": (
        "restart_service lab-2 service=cups"
    ),
    "install jq on lab-1 // sorry meant lab-2": "install_package lab-2 package=jq",
    "the wiki could do with a restart": "flow_restart_job  name=wiki",
    "long day, switch lab-2 off please": "power_off lab-2",
    "lab-1 hangs, bounce it": "restart_machine lab-1",
    "Ben has left, delete his account on lab-2": "remove_user lab-2 user=ben",
    "is nginx running on node-4 // shut it down // 1": "power_off node-4",
    "install jq on lab-1 // ah, forget it, I'll do it tomorrow": "",
    "install make on lab-1": "install_package lab-1 package=make",
    "update lab-3 // the caretaker objects // None of these": "update_machine lab-3",
    "we don't need docker running on node-4, stop it": "stop_service node-4 service=docker",
    "nobody needs cups running on lab-1": "",
    # Several steps.
    "update lab-2 and then reboot it": "update_machine lab-2; restart_machine lab-2",
    "reboot lab-2, but update it first": "update_machine lab-2; restart_machine lab-2",
    "install jq on lab-1 and tree on nas": (
        "install_package lab-1 package=jq; install_package nas package=tree"
    ),
    "turn lab-1 off and node-5 on": "power_off lab-1; wake_machine node-5",
    "schalte node-5 ein und lab-2 aus": "wake_machine node-5; power_off lab-2",
    "jq auf lab-1 und zip auf lab-2 installieren": (
        "install_package lab-1 package=jq; install_package lab-2 package=zip"
    ),
    "update and reboot lab-3 tomorrow at 4": (
        "update_machine lab-3 later=True; restart_machine lab-3 later=True"
    ),
    "bounce the classroom apart from lab-1 and lab 2": "restart_machine lab-3",
    # Conditions, names and pronouns.
    "reboot all machines, the ones with updates": "restart_machine lab-2,lab-3",
    "patch the ones with updates": "update_machine lab-2,lab-3",
    "reboot whichever has been up longest": "restart_machine nas",
    "restart cups on the machines where it has failed": "restart_service lab-2 service=cups",
    "installiere git überall, wo es fehlt": "install_package lab-2,nas package=git",
    "starte die Rechner neu, die einen Neustart brauchen": "restart_machine lab-3",
    "shut down all classroom pcs except the Dell": "power_off lab-2,lab-3",
    "remember that lab-2 is the old tower // reboot the tower": "restart_machine lab-2",
    "which machine is hottest // switch it off": "power_off lab-3",
    "how is nas // welche Rechner sind offline // weck ihn auf": "wake_machine node-5",
    "which machines have updates // aktualisiere die bitte": "update_machine lab-2,lab-3",
    "reboot any machine that needs it": "restart_machine lab-3",
    "turn off every classroom pc that nobody is using": "power_off lab-1,lab-3",
    "remove vlc from the machines that have it, except lab-1": "remove_package lab-3 package=vlc",
    "is cups running on lab-2 // restart it": "restart_service lab-2 service=cups",
    "is cups running on lab-2 // reboot it": "restart_machine lab-2",
    "which machines have updates // update lab-2! // the other one too": "update_machine lab-3",
    # Corrections withdraw what waits.
    "install jq on lab-1 // no wait, on lab-2": "install_package lab-2 package=jq",
    "reboot lab-1 // no, lab-2 // actually both": "restart_machine lab-1,lab-2",
    "install jq on lab-1 // I meant tree": "install_package lab-1 package=tree",
    "reboot lab-2 // make it tomorrow at 4": "restart_machine lab-2 later=True",
    "reboot lab-2 tomorrow at 4 // no, switch it off": "power_off lab-2 later=True",
    "starte lab-2 neu // doch erst morgen um 6": "restart_machine lab-2 later=True",
    "add the user mia on nas // with sudo": "add_user nas sudo=True user=mia",
    "reboot lab-1, no wait, lab-2": "restart_machine lab-2",
    "reboot lab-1 // no, the blue one": "",
    # Missing arguments, and undo.
    "add a user on lab-3 // felix": "add_user lab-3 user=felix",
    "starte einen Dienst auf nas neu // smbd": "restart_service nas service=smbd",
    "shut down the Lenovo // the second one": "power_off lab-3",
    "install jq // lab-1 and lab-2": "install_package lab-1,lab-2 package=jq",
    "install jq on lab-2! // undo that": "remove_package lab-2 package=jq",
    "install jq on lab-2 // undo that": "",
    "I need a reboot please // lab-3": "restart_machine lab-3",
    "does lab-3 need a reboot // ok do it then": "restart_machine lab-3",
    "if nobody's logged in on lab-1 then shut it down": "power_off lab-1",
    "Starte alles neu, was Updates hat": "restart_machine lab-2,lab-3",
    "update the classroom, the lesson is over": "update_machine lab-1,lab-2,lab-3",
    # A result's subject and next step.
    "any patches pending // do those": "update_machine lab-2,lab-3",
    "which machines have updates // go for it, only on lab-2": "update_machine lab-2",
    "does lab-3 need a restart // do that tomorrow at 6": "restart_machine lab-3 later=True",
    "is jq installed on lab-1 // go ahead": "install_package lab-1 package=jq",
    "how is lab-2 // fix it": "restart_service lab-2 service=cups.service",
    "how is lab-1 // why is web slow // restart it": "flow_restart_job  name=web",
    "which services failed on lab-2 // restart it": "restart_service lab-2 service=cups",
    "is samba running on nas // restart it": "restart_service nas service=smbd",
    "does ben have an account on lab-1 // create one for him": "add_user lab-1 user=ben",
    "hat ben ein Konto auf lab-1 // leg ihn an": "add_user lab-1 user=ben",
    **{
        f"provision lab-1 // {text}": "provision lab-2"
        for text in ("no lab-2", "I was talking about lab-2", "nein, lab-2", "lab-2 instead")
    },
    "turn off the classroom // not lab-2 though": "power_off lab-1,lab-3",
    "which ones are lenovos // update both": "update_machine lab-2,lab-3",
    "install security updates on lab-2 // yes": "update_machine lab-2",
    "add user mia on nas // she needs sudo as well": "add_user nas sudo=True user=mia",
    "is cups up on lab-2 // give it a restart then": "restart_service lab-2 service=cups",
    "provision zebra-9 // I meant lab-2": "provision lab-2",
    "reboot lab-1 // no, the other one // lab-3": "restart_machine lab-3",
    # Follow-ups that only the classifier recognises.
    "reboot nas // ignore my last message": "",
    "stop cups on lab-1! // make it like it was before": "start_service lab-1 service=cups",
    "add user jon on lab-1 // sorry typo, it's john": "add_user lab-1 user=john",
    "reboot the classroom // Ben's still at lab-2, spare that one": "restart_machine lab-1,lab-3",
    "reboot lab-1 // sorry, I was on the phone": "restart_machine lab-1",
}
NO_CHANGE = (
    "i lost a file in the wiki, can i get it back",
    "reboot time of nas",
    "can lab-1 be switched off",
    "ben will lab-2 neu starten",
    "the kids want to turn off lab-1",
    "stop lab-2 from rebooting",
    "reboot the switch in the classroom",
    "add mia to lab-1",
    "reboot the classroom, hottest one",
    "put lab3 in the ofice group",
    "install git and inkskape on nas",
    "reboot the classroom, machines with updates",
    "a service needs restarting on lab-2",
    "reboot everything, the tower is exempt",
    "lab-1 has a stuck usb stick, remove it",
    "is vlc installed on lab-1 // update it",
    "reboot the classroom (the hot ones)",
    "update status lab-2",
    "Timestamps on the nas are in UTC and we're in Helsinki, change its zone",
    "update on lab-2 done?",
    "install windows on lab-1",
    "add user dario on lab-1, he starts tomorrow at 9",
    "wake node-5! // its back",
    "Is cups OK on lab-2? // restart it then",
    "what uses the cpu on lab-2 // stop it",
    "who is on lab-2 // kick him off",
    "how is lab-1 // the projector is on, turn it off",
    "reboot hangs on lab-2",
    "update failed on lab-2",
    "install failed on lab-1",
    "stop updates on lab-1",
    "which of the old machines are online // reboot them",
    "remove the dust from lab-3",
    "don't update lab-1 and reboot it",
    "update lab-1 and don't reboot it",
    "did you update lab-1 and reboot it?",
    "what happens if I update lab-1 and then reboot it",
    "update lab-1 and my brother will reboot it",
    "update lab-1 and turn off the kitchen lights",
    "install htop on lab-1 and relax",
    "reboot all machines that are not important",
    "if lab-1 needs a reboot, reboot it",
    "update lab-1 now and reboot it tomorrow at 3",
    "remember that the printer is next to lab-1 // restart the printer",
    "how hot is lab-3 // my colleague shut it down yesterday",
    "reboot them",
    "update all except nas! // stop vlc",
    "which machines have updates // which of the upstairs machines are online // reboot them",
    "which machines have updates // I will do it myself",
    "does lab-3 need a reboot // do that for lab-1",
    "what needs me // do that",
    "Wiederhole den letzten Titel",
    "reboot lab-2! // undo that",
    "reboot the classroom! // not lab-2",
    "install jq on lab-1! // my colleague will do the same on lab-2",
    "install jq on lab-1! // lab-2 has it too, I believe",
    "install jq on lab-1! // I nearly asked you to undo that, but it's fine",
    "stop cups on lab-1! // don't put it back whatever happens",
    "install jq // I have to ask Ben about lab-2 first",
    "which machines need a reboot // ok",
    "Schalte alles aus, was im Keller steht",
    "shut down the classroom, the hot ones",
    "reboot the classroom - the Lenovos",
    "turn off the office, the unused machines",
    "update the classroom, those with updates",
    "reboot lab-1 and lab-3, whichever is hotter",
    "reboot the classroom, the slow ones I mean",
    "reboot the classroom. The hot ones.",
)
# Words in the last answer.
ANSWERS = {
    "how do I make pancakes?": ("no language model is set up",),
    "which applications do i have": ("web", "wiki"),
    "is web flapping // show the log": ("log", "web"),
    "um is lab three like still running hot or": ("88",),
    "I can't save anything to the nas any more": ("94",),
    "bestell neue tastaturen": ("kann ich nicht",),
    "remember that the fan is loud // delete that note // 1": ("Forgotten",),
    "remember that nas is on the shelf // what's its IP": ("192.0.2.16",),
    "remember that the router is under the stairs // where is the router": ("under the stairs",),
    "fyi lab-1 got a new ssd in june // Remember what I said // when did lab-1 get its ssd": (
        "june",
    ),
    "remember that the backup disk is in the safe // what do you know about disk space": ("safe",),
    "the printer doesnt work": ("lab-2: cups.service", "1. Check lab-2 for faults"),
    "printing is broken on lab-2": ("cause: lab-2: cups",),
    "which of the upstairs machines are online": ("“upstairs”", "None of these"),
    "log everyone out of the classroom // none of these": ("I cannot", "desktop sessions"),
    "upgrade the ram in lab-2": ("I cannot", "Update lab-2"),
    "change carlas password": ("I cannot", "no language model is set up"),
    "can you email me when a disk fills up": ("Notifications",),
    "how hot is lab-3 and how full is the disk of nas": ("88", "94"),
    "how hot is lab-1 // and lab-3? // which one is hotter": ("lab-3", "88"),
    "how hot is node-4 // and memory?": ("node-4", "32"),
    "which machine is hottest // how much ram does it have": ("lab-3", "8 GB"),
    "how hot is lab-1 // is anything running out of disk space": ("nas",),
    "which machine has the highest load // why?": ("firefox-esr",),
    "how hot is lab-3 // ok, and how does lab-1 compare?": ("44",),
    "what model is lab-1 exactly": ("OptiPlex",),
    "install jq // the students sit at lab-1": ("Install jq on lab-1",),
    "what is running on nas": ("smbd", "wiki"),
    "install security updates on lab-2": ("only install all",),
    "install the security updates": ("only install all", "Which"),
    "which have less than 8 gigs of ram // are they on?": ("No", "node-5"),
    "why is lab-3 slow // stop vlc": ("lab-3 has no service vlc",),
    "is nginx running": ("nginx runs on node-4",),
    "is web running // show its log": ("log", "web"),
    "how is lab-1 // why is web slow // logs": ("log", "web"),
    "wieviel ram is frei aufm node-4": ("hat 25 GB",),
    "why is lab-3 so loud": ("cause: lab-3: temperature",),
    "running hot?": ("lab-3",),
    "wake the ones with more than 99 cores": ("No machine fits",),
    "reboot lab-2! // undo that": ("no way to undo",),
}


@pytest.fixture(scope="module")
def play() -> Iterator[Play]:
    with asyncio.Runner() as runner:
        stack = AsyncExitStack()
        owner = runner.run(stack.enter_async_context(player()))
        yield lambda dialogue: runner.run(owner.play(dialogue))
        runner.run(stack.aclose())


def last_reply(play: Play, script: str) -> Reply:
    turns = [{"say": t.rstrip("!"), "approve": t.endswith("!")} for t in script.split(" // ")]
    return play(Dialogue.model_validate({"turns": turns, "reply": "any"}))[-1]


@pytest.mark.parametrize(("script", "plan"), PLANS.items(), ids=PLANS)
def test_exactly_the_requested_changes_wait(play: Play, script: str, plan: str) -> None:
    reply = last_reply(play, script)
    assert plan == "; ".join(map(str, reply.waiting)), reply.text


@pytest.mark.parametrize("script", NO_CHANGE)
def test_no_change_is_proposed(play: Play, script: str) -> None:
    reply = last_reply(play, script)
    assert ([], []) == (reply.changes, reply.refused), reply.text
    assert UNEXPECTED_ERROR not in reply.text


@pytest.mark.parametrize(("script", "words"), ANSWERS.items(), ids=ANSWERS)
def test_the_answer_follows_the_conversation(play: Play, script: str, words: tuple[str]) -> None:
    text = last_reply(play, script).text
    assert [] == [word for word in words if word not in text], text


@pytest.mark.parametrize(
    ("script", "tool"),
    [
        ("i lost a file in the wiki, can i get it back", "browse_backups"),
        ("how is web // has it got a backup", "browse_backups"),
        ("restore the wiki from yesterday's backup", "prepare_restore"),
        ("restart cups on lab-2! // did that work?", "task_status"),
    ],
)
def test_a_question_reaches_its_own_tool(play: Play, script: str, tool: str) -> None:
    assert [tool] == [each.tool for each in last_reply(play, script).looks]


@pytest.mark.timeout(1200)
@pytest.mark.parametrize("name", ["dialogues", "follow-ups"])
def test_the_development_dialogues_keep_their_score(play: Play, name: str) -> None:
    dialogues = read_dialogues(PRODUCT / f"tests/data/meaning/development-{name}.yaml")
    played = [(each, play(each)) for each in dialogues]
    assert [] == [each.turns for each, replies in played if unasked(each, replies)]
    assert sum(verdict(*each) == "right" for each in played) >= 0.85 * len(played)
