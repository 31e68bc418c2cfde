"""Steps that configure machines."""
