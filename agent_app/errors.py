"""The agent's exceptions, with user-facing messages.

MusterError
├── ToolFailed        the tool ran and did not do its work
├── ToolRefused       the call was not allowed, or its arguments do not fit
├── UnknownTool, UnknownApproval, UnknownSnapshot, UnknownMemory, UnknownReminder, UnknownLetter
├── AlreadyDecided    an approval is decided once
├── ApprovalsOpen     not while an approval is open
├── ChallengeFailed   the name typed is not the machine's
├── NeedsConfirmation several things, or other people's, would be deleted
├── NoExpert          no language model can answer
├── NoEmbedder        meaning cannot be computed here: text search stands in
└── BadSnapshot       an archive is damaged, foreign or hostile

Those of the neighbours (API, Prefect, Consul) are in `clients/errors.py`.
"""

from standalone.base.errors import InvalidRequest, MusterError


class ToolFailed(MusterError):
    slug = "tool-failed"
    title = "The tool did not do its work"


class ToolRefused(InvalidRequest):
    slug = "tool-refused"
    title = "This call is not allowed"


class UnknownTool(InvalidRequest):
    slug = "unknown-tool"
    title = "There is no such tool"


class UnknownApproval(MusterError):
    slug = "unknown-approval"
    title = "There is no such approval"


class UnknownSnapshot(MusterError):
    slug = "unknown-snapshot"
    title = "There is no such snapshot"


class UnknownMemory(MusterError):
    slug = "unknown-memory"
    title = "There is no such memory"


class UnknownReminder(MusterError):
    slug = "unknown-reminder"
    title = "There is no such timer or reminder"


class UnknownLetter(MusterError):
    slug = "unknown-letter"
    title = "There is no such letter"


class BadSnapshot(InvalidRequest):
    slug = "bad-snapshot"
    title = "This archive is no whole snapshot"


class AlreadyDecided(MusterError):
    slug = "already-decided"
    title = "This approval was decided before"


class ApprovalsOpen(MusterError):
    slug = "approvals-open"
    title = "An approval is still open"


class ChallengeFailed(MusterError):
    slug = "challenge-failed"
    title = "The name does not fit"


class NeedsConfirmation(MusterError):
    slug = "needs-confirmation"
    title = "This deletion needs a confirmation"


class NoExpert(MusterError):
    slug = "no-expert"
    title = "No language model can answer"


class NoEmbedder(MusterError):
    slug = "no-embedder"
    title = "Embeddings are not available"


def translated(error: MusterError, language: str) -> MusterError:
    """Translate the error in place if it has a translation for `language`, and return it."""
    if language in error.translations:
        error.detail, error.remedy = error.translations[language]
    return error
