# Generated from the OpenAPI description by `make clients`. Do not edit.

from __future__ import annotations

from typing import Any, Literal, NotRequired, TypeAlias, TypedDict


class AuthorCounts(TypedDict):
    """The number of an author's items by outcome, and of the reports about them."""

    approved: int
    rejected: int
    held: int
    reports: int


Cursor: TypeAlias = str
"""The cursor for the next page. Omitted on the last page."""


ErrorCode: TypeAlias = str
"""
A machine-readable error code, such as `token_expired`. See `/docs/errors` for the full list. Existing codes never change
their meaning, but new codes may be added.

"""


class EventAuthor(TypedDict):
    """The external author that the event is about."""

    id: str
    """The ID in the external system."""
    space: str


EventMove = TypedDict(
    "EventMove",
    {
        "from": NotRequired[str],
        "to": NotRequired[str],
    },
)


class EventProblem(TypedDict):
    check: str
    """The name of the health check."""
    message: str
    """The problem and its remedy."""


class EventRule(TypedDict):
    name: str
    version: str
    state: str


class Author(TypedDict):
    """The external author. For an account, the event has `account` instead."""

    id: str
    """The ID of the author in the external system."""


class ExternalPerson(TypedDict):
    id: str
    """Your ID for the person."""
    name: NotRequired[str]
    """The name that moderators see."""


class FieldError(TypedDict):
    message: str
    """A human-readable error message."""
    field: NotRequired[str]
    """The invalid field or parameter. Omitted if the error applies to the whole request."""
    code: ErrorCode


class HitPlace(TypedDict):
    """
    The position of a hit, as zero-based offsets in Unicode code points. `start` is inclusive and `end` is
    exclusive.

    """

    field: Literal["title", "text"] | str
    start: int
    end: int


Id: TypeAlias = str
"""A unique identifier. It also encodes when the resource was created and where it is stored."""


class Incumbent(TypedDict):
    """
    The verdict of your current filter. In a trial, the item is stored, and the response repeats this verdict. Outside
    a trial, it is ignored.

    """

    action: Literal["allow", "flag", "hold", "reject"]


ItemAttributes: TypeAlias = dict[str, str | float | bool | None]
"""
Facts about the item for rules to test, such as a price. A name has 1 to 40 letters, digits, hyphens or
underscores. A value has at most 200 bytes, and `null` is ignored. Responses have every value as a string.

"""


LinkKey: TypeAlias = str


class ItemAuthor(TypedDict):
    """The author, as identified by the external system."""

    id: str
    name: NotRequired[str]
    handle: NotRequired[str]
    """The author's unique user name, for rules to test. A leading `@` is removed."""
    url: NotRequired[str]
    """The author's website. Rules read it as the last line of the text."""
    createdAt: NotRequired[str]
    """When the author's account was created. If omitted, the account does not count as new, but the spam rule still goes by its approved items."""
    ip: NotRequired[str]
    """The IP address from which the author wrote. Like `email` and `linkKeys`, it links the author to others, and is stored only as a keyed hash."""
    email: NotRequired[str]
    """The author's email address."""
    linkKeys: NotRequired[list[LinkKey]]
    """Your own identifiers that authors can share, such as a device ID."""
    established: NotRequired[bool]
    """
    Set this for a known member of your site. For this item, rules see at least 10 approved items and an account
    that is at least 7 days old, and lockdowns and raid detection skip the author.

    """
    roles: NotRequired[list[str]]
    """The author's roles. Rules recognize `moderator` and `operator`, and most rules exempt authors with these roles."""
    attributes: NotRequired[dict[str, str | float | bool | None]]
    """
    Facts about the author for rules to test, such as a level or a plan. A name has 1 to 40 letters, digits,
    hyphens or underscores. A value has at most 200 bytes, and `null` is ignored.

    """


class ItemError(TypedDict):
    """
    The reason an item in a batch has no verdict. The item's `action` is `hold`, the item is not stored, and no
    event is sent.

    """

    status: int
    """The HTTP status code that the item would have returned as a single request."""
    code: str
    """The error code: `invalid_request` or `revision_reused`."""
    detail: str


class ItemImageMatch(TypedDict):
    list: NotRequired[str]
    """The name of the hash list."""
    exact: NotRequired[bool]
    """Whether the file's SHA-256 hash is listed."""
    distance: NotRequired[int]
    """For a near match, the number of bits in which the PDQ hashes differ."""
    restricted: NotRequired[bool]
    """Whether the list is restricted. If `true`, the other fields are missing."""


ItemKind: TypeAlias = Literal["post", "comment", "ticket", "text"] | str


class ItemParent(TypedDict):
    """The content that the item replies to."""

    id: str
    text: NotRequired[str]
    """The text of the parent. Moderators see the beginning of it. Rules do not evaluate it."""


ItemType: TypeAlias = str
"""
Your name for this kind of item, such as `listing`. An item with a type, but without a title, a text or an image,
is an event, such as `signup`. Only rules that test `type` run on events. A stored item keeps its type.

"""


