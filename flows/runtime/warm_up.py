"""Importing this module does the work that nearly every run would otherwise do at its start."""

from importlib import import_module

from fluent.runtime import FluentBundle
from prefect.client.schemas.objects import FlowRun
from prefect.client.schemas.responses import DeploymentResponse
from prefect.settings import get_current_settings
from sqlalchemy.orm import configure_mappers

from catalogue.entries import all_operations
from fleet.base.frozen import build_models
from fleet.base.messages import LANGUAGES

for _name in (
    "prefect.flow_engine",
    "prefect.task_engine",
    "prefect.utilities.visualization",
    "anyio._backends._asyncio",
    "pydantic.v1",
    "sqlalchemy.dialects.sqlite",
    "flows.operations",
    "flows.runtime.records",
):
    import_module(_name)
for _model in (FlowRun, DeploymentResponse):
    _model.model_rebuild()
for _language in LANGUAGES:
    FluentBundle([_language, "en"])  # loads the locale data
all_operations()
build_models()
configure_mappers()

PASSED_ON = get_current_settings().to_environment_variables(exclude_unset=True)
"""The variables that a worker with this process's settings adds to a run's environment."""
