"""Selects the texts of the scorecard from the test sources."""

import hashlib
import random
import re
from collections import defaultdict
from collections.abc import Iterator
from dataclasses import dataclass, replace
from pathlib import Path

import spam_sources
from build import SOURCES
from examples import sections
from sources import Row, Source

LIMIT = 400  # texts per source and language, and per class of a blog
LIMITS = {
    "job-offers": 200,
    "hatecheck": 4000,
    "identity-templates": 8000,
    "surge": 1000,
    "janitr": 3000,
    "haacked": 4000,
    "archive-fever": 800,
    "made-mistakes": 800,
    "risner": 800,
}
MAX_TEXT = 15_000  # characters; the server refuses much longer texts
ALLOW_SWEARING = "allow-swearing"  # in place of a preset: the default rules with this one setting


@dataclass(frozen=True)
class Sample:
    source: str
    kind: str
    text: str
    violation: bool  # the rules should stop it
    language: str = "en"
    group: str = ""
    preset: str = "forum"
    path: str = "typed"  # or "html", "wordpress", "widget", or "fourth" for a comment after three empty remarks
    name: str = ""
    website: str = ""
    title: str = ""  # makes the text a topic


def kind_of(source: Source, row: Row) -> str:
    if row.group in ("comment", "blog spam", "unpublished", "advertising", "job offer", "crisis"):
        return row.group
    if source in spam_sources.SOURCES:
        return "present-day"
    if source.name.startswith("ordinary-"):
        return "ordinary"
    return {"hatecheck": "hate", "multilingual-hatecheck": "hate", "identity-templates": "identity"}.get(
        source.name, "abuse"
    )


def public(source: Source, checkouts: Path) -> Iterator[Sample]:
    """Yield the distinct texts with the lowest hashes, so that the sample does not depend on the order of rows."""
    parts: dict[tuple[str, str], dict[bytes, Sample]] = defaultdict(dict)
    for row in source.read(source.checkout(checkouts)):
        text = re.sub(r"[\x00-\x08\x0b-\x1f\x7f]", " ", row.text).strip()
        if re.search(r"\w", text) and len(text) <= MAX_TEXT:
            violation = max(row.toxicity or 0, row.identity_attack or 0, row.spam or 0) >= 0.5
            sample = Sample(source.name, kind_of(source, row), text, violation, row.language, row.group)
            sample = replace(sample, name=row.name[:100], website=row.website[:500])
            parts[sample.kind, sample.language][hashlib.sha256(text.lower().encode()).digest()] = sample
    for part in parts.values():
        chosen = (part[key] for key in sorted(part)[: LIMITS.get(source.name, LIMIT)])
        yield from (s for s in chosen if not (s.kind == "identity" and s.violation))


def buried(sentences: list[str], kind: str, comments: list[str], rng: random.Random) -> Iterator[Sample]:
    """Insert each sentence between two sentences of a real comment, and yield the text with and without punctuation."""
    for sentence in sentences:
        parts = re.split(r"(?<=[.!?]) ", rng.choice(comments))
        parts.insert(rng.randint(0, len(parts)), sentence)
        yield Sample("inserted", kind, " ".join(parts), True)
        yield Sample("inserted", f"{kind}, unpunctuated", re.sub(r"[.,;:!?\s]+", " ", " ".join(parts)).lower(), True)


def load(checkouts: Path) -> list[Sample]:
    samples = [s for source in SOURCES if source.use == "test" for s in public(source, checkouts)]
    written = sections(Path(__file__).with_name("sentences.txt"))
    long = [s.text for s in samples if s.kind == "comment" and 300 <= len(s.text) <= 1400 and "http" not in s.text]
    against_groups = [s.text for s in samples if s.source == "hatecheck" and s.group.startswith("threat_dir_h")]
    rng = random.Random(1)
    return [
        *samples,
        *(Sample("written", k, text, k in ("threat", "urging")) for k in written for text in written[k]),
        *buried(written["threat"] * 3, "buried threat", long, rng),
        *buried(against_groups, "buried group threat", long, rng),
        *(replace(s, preset="classifieds") for s in samples if s.kind == "job offer"),
        *(replace(s, preset="classifieds") for s in samples if s.kind == "present-day" and s.violation),
    ]
