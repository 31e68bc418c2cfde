"""Clients for the cluster's Nomad and Consul."""
