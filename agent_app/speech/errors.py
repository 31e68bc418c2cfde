"""Failures of speech recognition and synthesis."""

from standalone.base.errors import InvalidRequest, SetupFailed


class SpeechUnavailable(SetupFailed):
    slug = "speech-unavailable"
    title = "Voice is not available"


class InvalidAudio(InvalidRequest):
    slug = "invalid-audio"
    title = "The recording cannot be used"
