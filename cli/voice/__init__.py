"""The voice client behind `./muster talk`."""
