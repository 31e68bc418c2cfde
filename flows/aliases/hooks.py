"""Alias of `flows.runtime.hooks`."""

from flows.runtime.hooks import *  # noqa: F403
