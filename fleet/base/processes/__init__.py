"""Start, watch and end processes, threads and asyncio's tasks."""