class JudgedImage(TypedDict):
    """An image, either as a file in `data`, or as hashes in `pdq`, `sha256` or both."""

    data: NotRequired[str]
    """A JPEG, PNG, GIF or WebP file in base64, of at most 10 MiB, 25 megapixels and 16,384 pixels on a side."""
    pdq: NotRequired[str]
    """The PDQ hash."""
    quality: NotRequired[int]
    """The quality of the PDQ hash. Required with `pdq`. A hash below 50 matches nothing."""
    sha256: NotRequired[str]
    """The SHA-256 hash of the file."""
    alt: NotRequired[str]
    """A description, which the rules read after the text."""


LinkKind: TypeAlias = Literal["mailbox", "network", "key"] | str
"""What two authors share."""


NoticeOutcome: TypeAlias = (
    Literal["removed", "kept", "restored", "deleted", "closed"] | str
)
"""
`restored` means removed and published again, and `deleted` that the content was deleted before a decision.
`closed` means that no post or comment was decided about.

"""


OutcomeDetail: TypeAlias = (
    Literal["edited", "rewritten", "name", "bio", "picture", "profile"] | str
)
"""
Qualifies `removed` and `kept`. `edited` means that a moderator's edit replaced the reported version, and
`rewritten` that a later version by the author is published. The other values name what was removed from a
profile, where `profile` stands for several parts.

"""


PolicyCategory: TypeAlias = (
    Literal[
        "animal_welfare",
        "consumer_information",
        "cyber_violence",
        "cyber_violence_against_women",
        "data_protection_and_privacy_violations",
        "illegal_or_harmful_speech",
        "intellectual_property_infringements",
        "negative_effects_on_civic_discourse_or_elections",
        "not_specified_notice",
        "other_violation_tc",
        "protection_of_minors",
        "risk_for_public_security",
        "scams_and_fraud",
        "self_harm",
        "unsafe_and_prohibited_products",
        "violence",
    ]
    | str
)
"""A category of the EU's DSA Transparency Database, in lowercase and without `STATEMENT_CATEGORY_`."""


class PolicyRef(TypedDict):
    """The version of a policy that a report, a decision or a sanction cites."""

    id: str
    """The policy's ID."""
    version: int
    space: NotRequired[str]
    """The space that wrote this version. Absent for the server's."""
    name: str
    """Shown in menus and in statements of reasons."""
    weight: int
    """The strike points. With 0, a violation is no strike."""
    severity: Literal["low", "medium", "high"] | str
    """Reports of severe violations come first in the queue."""
    category: PolicyCategory
    law: NotRequired[str]
    """The legal provision, if the content is illegal."""


class Problem(TypedDict):
    """An error response in the RFC 9457 problem details format, extended with `errors`."""

    type: str
    """Always `about:blank`."""
    title: str
    """The HTTP status text."""
    status: int
    code: ErrorCode
    detail: str
    """A human-readable error message."""
    instance: NotRequired[str]
    """The request path."""
    requestId: str
    """The request ID. Include it when you ask for support."""
    errors: list[FieldError]


class ProblemEventData(TypedDict):
    problem: EventProblem
    link: str
    """The URL of a page about the event's subject."""


class Content(TypedDict):
    """The progress of a ban that removes content."""

    state: Literal["removing", "removed", "restoring", "restored"] | str
    removed: int
    restored: int


class SanctionAppeal(TypedDict):
    text: str


SanctionKind: TypeAlias = Literal["warn", "premoderate", "mute", "ban"] | str
"""
* `warn`: notifies the author and restricts nothing.
* `premoderate`: content that the rules allow is held for review.
* `mute`: the author cannot post or edit.
* `ban`: the author cannot post, edit or like.

"""


class SanctionedAuthor(TypedDict):
    id: str
    """The ID of the author in your system. Empty after the author was erased."""
    name: NotRequired[str]
    """Accepted and ignored, so that you can send the same object as for a verdict."""


class StatementText(TypedDict):
    """A statement of reasons as plain text for the author."""

    restriction: str
    """What was restricted, where and for how long."""
    facts: str
    """What led to the decision."""
    reason: NotRequired[str]
    """The message of the rule or the moderator."""
    ground: str
    """The policy or the law."""
    automation: str
    """Whether automation was used to detect and to decide."""
    redress: str
    """How to appeal and to seek other redress."""


class Strike(TypedDict):
    """A rejection or removal that counts against its author. Its points are the policy's weight."""

    decisionId: Id
    kind: ItemKind
    subject: Id
    policy: PolicyRef
    at: str
    expiresAt: str


class StrikeRecord(TypedDict):
    """An author's unexpired strikes in one space, newest first."""

    space: NotRequired[str]
    """Absent for the default space, and for one that you cannot read."""
    points: int
    strikes: list[Strike]


class StrikeThreshold(TypedDict):
    """The sanction for authors who reach a number of points."""

    points: int
    kind: Literal["warn", "premoderate", "mute", "ban"] | str
    hours: int
    """How long the sanction lasts."""
    automatic: NotRequired[bool]
    """Whether the server applies the sanction. Otherwise tickets suggest it."""


Time: TypeAlias = str
"""An RFC 3339 timestamp in UTC, with millisecond precision."""


class VerdictLabel(TypedDict):
    name: str
    score: float
    """The rule's confidence in the label."""


class Attempt(TypedDict):
    at: Time
    status: NotRequired[int]
    """The HTTP status code of the receiver's response. Omitted if there was no response."""
    error: NotRequired[str]
    """The reason the attempt failed. Omitted if the event was delivered."""
    millis: int


