"""The operations of the Moderation API and of webhooks. Requests and responses are typed dictionaries."""

import itertools
import json
import math
import random
import time
import uuid
from collections.abc import Iterator, Sequence
from decimal import Decimal
from typing import Any, Self, cast
from urllib.parse import quote

import httpx2

from . import types
from .errors import ApiConnectionError, ApiError, api_error
from .positions import RecentWrites

RETRY_STATUSES = (429, 502, 503, 504)
MAX_RETRY_AFTER_SECONDS = 60


class Client:
    """Calls one space of a server, and reads its own writes.

    Threads can share a client. Methods raise ApiError or ApiConnectionError.
    """

    def __init__(self, url: str, *, key: str, space: str, timeout: float = 30, max_retries: int = 2) -> None:
        """Take the server's URL, an API key, and the slug of the key's space. The timeout is in seconds."""
        self._http = httpx2.Client(base_url=url, headers={"Authorization": f"Bearer {key}"}, timeout=timeout)
        self._slug, self._space = space, f"/api/spaces/{quote(space, safe='')}"
        self._max_retries = max_retries
        self._writes = RecentWrites()

    def close(self) -> None:
        """Close the client's connections."""
        self._http.close()

    def __enter__(self) -> Self:
        return self

    def __exit__(self, *_: object) -> None:
        self.close()

    def judge(self, item: types.ModerationRequest) -> types.Verdict:
        """Evaluate an item. An item with `timeoutMs` is not retried. Scope: judge."""
        return cast(types.Verdict, self._send("POST", f"{self._space}/judge", item, retry=not item.get("timeoutMs")))

    def judge_batch(self, items: Sequence[types.ModerationRequest], *, partial: bool = False) -> list[types.Verdict]:
        """Evaluate up to 1,000 items, and return their verdicts in order. Scope: judge.

        With `partial`, an invalid item gets an `error` instead of failing the batch.
        """
        batch, timed = {"items": list(items), "partial": partial}, any(item.get("timeoutMs") for item in items)
        return cast(types.VerdictList, self._send("POST", f"{self._space}/judge/batch", batch, retry=not timed))[
            "items"
        ]

    def record_decision(self, decision: types.ExternalDecision) -> types.Verdict:
        """Record the decision of one of your own moderators about a stored item. Scope: judge."""
        return cast(types.Verdict, self._send("POST", f"{self._space}/items/decision", decision))

    def report(self, report: types.ExternalReport) -> types.ExternalTicket:
        """Pass on a user's report. Scope: judge."""
        return cast(types.ExternalTicket, self._send("POST", f"{self._space}/reports", report))

    def appeal(self, appeal: types.ExternalAppeal) -> types.ExternalTicket:
        """Pass on an author's appeal. Scope: judge."""
        return cast(types.ExternalTicket, self._send("POST", f"{self._space}/appeals", appeal))

    def get_item(self, id: str, *, author: str, revision: int | None = None) -> types.ExternalItem:
        """Return a stored item, by default its newest revision. Scope: moderate."""
        path = f"{self._space}/items{_query(id=id, author=author, revision=revision)}"
        return cast(types.ExternalItem, self._send("GET", path))

    def delete_item(self, id: str, *, author: str) -> bool:
        """Delete a stored item. Return False if the erasure is still running on the server. Scope: moderate."""
        return bool(self._send("DELETE", f"{self._space}/items{_query(id=id, author=author)}"))

    def author_history(self, id: str) -> Iterator[types.ExternalAuthor]:
        """Yield the pages of an author's history, which together are a complete export. Scope: moderate."""
        return self._pages(f"{self._space}/authors", id=id)

    def erase_author(self, id: str) -> bool:
        """Erase an author. Return False if the erasure is still running on the server. Scope: moderate."""
        return bool(self._send("DELETE", f"{self._space}/authors{_query(id=id)}"))

    def create_sanction(self, sanction: types.NewSanction) -> types.Sanction:
        """Warn, pre-moderate, mute or ban an author. Sanctions, notes and labels need the scope moderate."""
        return cast(types.Sanction, self._send("POST", f"{self._space}/sanctions", sanction))

    def sanctions(self, *, author: str | None = None) -> Iterator[types.Sanction]:
        """Yield the space's active sanctions, or one author's active and recent ones."""
        for page in self._pages(f"{self._space}/sanctions", author=author):
            yield from page["items"]

    def get_sanction(self, id: str) -> types.Sanction:
        return cast(types.Sanction, self._send("GET", _path("sanctions", id)))

    def lift_sanction(self, id: str) -> types.Sanction:
        """End a sanction. Content that it removed stays removed."""
        return cast(types.Sanction, self._send("DELETE", _path("sanctions", id)))

    def undo_sanction(self, id: str) -> types.Sanction:
        """End a sanction, and restore the content that it removed."""
        return cast(types.Sanction, self._send("POST", f"{_path('sanctions', id)}/undo"))

    def appeal_sanction(self, id: str, appeal: types.SanctionAppeal) -> types.Sanction:
        """Pass on an author's appeal against a sanction."""
        return cast(types.Sanction, self._send("POST", f"{_path('sanctions', id)}/appeal", appeal))

    def create_author_note(self, note: types.NewAuthorNote) -> types.AuthorNote:
        """Add a note that moderators see on the author's tickets."""
        return cast(types.AuthorNote, self._send("POST", f"{self._space}/author-notes", note))

    def list_author_notes(self, author: str) -> list[types.AuthorNote]:
        path = f"{self._space}/author-notes{_query(author=author)}"
        return cast(types.AuthorNoteList, self._send("GET", path))["items"]

    def delete_author_note(self, id: str) -> None:
        self._send("DELETE", _path("author-notes", id))

    def create_author_label(self, label: types.NewAuthorLabel) -> types.AuthorLabel:
        """Give an author a label that rules can test."""
        return cast(types.AuthorLabel, self._send("POST", f"{self._space}/author-labels", label))

    def author_labels(self, *, author: str | None = None, name: str | None = None) -> Iterator[types.AuthorLabel]:
        """Yield the labels that are in force, of all authors or of one."""
        for page in self._pages(f"{self._space}/author-labels", author=author, name=name):
            yield from page["items"]

    def delete_author_label(self, name: str, *, author: str) -> None:
        """Remove a label. Rules cannot give it to this author again for 30 days."""
        self._send("DELETE", f"{self._space}/author-labels{_query(name=name, author=author)}")

    def get_policies(self) -> types.PolicySet:
        """Return the policies in force, such as for the choices of a report form. Scope: judge or read."""
        return cast(types.PolicySet, self._send("GET", f"/api/policies{_query(space=self._slug)}"))

    def save_policy(self, id: str, policy: types.NewPolicy) -> types.Policy:
        """Create a policy, or save its next version. Scope: rules."""
        return cast(types.Policy, self._send("PUT", _path("policies", id) + _query(space=self._slug), policy))

    def retire_policy(self, id: str) -> None:
        """Take a policy out of force. Scope: rules."""
        self._send("DELETE", _path("policies", id) + _query(space=self._slug))

    def create_webhook(self, webhook: types.NewWebhook | None = None) -> types.Webhook:
        """Create a webhook for the space. Save its `secret`. This and the other webhook methods need the scope events.

        Without a `url`, events are stored for `events`.
        """
        return cast(types.Webhook, self._send("POST", "/api/webhooks", {"space": self._slug, **(webhook or {})}))

    def list_webhooks(self) -> list[types.Webhook]:
        return cast(types.WebhookList, self._send("GET", f"/api/webhooks{_query(space=self._slug)}"))["items"]

    def get_webhook(self, id: str) -> types.Webhook:
        return cast(types.Webhook, self._send("GET", _webhook_path(id)))

    def update_webhook(self, id: str, change: types.NewWebhook) -> types.Webhook:
        """Change a webhook. Omitted fields are unchanged."""
        return cast(types.Webhook, self._send("PATCH", _webhook_path(id), change))

    def delete_webhook(self, id: str) -> None:
        self._send("DELETE", _webhook_path(id))

    def rotate_webhook_secret(self, id: str) -> types.Webhook:
        """Generate a new `secret`. The old one stays valid for 24 hours."""
        return cast(types.Webhook, self._send("POST", f"{_webhook_path(id)}/secret"))

    def test_webhook(self, id: str) -> types.WebhookEntry:
        """Queue a `webhook.test` event."""
        return cast(types.WebhookEntry, self._send("POST", f"{_webhook_path(id)}/test"))

    def replay_webhook(self, id: str, replay: types.WebhookReplay) -> types.Webhook:
        """Send past events again."""
        return cast(types.Webhook, self._send("POST", f"{_webhook_path(id)}/replay", replay))

    def events(self, id: str, *, after: int = 0) -> Iterator[types.WebhookEntry]:
        """Yield a webhook's stored events, oldest first. `after` is the `number` of the last one that you processed."""
        for page in self._pages(f"{_webhook_path(id)}/events", after=after):
            yield from page["items"]

    def _pages(self, path: str, **parameters: str | int | None) -> Iterator[Any]:
        cursor = None
        while True:
            page = self._send("GET", path + _query(**parameters, limit=100, cursor=cursor))
            yield page
            if not (cursor := page.get("next")):
                return

    def _send(self, method: str, path: str, body: object = None, *, retry: bool = True) -> Any:
        """Send a request until it succeeds or must not be retried. All attempts share an idempotency key."""
        headers = self._writes.headers() if method == "GET" else [("Idempotency-Key", str(uuid.uuid4()))]
        content = None
        if body is not None:
            headers.append(("Content-Type", "application/json"))
            content = json.dumps(body, default=_number)  # with escapes, because half of an emoji has no UTF-8 encoding
        request = self._http.build_request(method, path, headers=headers, content=content)
        for attempt in itertools.count():
            try:
                return self._attempt(request)
            except (ApiError, ApiConnectionError) as error:
                seconds = _retry_delay(error, attempt)
                if not retry or attempt >= self._max_retries or seconds > MAX_RETRY_AFTER_SECONDS:
                    raise
                time.sleep(seconds)

    def _attempt(self, request: httpx2.Request) -> Any:
        """Return the JSON of the response, or if it has none, whether the deletion is complete."""
        try:
            response = self._http.send(request)
            if not response.is_success:
                raise api_error(response)
            self._writes.record(response.headers.get("Position", ""))
            return response.status_code == 204 if response.status_code in (202, 204) else response.json()
        except (httpx2.RequestError, ValueError) as cause:
            raise ApiConnectionError(f"No usable response from {self._http.base_url}: {cause!r}") from cause


def _retry_delay(error: ApiError | ApiConnectionError, attempt: int) -> float:
    """Return the seconds to wait before the next attempt, or infinity if a retry cannot help."""
    backoff = min(0.5 * 2.0**attempt, 8) * random.uniform(0.5, 1)
    if not isinstance(error, ApiError):
        return backoff
    return (error.retry_after or backoff) if error.status in RETRY_STATUSES else math.inf


def _number(value: object) -> float:
    """Convert a Decimal, such as a price from a database, for JSON."""
    if isinstance(value, Decimal):
        return float(value)
    raise TypeError(f"{type(value).__name__} cannot be sent as JSON")


def _query(**parameters: str | int | None) -> str:
    return f"?{httpx2.QueryParams({name: value for name, value in parameters.items() if value is not None})}"


def _path(collection: str, id: str) -> str:
    return f"/api/{collection}/{quote(id, safe='')}"


def _webhook_path(id: str) -> str:
    return _path("webhooks", id)
