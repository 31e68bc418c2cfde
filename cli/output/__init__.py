"""What commands print: tables, progress and errors."""
