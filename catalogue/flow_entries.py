"""What the entries whose action is an existing flow have in common."""

from collections.abc import Callable
from typing import Annotated, Any

from catalogue.operation import Operation, Risk, Values, operation
from catalogue.parameters import FILLED, FILLED_IN, Arg

Check = Annotated[bool, Arg("Change nothing, and only show what would happen.")]
Digest = Annotated[str, Arg(FILLED_IN)]
MachineName = Annotated[str, Arg("The machine's name.", pattern=r"[\w.-]{1,253}", clean=str.strip)]
PinnedFlag = Annotated[bool, FILLED]
PinnedNames = Annotated[list[str] | None, Arg(FILLED_IN, most=10_000, internal=True, filled=True)]
FromCommand = Annotated[Any, Arg("What only a command can supply.", internal=True, schema={})]


def flow_entry(command: str, *passed: str, **more: Any) -> Callable[..., Operation]:
    """Like `operation`. The flow takes the parameters in `passed` under the same names.

    Its tool is `flow_NAME` by default. With `check`, a run only reads.
    """

    def risk_for(exact: Values) -> Risk:
        return Risk.READ if exact.get("check") is True else more.get("risk", Risk.WRITE)

    def declare(look: Callable[..., Any]) -> Operation:
        fields: dict[str, Any] = {"tool": f"flow_{look.__name__}", "has_adapter": True}
        fields |= {"risk_for": risk_for} if "check" in passed else {}
        flow = {name: name for name in passed} | more.get("flow", {})
        return operation(command, **fields | more | {"flow": flow})(look)

    return declare
