"""Move Muster from this computer to a machine of its fleet."""
