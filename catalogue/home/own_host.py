"""Keys, certificates, models, boot files and runs on Muster's own host.

Where the work belongs to a layer above the catalogue, the command or route passes it in as a
function.
"""
# ruff: noqa: PLC0415, ARG001 - slow imports; some parameters are only for the title

from collections.abc import Callable, Sequence
from contextlib import closing
from functools import partial
from typing import TYPE_CHECKING, Annotated, Any, Literal

from catalogue.operation import Change, HostSteps, StateSteps, refusal
from catalogue.own_state import adapted, line
from catalogue.parameters import Arg
from catalogue.state import Host, State
from fleet.base.messages import Text

if TYPE_CHECKING:
    from clients.prefect.client import Prefect
    from clients.prefect.responses import FlowRun
    from fleet.home.keys import Key

Name = Annotated[str, line("What it applies to.")]
Work = Annotated[Callable[[], Any], Arg("Makes the change.", internal=True, schema={})]
Found = Annotated[Any, Arg("What the entrance has looked up.", internal=True, schema={})]
local = partial(adapted, is_local=True)


def _steps(preview: Text, work: Callable[[], Any]) -> HostSteps:
    actor = yield Change(preview)
    actor.value = work()
    return actor.result("Muster", "state-changed")


def _prefect(host: Host) -> closing[Prefect]:
    from clients.prefect.client import Prefect

    return closing(Prefect(host.settings))


@local("key create", needs_registry=False)
def create_key(
    host: Host,
    name: Name,
    role: Annotated[Literal["models", "viewer", "household", "operator"], Arg("Its role.")],
    by: Found = "command line",
    logs: Annotated[bool, Arg("Whether a viewer reads logs, which can show passwords.")] = False,
) -> HostSteps:
    """Create a key for the agent."""
    from fleet.home.keys import Keyring, KeyRole

    (keys := Keyring(host.settings)).check_new(name)
    create = partial(keys.create, name, KeyRole(role), by=by, logs=logs)
    return _steps(Text("state-plan-key"), create)


@local("key revoke", needs_registry=False)
def revoke_key(host: Host, name: Name) -> HostSteps:
    """Revoke a key of the agent."""
    from catalogue.home.editable import phones
    from fleet.home.keys import Keyring

    (keys := Keyring(host.settings)).revocable(name)

    def revoke() -> Key:
        phones.disconnect(host.settings, key := keys.revoke(name))
        return key

    return _steps(Text("state-plan-revoke-key"), revoke)


@local("key notify", needs_registry=False)
def change_phone(host: Host, name: Name, work: Work) -> HostSteps:
    """Set or remove the notification address of a household key."""
    return _steps(Text("people-plan-phone"), work)


@local("key allow-outside", needs_registry=False)
def allow_outside(host: Host, name: Name) -> HostSteps:
    """Let a key use model and speech servers outside the house."""
    from fleet.home.keys import Keyring

    (keys := Keyring(host.settings)).named(name)
    return _steps(Text("state-plan-allow-outside"), partial(keys.set_outside, name, allowed=True))


@local("key deny-outside", needs_registry=False)
def deny_outside(host: Host, name: Name) -> HostSteps:
    """Keep a key's requests in the house."""
    from fleet.home.keys import Keyring

    (keys := Keyring(host.settings)).named(name)
    return _steps(Text("state-plan-deny-outside"), partial(keys.set_outside, name, allowed=False))


@local("ca issue", needs_registry=False)
def issue_certificate(state: State, name: Name, work: Work) -> StateSteps:
    """Create missing certificates, and renew the server's if it is due."""
    return _steps(Text("state-plan-certificate"), work)


@local("model use", needs_registry=False)
def use_language_model(host: Host, model: Name, offers: Found = None) -> HostSteps:
    """Choose the model that this host serves."""
    from fleet.models.local_expert import choose_model, find_offer

    # The agent has no offers before the model server has started.
    offer = None if offers is None else find_offer(model, offers)
    if host.settings.local_expert_model != "auto" and not (offer and offer.role == "vision"):
        raise refusal("local-model-fixed")
    choose = partial(choose_model, host.settings.home, model, offers or ())
    return _steps(Text("state-plan-use-model"), choose)


@local("model add", needs_registry=False)
def add_language_model(state: State, name: Name, work: Work) -> StateSteps:
    """Add a model of the owner's."""
    return _steps(Text("state-plan-add-model"), work)


@local("schedule cancel", needs_registry=False)
def cancel_schedule(host: Host, schedule: Found, name: Name = "") -> HostSteps:
    """Cancel a schedule."""
    from fleet.home import backup_wanted

    with _prefect(host) as prefect:
        cancel = partial(prefect.cancel_schedule, schedule)
        result = yield from _steps(Text("state-plan-cancel-schedule"), cancel)
    backup_wanted.ask(host.settings.home)  # or a restore or a takeover would bring it back
    return result


@local("runs retry", asks=True)
def retry_run(host: Host, run: Name, name: Name = "", parameters: Found = None) -> HostSteps:
    """Let a run that has ended continue, with `parameters` in place of its own."""
    with _prefect(host) as prefect:
        if not prefect.run(run).has_ended:
            raise refusal("run-not-ended")

        def retry() -> FlowRun:
            prefect.retry(run, parameters)
            return prefect.run(run)

        return (yield from _steps(Text("state-plan-retry"), retry))


@local("runs cancel", asks=True)
def cancel_run(host: Host, run: Name, name: Name = "") -> HostSteps:
    """Cancel a run."""
    with _prefect(host) as prefect:
        if (found := prefect.run(run)).has_ended:
            raise refusal("run-has-ended")

        def cancel() -> FlowRun:
            prefect.cancel(run)
            return prefect.run(run)

        return (yield from _steps(cancel_preview(found, prefect.finishing(found)), cancel))


def cancel_preview(run: FlowRun, finishing: Sequence[str]) -> Text:
    """`finishing` names the machines whose work cannot be stopped."""
    if not finishing:
        return Text("state-plan-cancel")
    key = "state-plan-cancel-abandons" if run.is_being_cancelled else "state-plan-cancel-waits"
    return Text(key, machines=", ".join(finishing))


@local("runs retry (a provisioning)")
def retry_provisioning(state: State, name: Name, work: Work) -> StateSteps:
    """Retry a provisioning."""
    return _steps(Text("state-plan-retry"), work)


@local("runs cancel (a provisioning)")
def cancel_provisioning(state: State, name: Name, work: Work) -> StateSteps:
    """Cancel a provisioning."""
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
