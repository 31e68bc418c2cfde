"""The Debian mirrors and packages of the computer that runs Muster."""
