"""The released name of `flows.deploy_job`."""

from flows.deploy_job import deploy_job

deploy_expert = deploy_job
