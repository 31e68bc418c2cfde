"""Read attached texts, PDFs, Word files, mails and pictures."""