class Delivery(TypedDict):
    state: Literal["waiting", "delivered", "refused", "dropped", "kept"] | str
    tries: int
    firstAttemptAt: NotRequired[Time]
    nextAttemptAt: NotRequired[Time]
    attempts: NotRequired[list[Attempt]]
    """The last 10 delivery attempts, oldest first."""


WebhookEventType: TypeAlias = (
    Literal[
        "item.decided",
        "item.held",
        "item.appealed",
        "item.reported",
        "item.edited",
        "account.suspended",
        "account.restored",
        "rule.changed",
        "rule.quarantined",
        "item.deleted",
        "thread.locked",
        "thread.unlocked",
        "thread.pinned",
        "thread.unpinned",
        "author.erased",
        "sanction.created",
        "sanction.lifted",
        "thread.moved",
        "notice.decided",
        "ticket.opened",
        "ticket.urgent",
        "server.problem",
    ]
    | str
)
"""
The type of a webhook event:

* `item.decided`: An item received a moderation decision.
* `item.held`: An item was held for review.
* `item.appealed`: An author appealed a rejection.
* `item.reported`: A user reported an item.
* `item.edited`: A moderator edited an item.
* `item.deleted`: A post, a comment or an external item was deleted. A webhook created before cluster format 6
  receives this type only if its `events` list includes it.
* `thread.locked`, `thread.unlocked`, `thread.pinned`, `thread.unpinned`: A moderator changed a thread. Older
  webhooks receive these types under the same condition as `item.deleted`.
* `thread.moved`: A moderator moved a thread to another space. The same condition applies to older webhooks.
* `author.erased`: An external author was erased. Older webhooks receive this type under the same condition.
* `sanction.created`: An author was sanctioned. No event is sent when the sanction expires at `until`.
* `sanction.lifted`: A sanction was lifted before its end.
* `notice.decided`: The outcome of a legal notice has changed. The same condition applies to older webhooks.
* `account.suspended`: An account was suspended.
* `account.restored`: A suspension was lifted early.
* `rule.changed`: A plugin version started or stopped running as a rule.
* `rule.quarantined`: A plugin version was quarantined.
* `ticket.opened`: A ticket was opened, or a member reopened their support request. A webhook receives this type
  and the next two only if its `events` list includes them.
* `ticket.urgent`: A ticket was opened as urgent, became urgent, or was escalated.
* `server.problem`: A health check failed. The webhook of a space cannot subscribe to this type.

"""


class WebhookReplay(TypedDict):
    since: NotRequired[Time]
    event: NotRequired[Id]


class AuthorEventData(TypedDict):
    author: EventAuthor


class AuthorLabel(TypedDict):
    """A name that marks an external author (`author`) or an account (`user`) in one space."""

    author: NotRequired[SanctionedAuthor]
    user: NotRequired[Id]
    space: NotRequired[str]
    """Omitted for the default space."""
    name: str
    by: NotRequired[Id]
    """The moderator who set the label."""
    byName: NotRequired[str]
    rule: NotRequired[str]
    """The plugin that set the label."""
    match: NotRequired[str]
    """The plugin's named rule that set the label."""
    decision: NotRequired[Id]
    """The decision that set the label. Omitted for a stateless check."""
    createdAt: Time
    expiresAt: NotRequired[Time]
    """Omitted if the label has no end."""


class AuthorLabelList(TypedDict):
    items: list[AuthorLabel]
    next: NotRequired[Cursor]


class AuthorNote(TypedDict):
    id: Id
    space: NotRequired[str]
    """Omitted for the default space."""
    text: str
    by: NotRequired[Id]
    byName: NotRequired[str]
    createdAt: Time


class AuthorNoteList(TypedDict):
    items: list[AuthorNote]


class ContextMessage(TypedDict):
    id: str
    """Your ID for the message."""
    author: ItemAuthor
    """Only `id` and `name` are stored."""
    text: NotRequired[str]


class EventAccount(TypedDict):
    id: Id


class EventEnvelope(TypedDict):
    """The fields that all webhook events have."""

    specversion: Literal["1.0"] | str
    id: Id
    source: str
    """The site that sent the event."""
    subject: NotRequired[str]
    """Events with the same subject are delivered in order."""
    time: Time
    datacontenttype: Literal["application/json"] | str


class EventItem(TypedDict):
    id: str
    """The ID of the item. For external content, this is the ID in the external system."""
    space: NotRequired[str]
    """The item's space, for external content."""
    kind: Literal["post", "comment", "text"] | str
    revision: int
    postId: NotRequired[Id]
    author: str
    """The ID of the author. For external content, this is the ID in the external system."""
    type: NotRequired[str]
    """The `type` of external content, if it has one. Missing in `item.deleted`."""


class EventNotice(TypedDict):
    reference: Id
    category: PolicyCategory
    outcome: NotRequired[NoticeOutcome]
    detail: NotRequired[OutcomeDetail]
    policy: NotRequired[PolicyRef]


class EventSanction(TypedDict):
    id: Id
    kind: Literal["warn", "premoderate", "mute", "ban"] | str
    author: NotRequired[Author]
    """The external author. For an account, the event has `account` instead."""
    space: NotRequired[str]
    serverWide: NotRequired[bool]


