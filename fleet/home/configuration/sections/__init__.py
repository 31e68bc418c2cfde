"""The fields of `fleet.home.settings.Settings` with their checks, one file for each subject.

Validators need names that differ across these files, because `Settings` inherits them all.
"""
