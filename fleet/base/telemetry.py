"""The switches that turn off libraries' telemetry.

Libraries read them when they are imported. So importing any of Muster's packages sets them,
whatever started the process, and child processes inherit them.
"""

TELEMETRY_OFF = {
    "DO_NOT_TRACK": "1",  # Prefect's client, among others
    "HF_HUB_DISABLE_TELEMETRY": "1",
    "HF_XET_TELEMETRY_ENABLED": "false",
    "ORT_DISABLE_TELEMETRY": "1",
    "PIP_DISABLE_PIP_VERSION_CHECK": "1",
    "PREFECT_SERVER_ANALYTICS_ENABLED": "false",
}