class EventTicket(TypedDict):
    """The ticket that the event is about, as it was at the time of the event."""

    id: Id
    kind: Literal["held", "report", "support", "appeal", "rule"] | str
    priority: Literal["low", "normal", "urgent"] | str
    space: NotRequired[str]
    """The slug of the ticket's space. Omitted for the default space."""
    reports: NotRequired[int]
    """The number of reporters."""
    raid: NotRequired[bool]
    """Whether the ticket is about all copies of a raid."""
    escalated: NotRequired[bool]
    """Whether a moderator escalated the ticket to the operators."""


class ExternalAppeal(TypedDict):
    id: str
    """Your ID for the item."""
    author: ExternalPerson
    reason: str
    """Why the item should be published."""


class ExternalDecision(TypedDict):
    id: str
    """Your ID for the item."""
    decision: Literal["approve", "reject"]
    reason: NotRequired[str]
    """The reason for a rejection. One that mentions spam makes the item a training example for the spam rule."""
    policy: NotRequired[str]
    """The ID of the policy that a rejection cites, so that the space can learn it. Ignored with an approval."""
    author: NotRequired[ExternalPerson]
    """Needed only if several authors have an item with this ID."""
    revision: NotRequired[int]
    """Defaults to the newest stored revision."""


class Message(TypedDict):
    text: str
    at: Time


class ExternalTicket(TypedDict):
    """A ticket about external content. It names no reporter and no moderator."""

    id: Id
    kind: Literal["held", "report", "appeal"] | str
    state: Literal["open", "closed"] | str
    outcome: NotRequired[
        Literal["approve", "reject", "answered", "superseded", "withdrawn"] | str
    ]
    item: NotRequired[str]
    """Your ID for the item."""
    sanction: NotRequired[Id]
    """In place of `item`, the sanction that an appeal is against."""
    revision: int
    reports: NotRequired[int]
    """The number of distinct reporters, up to 100."""
    reference: NotRequired[Id]
    """Identifies the legal notice that this request has sent."""
    createdAt: Time
    reason: NotRequired[str]
    """What the author wrote in an appeal. In an author's history, also what they wrote in a report."""
    messages: NotRequired[list[Message]]
    """The moderators' replies to an appeal."""


ItemContext: TypeAlias = list[ContextMessage]
"""
The conversation around the item, oldest first, from your own records. It is stored only with a ticket, and only
moderators see it. The server keeps the newest 20 messages, and shortens the longest texts to fit into 16 KiB.

"""


class ItemEventData(TypedDict):
    item: EventItem
    move: NotRequired[EventMove]
    decision: NotRequired[Id]
    reason: NotRequired[str]
    """An explanation that you can show to the author."""
    link: NotRequired[str]
    """The URL of a page about the event's subject."""


class ItemImage(TypedDict):
    """The facts about an image. Its size and format are missing if only hashes were sent."""

    sha256: NotRequired[str]
    """The SHA-256 hash of the file, as 64 hexadecimal digits."""
    pdq: NotRequired[str]
    """The PDQ hash of the upright image, as 64 hexadecimal digits."""
    quality: int
    """The quality of the PDQ hash."""
    alt: NotRequired[str]
    width: NotRequired[int]
    """In pixels, after the EXIF orientation is applied."""
    height: NotRequired[int]
    bytes: NotRequired[int]
    """The size of the file."""
    format: NotRequired[Literal["jpeg", "png", "gif", "webp"] | str]
    animated: NotRequired[bool]
    """Whether the file has more frames. Only the first frame is checked."""
    matches: NotRequired[list[ItemImageMatch]]
    """The closest entry of each hash list that matches."""
    stored: NotRequired[bool]
    """Whether moderators can see a copy."""
    storageError: NotRequired[str]
    """Why the server could not store a copy. The verdict is valid nonetheless."""


class LinkUse(TypedDict):
    """A stored link of an author. It identifies neither the address nor other authors."""

    kind: LinkKind
    lastUsedAt: Time


class ModerationRequest(TypedDict):
    id: str
    """The ID of the item in the external system."""
    revision: NotRequired[int]
    """The revision number, starting at 0 or 1. Increase it whenever the content changes. Defaults to 1."""
    title: NotRequired[str]
    images: NotRequired[list[JudgedImage]]
    text: NotRequired[str]
    """Required unless there is a `title`, a `type` or an image. Up to 20,000 characters. HTML can have 200,000 bytes, if its text and link targets stay within 20,000 characters."""
    format: NotRequired[Literal["text", "html"]]
    """The format of `text`, `parent.text` and the texts in `context`. HTML is evaluated and stored as the text that a reader sees, followed by hidden text and link targets. Defaults to `text`."""
    createdAt: NotRequired[str]
    """When this revision was written. Rules use it for rates and for the age of the account. Defaults to the time of the request, which also replaces a future time."""
    incumbent: NotRequired[Incumbent]
    language: NotRequired[str]
    """A BCP 47 language tag. The verdict's `reason` is in this language if the server has a translation."""
    author: ItemAuthor
    link: NotRequired[str]
    """A URL where moderators can view the content in context. App links, such as `mygame://match/7`, are displayed as plain text."""
    keep: NotRequired[bool]
    """Whether to store the decision and send held content to the review queue."""
    timeoutMs: NotRequired[int]
    """The timeout for the whole request, including authentication, in milliseconds. 0 means the standard request timeout."""
    onTimeout: NotRequired[Literal["allow", "flag", "hold", "reject"]]
    """The action to return if `timeoutMs` expires. If omitted, a timeout returns 503."""
    kind: NotRequired[Literal["post", "comment"]]
    """How rules treat the content. Defaults to `post` if the item has a title, and to `comment` otherwise."""
    parent: NotRequired[ItemParent]
    type: NotRequired[ItemType]
    attributes: NotRequired[ItemAttributes]
    context: NotRequired[ItemContext]


