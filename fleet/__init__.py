"""The core of Muster: machines, tokens, jobs, events, settings and errors, with their rules."""

import os

from fleet.base.telemetry import TELEMETRY_OFF

os.environ.update(TELEMETRY_OFF)
