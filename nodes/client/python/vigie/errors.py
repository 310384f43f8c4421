"""The results that a caller must not overlook."""
from .values import Json, Request


class Error(Exception):
    """str() is a message for the radiologist; `code` and `why` are those of the HTTP API."""

    def __init__(self, message: str, code: str = "", why: str = ""):
        super().__init__(message)
        self.code, self.why = code, why


class Changed(Error):
    """The request has changed, and the text was not delivered. Show `request`, then acknowledge()."""

    def __init__(self, request: Request):
        names = ", ".join(request.changes)
        super().__init__("the request has changed" + (names and ": " + names), "stale", "request_changed")
        self.request = request


class AwaitsReview(Error):
    """The text went out as preliminary, and waits for a colleague. Go on with the loop over the Reader,
    which brings the exam back if it must be signed again."""


class TakenAway(Error):
    """The exam is no longer this reader's. The room keeps a signed text as a late report."""


class OffDuty(Error):
    """Vigie has taken the reader off duty. Alert them, and call set_mode() when they answer."""


class Refused(Error):
    """Nothing was done."""


class SideUnconfirmed(Refused):
    """The text names only the side opposite to the request, and was not sent. The reader keeps the exam.

    Let the radiologist correct the text, or show its read_back() and pass that as `confirmed`."""


class Unreachable(Error):
    """No board answered the login or details(), or the answer to Reader.send() was lost."""


class Closed(Error):
    """The Reader has ended: by close() (`stopping`), a login elsewhere (`superseded`) or a revoked token.

    The next Reader sends a signed text that was still unanswered."""


def message_of(reply: Json) -> tuple[str, str, str]:
    """The arguments of an Error."""
    return reply.get("text") or reply["code"], reply["code"], reply.get("why", "")


def refusal_of(reply: Json) -> Refused:
    return (SideUnconfirmed if reply.get("why") == "side_unconfirmed" else Refused)(*message_of(reply))
