"""Verification of webhook requests, which are signed as Standard Webhooks specifies."""

import base64
import hmac
import json
import time
from collections.abc import Iterable
from typing import Protocol, cast

from .errors import SignatureError
from .types import WebhookEvent

TOLERANCE_SECONDS = 300


class Headers(Protocol):
    """The request headers of any web framework, or a dict."""

    def items(self) -> Iterable[tuple[str, str]]: ...


def verify_webhook(secret: str, headers: Headers, body: bytes | str) -> WebhookEvent:
    """Check the signature and the age of a request, and return its event, or raise SignatureError.

    Pass the raw body, before any JSON parsing. Later servers may send other types of event than the declared ones.
    """
    key = base64.b64decode(secret.removeprefix("whsec_"), validate=True)
    if not key:
        raise ValueError("The webhook secret must be whsec_ followed by Base64.")
    values = {name.lower(): value for name, value in headers.items()}
    try:
        event_id, timestamp, signatures = (values[f"webhook-{name}"] for name in ("id", "timestamp", "signature"))
        age = abs(time.time() - int(timestamp))
    except KeyError as missing:
        raise SignatureError(f"The request has no {missing.args[0]} header.") from None
    except ValueError, OverflowError:
        raise SignatureError("The request's timestamp is not a time.") from None
    if age > TOLERANCE_SECONDS:
        raise SignatureError("The request's timestamp is not within five minutes of the current time.")
    raw = body.encode() if isinstance(body, str) else body
    signed = f"{event_id}.{timestamp}.".encode(errors="replace") + raw
    expected = b"v1," + base64.b64encode(hmac.digest(key, signed, "sha256"))
    if not any(hmac.compare_digest(expected, s) for s in signatures.encode(errors="replace").split()):
        raise SignatureError("No signature of the request matches the secret.")
    return cast(WebhookEvent, json.loads(raw))
