"""`python -m runtime.prefect.worker worker start …`: Prefect's worker, with Muster's patch."""

from prefect.cli import app

from runtime.prefect.patches import skip_worker_metadata

if __name__ == "__main__":
    skip_worker_metadata()
    app()
