"""A client for the Moderation API and the webhooks of a ticketing server."""

from . import types
from .client import Client
from .errors import ApiConnectionError, ApiError, SignatureError, TicketingError
from .webhooks import verify_webhook

__all__ = ["ApiConnectionError", "ApiError", "Client", "SignatureError", "TicketingError", "types", "verify_webhook"]
