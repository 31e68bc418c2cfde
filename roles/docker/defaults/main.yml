---
# How much of a container's log is kept: so many files of this size. The role nomad applies them to jobs.
docker_log_files: 3
docker_log_size: 10m
