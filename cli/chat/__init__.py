"""`muster chat`: the conversation in a terminal."""
