"""Authentication: keys, browser sessions and WebSocket tickets."""
