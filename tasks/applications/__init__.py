"""The names, certificates and images of applications."""
