"""Read attached texts, PDFs and pictures."""