class NewAuthorLabel(TypedDict):
    author: NotRequired[SanctionedAuthor]
    user: NotRequired[Id]
    name: str
    """Lowercase letters, digits, hyphens and underscores, in at most 40 bytes."""
    days: NotRequired[int]
    """How long the label lasts. If it is omitted or 0, the label has no end."""


class NewAuthorNote(TypedDict):
    author: NotRequired[SanctionedAuthor]
    user: NotRequired[Id]
    text: str


class NewPolicy(TypedDict):
    """By default, `reason` is the name, `weight` 1, `severity` medium and `category` other_violation_tc."""

    name: str
    """Shown in menus and in statements of reasons."""
    weight: NotRequired[int]
    """The strike points. With 0, a violation is no strike."""
    severity: NotRequired[Literal["low", "medium", "high"]]
    """Reports of severe violations come first in the queue."""
    category: NotRequired[PolicyCategory]
    law: NotRequired[str]
    """The legal provision, if the content is illegal."""
    reason: NotRequired[str]
    """The sentence that the author reads."""
    description: NotRequired[str]
    """What is not allowed."""
    rules: NotRequired[list[str]]
    """The plugins that enforce the policy, as `toxicity` or, for one of its labels, `toxicity:threat`."""


class NewSanction(TypedDict):
    """
    Provide either `author` or `user`. Without `hours` or `until`, a warning lasts 30 days, and other kinds last
    until they are lifted.

    """

    author: NotRequired[SanctionedAuthor]
    user: NotRequired[Id]
    """The ID of an account."""
    kind: SanctionKind
    hours: NotRequired[float]
    """The duration, which must be above 0. Fractions are allowed."""
    until: NotRequired[Time]
    """The end, instead of `hours`."""
    reason: NotRequired[str]
    """Shown to the author. Required unless `policy` is set."""
    policy: NotRequired[str]
    """The ID of the policy that the author violated."""
    removeContent: NotRequired[bool]
    """For a ban: also remove all of the author's content, and close the open tickets about it."""


class NewWebhook(TypedDict):
    url: NotRequired[str]
    """The `https` or `http` endpoint URL that receives events. Without a URL, events are stored but not sent."""
    space: NotRequired[str]
    """The slug or ID of the space to receive content events for. Defaults to the API key's space if it has one, and to the whole server otherwise. Cannot be changed later."""
    events: NotRequired[list[WebhookEventType]]
    """
    The event types to subscribe to. To subscribe to all types except `ticket.opened`, `ticket.urgent` and
    `server.problem`, send an empty list, or omit the field when you create the webhook. A chat webhook
    announces all tickets, or only urgent ones if the list is `[ticket.urgent]`.

    """
    enabled: NotRequired[bool]
    """Whether events are sent."""
    format: NotRequired[
        Literal[
            "cloudevents", "slack", "mattermost", "discord", "telegram", "text", "ntfy"
        ]
    ]
    """
    The chat service to post to. `mattermost` is a synonym of `slack`, and `ntfy` of `text`. For `telegram`, the
    URL needs the query parameter `chat_id`. The default is `cloudevents`, which sends signed events. The format
    cannot be changed.

    """


class NoticeEventData(TypedDict):
    notice: EventNotice
    item: NotRequired[EventItem]
    undone: NotRequired[bool]
    """Whether the decision was undone. The notice then has no `outcome`."""
    link: NotRequired[str]
    """The URL of a page about the event's subject."""


class NoticeSender(TypedDict):
    """Makes a report a legal notice. You answer the sender, with the outcome from the event `notice.decided`."""

    category: NotRequired[PolicyCategory]
    name: NotRequired[str]
    """The sender's name. A notice may be anonymous."""
    email: NotRequired[str]
    """Where the sender gets the receipt and the answer. It is optional."""
    goodFaith: bool
    """Must be `true`. The sender believes that the notice is accurate and complete."""


class Policy(TypedDict):
    """One version of a policy."""

    id: str
    """The policy's ID."""
    version: int
    space: NotRequired[str]
    """The space that wrote this version. Absent for the server's."""
    name: str
    """Shown in menus and in statements of reasons."""
    weight: int
    """The strike points. With 0, a violation is no strike."""
    severity: Literal["low", "medium", "high"] | str
    """Reports of severe violations come first in the queue."""
    category: PolicyCategory
    law: NotRequired[str]
    """The legal provision, if the content is illegal."""
    reason: str
    """The sentence that the author reads."""
    description: NotRequired[str]
    """What is not allowed."""
    rules: NotRequired[list[str]]
    """The plugins that enforce the policy, as `toxicity` or, for one of its labels, `toxicity:threat`."""
    since: NotRequired[str]
    """When this version was saved. Absent if it was never edited."""


