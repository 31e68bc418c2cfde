"""Update Muster itself, and go back.

An update runs from a copy of this package, with the system's Python, so that it depends on nothing
that it replaces. These modules may therefore need only the standard library, also indirectly.
"""
