"""The matcher of our own intents, read once for all tests of a process."""

from agent_app.intents.language import load
from agent_app.intents.matcher import Matcher

ACTION_TABLE, LANGUAGES = load()
MATCHER = Matcher(ACTION_TABLE, LANGUAGES)
