"""Read and validate the settings: muster.toml, the site folder and paths."""