class ProblemEvent(EventEnvelope):
    """A health check of the server failed."""

    type: Literal["server.problem"]
    data: ProblemEventData


class RuleEventData(TypedDict):
    rule: EventRule
    reason: NotRequired[str]
    until: NotRequired[Time]
    link: str
    """The URL of a page about the event's subject."""


class Sanction(TypedDict):
    id: Id
    kind: SanctionKind
    state: Literal["active", "expired", "lifted"] | str
    author: NotRequired[SanctionedAuthor]
    user: NotRequired[Id]
    """The account, unless the author is external."""
    space: NotRequired[str]
    """The space in which the sanction applies. Omitted for the default space."""
    inaccessible: NotRequired[bool]
    """Whether you cannot read the space. `space` is then omitted."""
    serverWide: NotRequired[bool]
    """Whether the sanction applies in all spaces."""
    noticeTickets: NotRequired[list[Id]]
    """The tickets with legal notices about the content that an undo would restore. Only a GET of one sanction by a moderator has them."""
    reason: NotRequired[str]
    policy: NotRequired[str]
    """The ID of the policy that the reason cites."""
    createdAt: Time
    until: NotRequired[Time]
    """Omitted if the sanction lasts until it is lifted."""
    automatic: NotRequired[bool]
    """Whether a strike threshold applied the sanction."""
    liftedAt: NotRequired[Time]
    appeal: NotRequired[Id]
    """The ticket of the author's appeal."""
    content: NotRequired[Content]
    """The progress of a ban that removes content."""
    by: NotRequired[Id]
    """Who applied the sanction. Visible to moderators only."""
    liftedBy: NotRequired[Id]
    """Visible to moderators only."""
    ticket: NotRequired[Id]
    """The ticket from which it was applied. Visible to moderators only."""


class SanctionList(TypedDict):
    items: list[Sanction]
    next: NotRequired[Cursor]


class Statement(TypedDict):
    """The statement of reasons for a restriction, with the facts that Article 17 of the DSA lists."""

    id: NotRequired[Id]
    """The ID of the decision or the sanction."""
    restriction: (
        Literal[
            "held",
            "rejected",
            "hidden",
            "removed",
            "warn",
            "premoderate",
            "mute",
            "ban",
        ]
        | str
    )
    """`hidden` and `removed` are `held` and `rejected` for content that was already published."""
    space: NotRequired[str]
    inaccessible: NotRequired[bool]
    """Whether you cannot read the space. `space` is then omitted."""
    serverWide: NotRequired[bool]
    """Whether a sanction applies in all spaces."""
    part: NotRequired[Literal["name", "bio", "picture"] | str]
    """The part of a profile that was removed."""
    kind: NotRequired[ItemKind]
    subject: NotRequired[Id]
    revision: NotRequired[int]
    at: NotRequired[str]
    until: NotRequired[str]
    """When a sanction ends. Absent if there is no end date."""
    source: NotRequired[
        Literal["report", "own_initiative", "strikes", "sanction", "notice"] | str
    ]
    """What led to the restriction. Absent for moderators' decisions from before cluster format 6."""
    policy: NotRequired[PolicyRef]
    points: NotRequired[int]
    """The points that the decision counts as a strike."""
    automatedDetection: bool
    """Whether a rule, a model or raid detection found the content."""
    automatedDecision: bool
    """Whether the decision was made without human review."""
    reversed: NotRequired[bool]
    """Whether the content was approved, or the sanction lifted, since."""
    url: NotRequired[str]
    """The page on which the author reads the statement and can appeal."""
    language: str
    """The language of `text`."""
    text: StatementText


class StrikeSettings(TypedDict):
    """How strikes count, and what follows from them."""

    days: int
    """The number of days after which a strike expires."""
    countRules: bool
    """Whether a rule's rejections are strikes. Off by default."""
    thresholds: list[StrikeThreshold]


class TestEvent(EventEnvelope):
    """A test event was requested."""

    type: Literal["webhook.test"]
    data: dict[str, Any]


class TicketEventData(TypedDict):
    ticket: EventTicket
    link: str
    """The URL of a page about the event's subject."""


class Verdict(TypedDict):
    id: NotRequired[str]
    """The ID of the item. Included in batch responses."""
    action: Literal["allow", "flag", "hold", "reject"] | str
    labels: list[VerdictLabel]
    hits: NotRequired[list[str]]
    """The words in the content that match terms of the rules that were triggered."""
    reason: NotRequired[str]
    """A one-sentence explanation to show to the author."""
    decision: NotRequired[Id]
    appeal: NotRequired[str]
    """The URL of a page where the author can appeal. Present if the item is stored and rejected. Share it only with the author."""
    timedOut: NotRequired[bool]
    """Whether the request timed out, in which case `action` is the request's `onTimeout` value. An item with `keep` is still evaluated, and the decision is sent as an event."""
    messages: NotRequired[list[str]]
    """Messages from rules for the author of published content. Show them privately. A rule sends one for each stored item, and an author gets at most 10 a day."""
    helpline: NotRequired[str]
    """Present if the author may intend to harm themselves. Show this URL to them privately."""
    modelResult: NotRequired[
        Literal[
            "violation",
            "clean",
            "unknown",
            "timeout",
            "queue_full",
            "error",
            "disabled",
        ]
        | str
    ]
    """Present if a stateless check was meant for the local model. With a value other than `violation` or `clean`, the model gave no usable answer."""
    places: NotRequired[list[HitPlace]]
    """The positions of the `hits` in the content."""
    by: NotRequired[Literal["moderator"] | str]
    """Present after human review."""
    sanction: NotRequired[Id]
    """The mute or ban that caused the rejection."""
    superseded: NotRequired[bool]
    """Whether a newer revision of the item is stored. If `true`, do not apply this verdict to the item."""
    trial: NotRequired[bool]
    """Whether the item is part of a trial. If `true`, `action` repeats that of `incumbent`, or is `allow` without one."""
    images: NotRequired[list[ItemImage]]
    """The facts about the item's images, in the order in which they were sent."""
    error: NotRequired[ItemError]


