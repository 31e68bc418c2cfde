"""The agent: a pipecat pipeline that manages the machines through chat and voice."""
