"""The files in Muster's home: what each holds, and what happens to it."""
