"""Speech recognition, speech synthesis and the audio side of the pipeline."""
