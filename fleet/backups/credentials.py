"""The variables in which restic expects a storage service's credentials."""

import re
from collections.abc import Mapping

S3_KEY, S3_SECRET = "AWS_ACCESS_KEY_ID", "AWS_SECRET_ACCESS_KEY"
_VARIABLES = {
    "s3": f"{S3_KEY}|{S3_SECRET}|AWS_SESSION_TOKEN|AWS_DEFAULT_REGION",
    "b2": "B2_ACCOUNT_(ID|KEY)",
    "azure": "AZURE_(ACCOUNT_(NAME|KEY|SAS)|ENDPOINT_SUFFIX)",
    "gs": "GOOGLE_(PROJECT_ID|APPLICATION_CREDENTIALS)",
    "swift": "(OS|ST)_[A-Z_]+",
    "rest": "RESTIC_REST_(USERNAME|PASSWORD)",
}


def credentials_for(address: str, variables: Mapping[str, str]) -> dict[str, str]:
    """Those of the variables that restic reads for this kind of address. Pure."""
    names = _VARIABLES.get(address.partition(":")[0], "")
    return {k: v.strip() for k, v in variables.items() if v.strip() and re.fullmatch(names, k)}
