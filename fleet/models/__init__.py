"""Language and embedding models: which ones exist, fit and serve."""
