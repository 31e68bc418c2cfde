"""The Nomad and Consul cluster: its servers, credentials, volumes and jobs."""
