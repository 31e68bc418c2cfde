"""The settings that owners change while Muster runs, on the page or with `muster settings`."""