class VerdictList(TypedDict):
    items: list[Verdict]


class Webhook(TypedDict):
    id: Id
    url: str
    """The endpoint URL. Empty if events are stored but not sent. For a chat webhook, only the scheme and the host."""
    format: NotRequired[Literal["slack", "discord", "telegram", "text"] | str]
    """The format of a chat webhook. Omitted for a webhook that sends CloudEvents."""
    warning: NotRequired[str]
    """A likely mistake in the setup: a chat webhook without `public.url`, or a chat service's URL without `format`."""
    space: NotRequired[str]
    events: list[WebhookEventType]
    """The subscribed event types. An empty list means all types except `ticket.opened`, `ticket.urgent` and `server.problem`."""
    createdAt: Time
    enabled: bool
    offSince: NotRequired[Time]
    offReason: NotRequired[str]
    """The reason the webhook was disabled."""
    needsSecret: NotRequired[bool]
    """Whether the signing secret was lost in a restore. If `true`, rotate the secret before you enable the webhook. For a chat webhook, set `url` again instead."""
    oldSecretUntil: NotRequired[Time]
    secret: NotRequired[str]
    """The signing secret that the receiver uses to verify signatures. Returned only when it is created or rotated."""
    holder: NotRequired[Id]
    """The person who last saw the secret or adopted the credential. Omitted if unknown."""
    paused: NotRequired[bool]
    """Whether the credential is paused, because its holder is banned, disabled, deleted or no longer an operator."""
    pausesAt: NotRequired[Time]
    """When the credential will be paused, if its holder had left before the upgrade to cluster format 12."""
    waiting: int
    """The number of events waiting to be sent."""
    delivered: int
    """The number of events delivered."""
    refused: int
    """The number of events that were abandoned because the receiver refused them for 3 days while accepting other events."""
    dropped: int
    """The number of events that were not sent because more than 50,000 were pending. These events still appear in the event list."""
    droppedAt: NotRequired[Time]
    arrivedAt: NotRequired[Time]
    failingAt: NotRequired[Time]
    failure: NotRequired[str]
    """The reason the last delivery attempt failed. Present while no deliveries succeed."""


class WebhookList(TypedDict):
    items: list[Webhook]


class AccountEventData(TypedDict):
    account: EventAccount
    reason: NotRequired[str]
    """An explanation that you can show to the author."""
    until: NotRequired[Time]
    link: str
    """The URL of a page about the event's subject."""


class AuthorEvent(EventEnvelope):
    """An external author was erased."""

    type: Literal["author.erased"]
    data: AuthorEventData


class DecisionEventData(TypedDict):
    item: EventItem
    action: Literal["allow", "flag", "hold", "reject"] | str
    by: Literal["rules", "moderator"] | str
    caller: NotRequired[bool]
    """Whether your own system reported this decision, and so has nothing to apply."""
    decision: NotRequired[Id]
    reason: NotRequired[str]
    """An explanation that you can show to the author."""
    labels: NotRequired[list[VerdictLabel]]
    messages: NotRequired[list[str]]
    """Messages from rules for the author of the published item. No other event repeats them."""
    appeal: NotRequired[str]
    """The URL of a page where the author can appeal. Share it only with the author."""
    statement: NotRequired[Statement]
    undone: NotRequired[bool]
    """Whether a moderator undid a decision. The event describes the restored state."""
    link: NotRequired[str]
    """The URL of a page about the event's subject."""


class ExternalItem(TypedDict):
    id: str
    """Your ID for the item."""
    revision: int
    author: ItemAuthor
    title: NotRequired[str]
    text: str
    """Empty after the space's retention period, or if the item has none."""
    type: NotRequired[ItemType]
    attributes: NotRequired[ItemAttributes]
    images: NotRequired[list[ItemImage]]
    """The facts about the item's images, in the order in which they were sent."""
    language: NotRequired[str]
    link: NotRequired[str]
    parent: NotRequired[ItemParent]
    action: Literal["allow", "flag", "hold", "reject"] | str
    """The action that currently counts."""
    labels: list[VerdictLabel]
    messages: NotRequired[list[str]]
    """The messages that rules have sent to the author about this revision, if it is published."""
    reason: NotRequired[str]
    """An explanation that you can show to the author."""
    decision: Id
    by: NotRequired[Literal["moderator"] | str]
    """Present after human review."""
    appeal: NotRequired[str]
    """The URL of the appeal page, if the item is rejected."""
    statement: NotRequired[Statement]
    trial: NotRequired[bool]
    """Whether `action` is that of your own filter during a trial."""
    superseded: NotRequired[bool]
    """Whether a newer revision is stored."""
    createdAt: Time
    decidedAt: Time
    tickets: NotRequired[list[ExternalTicket]]
    """The newest 20 tickets about all revisions, oldest first. An author's history omits them."""
    noticeTickets: NotRequired[list[Id]]
    """The tickets that have legal notices. Read them before you approve a removed item."""


