"""Match sentences to commands without a language model."""
