"""Estimates a turn's topic, independently of its readers."""

from dataclasses import replace

from agent_app.conversation.decision import Topic
from agent_app.conversation.sentence import Sentence, once
from agent_app.intents.meaning.catalogue import NONE, TALK
from agent_app.intents.tokens import Kind, values
from fleet.machines.selection import ALL


@once
async def topic_of(sentence: Sentence) -> Topic:
    """Score how likely a turn is to be talk, or a task for the fleet."""
    words, tokens = await sentence.words(), await sentence.tokens()
    if {*values(tokens, Kind.SELECTION, Kind.JOB)} - {ALL}:
        return Topic(names_fleet=True)
    topic = Topic(has_fleet_words=words.is_on_topic(tokens), is_order=words.is_imperative(tokens))
    if not (meaning := await sentence.classified()):
        return topic
    # Any word fits the package's place in "where is Timbuktu".
    best, second, *_ = (each for each in meaning.ranking if not each.is_guess)
    if best.topic == TALK:
        return replace(topic, talk=best.score - second.score)
    # A model must not pretend to carry out an order that no tool serves.
    is_task = best.intent.name != NONE or topic.is_order
    return replace(topic, task=best.score if is_task else 0.0)
