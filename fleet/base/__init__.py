"""What knows no subject: texts, times, files, processes, sockets and web servers."""
