page-error_file-too-large = Diese Datei ist zu groß. Du kannst Dateien bis 32 MB anhängen.
