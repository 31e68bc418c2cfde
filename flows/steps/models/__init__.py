"""Steps that place, try and repair language models."""
