"""Subject-independent helpers: texts, times, files, processes, sockets and web servers."""
