"""A spoken conversation: the audio side of the pipeline."""
