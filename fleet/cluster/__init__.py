"""The Nomad and Consul cluster: choice of servers, credentials, status and deployment plans."""
