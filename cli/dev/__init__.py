"""Commands for developers: `muster test` and `muster bench`."""
