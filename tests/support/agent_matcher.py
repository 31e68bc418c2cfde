"""The matcher of our own intents, read once for all tests of a process."""

from agent_app.intents.matcher import Matcher

MATCHER = Matcher.load()
