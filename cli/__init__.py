"""`./muster`: the user-facing commands, and the supervisor behind `up`."""

# Released module names that have moved are found there.
__path__.append(f"{__path__[0]}/aliases")
