"""Keys, certificates, models, boot files and runs on Muster's own host.

Much of their work belongs to layers above the catalogue. The command or route then looks up the
subject, and passes the work in as a function.
"""
# ruff: noqa: PLC0415, ARG001 - slow imports; some parameters are only for the title

from collections.abc import Callable
from functools import partial
from typing import Annotated, Any, Literal

from catalogue.operation import Change, StateSteps
from catalogue.own_state import adapted, line
from catalogue.parameters import Arg
from catalogue.state import State
from fleet.messages import Text

Name = Annotated[str, line("What it applies to.")]
Work = Annotated[Callable[[], Any], Arg("Makes the change.", internal=True, schema={})]
local = partial(adapted, is_local=True)


def _steps(preview: Text, work: Callable[[], Any]) -> StateSteps:
    actor = yield Change(preview)
    actor.value = work()
    return actor.result("Muster", "state-changed")


@local("key new", needs_registry=False)
def create_key(
    state: State,
    name: Name,
    role: Annotated[Literal["models", "viewer", "operator"], Arg("Its role.")],
) -> StateSteps:
    """Create a key for the agent."""
    from fleet.keys import Keyring, KeyRole

    create = partial(Keyring(state.settings).create, name, KeyRole(role), by="command line")
    return _steps(Text("state-plan-key"), create)


@local("key revoke", needs_registry=False)
def revoke_key(state: State, name: Name) -> StateSteps:
    """Revoke a key of the agent."""
    from fleet.keys import Keyring

    return _steps(Text("state-plan-revoke-key"), partial(Keyring(state.settings).revoke, name))


@local("ca issue", needs_registry=False)
def issue_certificate(state: State, name: Name, work: Work) -> StateSteps:
    """Create missing certificates, and renew the server's if it is due."""
    return _steps(Text("state-plan-certificate"), work)


@local("expert use", needs_registry=False)
def use_language_model(state: State, name: Name, work: Work) -> StateSteps:
    """Choose the model that this host serves."""
    return _steps(Text("state-plan-use-model"), work)


@local("expert add", needs_registry=False)
def add_language_model(state: State, name: Name, work: Work) -> StateSteps:
    """Add a model of the owner's."""
    return _steps(Text("state-plan-add-model"), work)


@local("schedule cancel", needs_registry=False)
def cancel_schedule(state: State, name: Name, work: Work) -> StateSteps:
    """Cancel a schedule."""
    return _steps(Text("state-plan-cancel-schedule"), work)


@local("runs retry", asks=True)
def retry_run(state: State, name: Name, work: Work) -> StateSteps:
    """Let a failed or cancelled run continue."""
    return _steps(Text("state-plan-retry"), work)


@local("runs cancel", asks=True)
def cancel_run(state: State, name: Name, work: Work) -> StateSteps:
    """Cancel a run."""
    return _steps(Text("state-plan-cancel"), work)


@local("job retry")
def retry_provisioning(state: State, name: Name, work: Work) -> StateSteps:
    """Retry a provisioning job."""
    return _steps(Text("state-plan-retry"), work)


@local("job cancel")
def cancel_provisioning(state: State, name: Name, work: Work) -> StateSteps:
    """Cancel a provisioning job."""
    return _steps(Text("state-plan-cancel"), work)


@local("assets rollback", needs_registry=False)
def roll_back_assets(state: State, name: Name, work: Work) -> StateSteps:
    """Serve another version of the boot files."""
    return _steps(Text("state-plan-assets"), work)


@local("assets import", needs_registry=False)
def import_assets(state: State, name: Name, work: Work) -> StateSteps:
    """Import exported boot files, and serve them."""
    return _steps(Text("state-plan-assets"), work)


@local("assets pin", asks=True, needs_registry=False)
def pin_assets(state: State, name: Name, work: Work) -> StateSteps:
    """Accept packages that Debian's signature does not cover."""
    return _steps(Text("state-plan-pin"), work)
