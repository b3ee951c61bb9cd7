"""The exceptions of this package."""

import contextlib
from typing import Any

import httpx2

from .types import FieldError


class TicketingError(Exception):
    """The base class of this package's exceptions."""


class ApiConnectionError(TicketingError):
    """No usable response arrived. The request may or may not have taken effect."""


class SignatureError(TicketingError):
    """A webhook request is not authentic, or is too old."""


class ApiError(TicketingError):
    """The server, or a proxy, responded with an error."""

    status: int
    code: str | None
    """A machine-readable code such as `revision_reused`. It is None if a proxy responded."""
    errors: list[FieldError]
    """The invalid fields."""
    request_id: str | None
    retry_after: int | None
    """The number of seconds after which the request may succeed."""


def api_error(response: httpx2.Response) -> ApiError:
    problem: dict[str, Any] = {}
    if response.headers.get("Content-Type", "").startswith("application/problem+json"):
        with contextlib.suppress(ValueError):
            problem = response.json()
    errors = problem.get("errors", [])
    fields = "".join(f" {e['field']}: {e['message']}" for e in errors if "field" in e)
    error = ApiError(f"{response.status_code} {problem.get('detail', response.reason_phrase)}{fields}")
    error.status, error.code, error.errors = response.status_code, problem.get("code"), errors
    error.request_id = problem.get("requestId")
    retry_after = response.headers.get("Retry-After", "")
    error.retry_after = int(retry_after) if retry_after.isdecimal() else None
    return error
