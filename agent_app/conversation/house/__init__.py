"""Passes sentences about lights, heating and weather to the owner's Home Assistant."""
