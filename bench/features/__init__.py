"""Each feature through the command line, the API, the chat and the page, at two sizes."""
