"""Tools that query and operate machines."""
