"""The calculator, since language models get sums wrong."""

import ast
import decimal
import operator
import re
from collections.abc import Callable
from decimal import Decimal

from babel.numbers import format_decimal, parse_decimal

from agent_app.approvals.tool import Arguments, takes, tool
from agent_app.errors import ToolRefused
from agent_app.records import Caller, ToolResult
from fleet.base.messages import localized, translate

_LONGEST, _DIGITS, _SHOWN_DECIMALS = 200, 60, 6
_SIGNS = str.maketrans({"×": "*", "x": "*", "·": "*", "÷": "/", "−": "-", "^": "**"})
_CALCULATION = re.compile(r"[-\d.,+*/() ]+")
# Dates, ranges of machines and networks look like calculations.
_OPERATOR = re.compile(r"[\d)](?: *[+*]| +[-/] )|^\d+/\d+$")
_OPERATIONS: dict[type, Callable[..., Decimal]] = {
    ast.Add: operator.add,
    ast.Sub: operator.sub,
    ast.Mult: operator.mul,
    ast.Div: operator.truediv,
    ast.Pow: operator.pow,
    ast.USub: operator.neg,
}


def expression_in(text: str, language: str = "en") -> str | None:
    """The expression, if the text is nothing but a calculation in this language's numbers."""
    text, locale = text.translate(_SIGNS).strip(" =?"), translate("when-locale", language)
    if len(text) > _LONGEST or not (_CALCULATION.fullmatch(text) and _OPERATOR.search(text)):
        return None
    try:
        return re.sub(r"[\d.,]+", lambda n: f"{parse_decimal(n[0], locale, strict=True):f}", text)
    except ValueError:
        return None


def evaluate(expression: str) -> Decimal:
    """Calculate with decimal numbers, so that 0.1 + 0.2 is 0.3. Raises ToolRefused."""
    source = expression.translate(_SIGNS).strip()

    def value(node: ast.expr) -> Decimal:
        match node:
            case ast.Constant():
                return +Decimal(ast.get_source_segment(source, node) or "")
            case ast.BinOp(left, sign, right):
                return _OPERATIONS[type(sign)](value(left), value(right))
            case ast.UnaryOp(sign, operand):
                return _OPERATIONS[type(sign)](value(operand))
        raise SyntaxError

    try:
        with decimal.localcontext(prec=_DIGITS, Emax=_DIGITS - 1, Emin=-_DIGITS) as context:
            context.traps[decimal.Subnormal] = True
            found = _CALCULATION.fullmatch(source) and value(ast.parse(source, mode="eval").body)
    except SyntaxError, KeyError, ArithmeticError:
        found = None
    if found is None or not found.is_finite():
        raise localized(ToolRefused, "calculation-invalid", digits=_DIGITS)
    return found


@tool(takes({"expression": {"type": "string", "maxLength": _LONGEST}}, "expression"))
async def calculate(arguments: Arguments, caller: Caller) -> ToolResult:
    """Calculate an expression of numbers, + - * / ^ and parentheses."""
    found = evaluate(expression := arguments["expression"])
    with decimal.localcontext(prec=3 * _DIGITS):
        shown = round(found, _SHOWN_DECIMALS - min(0, found.adjusted()))
        locale = translate("when-locale", caller.language)
        text = format_decimal(shown, "0.#", locale, decimal_quantization=False)
    # Asterisks would be read as Markdown.
    written = expression.replace("**", "^").replace("*", "×")
    return ToolResult(ok=True, text=f"{written} {'=' if shown == found else '≈'} {text}")
