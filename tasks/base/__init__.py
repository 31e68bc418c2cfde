"""Commands, downloads, retries and the cache, for the tasks of all subjects."""
