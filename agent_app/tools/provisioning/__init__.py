"""Tools that add, install and remove machines."""
