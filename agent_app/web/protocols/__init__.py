"""Other programs' protocols: OpenAI, MCP and RTVI."""
