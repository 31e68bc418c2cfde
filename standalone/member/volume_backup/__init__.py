"""The program that runs restic on a volume's machine, as root.

Muster sends it with each SSH session, so it uses only the standard library and relative imports.
"""