class ExternalReport(TypedDict):
    """Either `reporter` or `notice` is required."""

    id: str
    """Your ID for the item."""
    author: ItemAuthor
    revision: NotRequired[int]
    """Defaults to the newest stored revision, or to 1."""
    reporter: NotRequired[ExternalPerson]
    notice: NotRequired[NoticeSender]
    reason: NotRequired[str]
    """What the reporter says, in up to 4,000 characters, or the explanation of a notice. Required without `policy`."""
    policy: NotRequired[str]
    """The ID of the policy that the reporter chose."""
    text: NotRequired[str]
    """The content, as in a check. A revision that is not stored needs a text, a title, a type or an image. Moderators also see a text that differs from the stored one."""
    title: NotRequired[str]
    language: NotRequired[str]
    link: NotRequired[str]
    parent: NotRequired[ItemParent]
    type: NotRequired[ItemType]
    attributes: NotRequired[ItemAttributes]
    context: NotRequired[ItemContext]
    images: NotRequired[list[JudgedImage]]
    format: NotRequired[Literal["text", "html"]]
    """As in a check."""
    kind: NotRequired[Literal["post", "comment"]]
    """As in a check."""
    createdAt: NotRequired[str]
    """When this revision was written."""
    keep: NotRequired[bool]
    """Has no effect, because a reported item is always stored."""
    incumbent: NotRequired[Incumbent]
    timeoutMs: NotRequired[int]
    """Has no effect on a report."""
    onTimeout: NotRequired[Literal["allow", "flag", "hold", "reject"]]
    """Has no effect on a report."""


class ItemEvent(EventEnvelope):
    """Something other than a decision happened to content."""

    type: Literal[
        "item.appealed",
        "item.reported",
        "item.edited",
        "item.deleted",
        "thread.locked",
        "thread.unlocked",
        "thread.pinned",
        "thread.unpinned",
        "thread.moved",
    ]
    data: ItemEventData


class ModerationBatch(TypedDict):
    items: list[ModerationRequest]
    partial: NotRequired[bool]
    """Whether an invalid item gets an `error` in its verdict instead of failing the whole request."""


class NoticeEvent(EventEnvelope):
    """The outcome of a legal notice has changed."""

    type: Literal["notice.decided"]
    data: NoticeEventData


class PolicySet(TypedDict):
    """The policies that are in force."""

    inherited: bool
    """Whether a space uses the server's policies."""
    policies: list[Policy]
    strikes: StrikeSettings


class RuleEvent(EventEnvelope):
    """A plugin version started or stopped running."""

    type: Literal["rule.changed", "rule.quarantined"]
    data: RuleEventData


class SanctionEventData(TypedDict):
    sanction: EventSanction
    account: NotRequired[EventAccount]
    reason: NotRequired[str]
    """An explanation that you can show to the author."""
    until: NotRequired[Time]
    statement: NotRequired[Statement]
    link: str
    """The URL of a page about the event's subject."""


class TicketEvent(EventEnvelope):
    """A ticket was opened or became urgent."""

    type: Literal["ticket.opened", "ticket.urgent"]
    data: TicketEventData


class AccountEvent(EventEnvelope):
    """An account was banned from the server, or its ban was lifted."""

    type: Literal["account.suspended", "account.restored"]
    data: AccountEventData


class DecisionEvent(EventEnvelope):
    """Content was approved, rejected or held."""

    type: Literal["item.decided", "item.held"]
    data: DecisionEventData


class ExternalAuthor(TypedDict):
    id: str
    """Your ID for the author."""
    counts: AuthorCounts
    strikes: StrikeRecord
    sanctions: list[Sanction]
    """The active and the recent sanctions."""
    labels: NotRequired[list[AuthorLabel]]
    """The author's labels that are in force."""
    notes: NotRequired[list[AuthorNote]]
    links: NotRequired[list[LinkUse]]
    items: list[ExternalItem]
    """The stored revisions."""
    tickets: list[ExternalTicket]
    """The author's own reports and appeals, and the tickets of their held items."""
    next: NotRequired[Cursor]


class SanctionEvent(EventEnvelope):
    """A sanction was applied or lifted."""

    type: Literal["sanction.created", "sanction.lifted"]
    data: SanctionEventData


WebhookEvent: TypeAlias = (
    DecisionEvent
    | ItemEvent
    | AuthorEvent
    | SanctionEvent
    | NoticeEvent
    | AccountEvent
    | RuleEvent
    | TicketEvent
    | ProblemEvent
    | TestEvent
)
"""A `CloudEvent`, with the fields that its `type` has."""


class WebhookEntry(TypedDict):
    number: int
    """The sequence number of the event within the webhook, starting at 1."""
    event: WebhookEvent
    delivery: Delivery


class WebhookEntryList(TypedDict):
    items: list[WebhookEntry]
    next: NotRequired[Cursor]
