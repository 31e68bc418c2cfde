"""What lets a PC recover by itself. It runs on the PC, with the standard library only."""
