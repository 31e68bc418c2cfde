"""The language model on this host: a llama-server that is started, watched and replaced."""
