"""What single commands print, and the help."""
