"""Routes requests to model servers (experts): discovery, selection, health and failover."""
