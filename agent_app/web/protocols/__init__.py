"""Third-party protocols: OpenAI, MCP and RTVI."""
