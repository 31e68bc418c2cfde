"""The virtual machines and containers that `muster up --lab` boots."""
