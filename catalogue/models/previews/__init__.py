"""What previews say about language models."""
