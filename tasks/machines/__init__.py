"""Install, configure, wake and switch off machines."""
