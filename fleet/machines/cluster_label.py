"""The label that holds a machine's role in the cluster."""

LABEL = "cluster"
SERVER = "server"
CLIENT = "client"
