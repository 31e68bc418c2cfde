"""A host volume's folder, its jobs and its repository, as a backup or a restore needs them."""
