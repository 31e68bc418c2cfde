"""Routes requests to experts: discovery, selection, health checks and failover."""
