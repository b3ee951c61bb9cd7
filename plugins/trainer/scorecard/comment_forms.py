"""Measures what a blog's comment form receives, on each path to the rules."""

import random
import re
import string
from collections.abc import Iterator
from dataclasses import replace
from pathlib import Path

import comment_sources
from blog_forms import HOST
from results import Scorecard, Table, percent
from samples import Sample, public
from sources import Source

KIND = "further blog"
SOURCES: list[Source] = [
    comment_sources.blog(
        "archive-fever", "test", "EdwinWenink/archive_fever", "091e1e6ba417b631fa6bab48b7ad2cb9d69b37dd"
    ),
    *(source for source in comment_sources.SOURCES if source.name in ("made-mistakes", "risner")),
]
PATHS = {"typed": "As typed", "wordpress": "WordPress", "html": "As HTML", "widget": "No website", "fourth": "Fourth"}
MARKUP = re.compile(r"<a\s[^>]*href|\[(url|link)", re.IGNORECASE)


def probes(names: list[str]) -> Iterator[Sample]:
    """Generate the two kinds of text with which programs test a form: random letters, and a full name."""
    rng = random.Random(1)
    full_names = sorted({name for name in names if re.fullmatch(r"\w+ \w+", name)})
    for full_name in rng.sample(full_names, min(len(full_names), 100)):
        name, text = ("".join(rng.choices(string.ascii_letters, k=rng.randint(8, 16))) for _ in range(2))
        yield Sample("generated", "probe", text, True, name=name)
        yield Sample("generated", "probe", full_name, True, name=full_name.split()[0])


def samples(base: list[Sample], checkouts: Path) -> list[Sample]:
    received = [s for s in base if s.kind in ("comment", "blog spam", "unpublished")]
    generated = list(probes([s.name for s in received if s.kind == "comment"]))
    added = generated + [replace(s, kind=KIND) for source in SOURCES for s in public(source, checkouts)]
    return added + [replace(s, path=path) for s in received + added for path in PATHS if path != "typed"]


def tables(card: Scorecard) -> dict[str, Table]:
    return {
        "comment forms": by_path(card, card.select("comment", "blog spam", "unpublished", "probe")),
        "further blogs": by_path(card, card.select(KIND)),
    }


def by_path(card: Scorecard, received: list[Sample]) -> Table:
    spam = [s for s in received if s.group == "blog spam"]
    comments = [s for s in received if s.group == "comment"]
    rows = {
        "Blog spam": spam,
        "… with link markup": [s for s in spam if MARKUP.search(s.text)],
        "… with a bare link": [s for s in spam if HOST.search(s.text) and not MARKUP.search(s.text)],
        "… with only a website": [s for s in spam if not HOST.search(s.text)],
        "Unpublished, without a link or a website": [s for s in received if s.group == "unpublished"],
        "Tests of the form (generated)": [s for s in received if s.kind == "probe"],
        "Published comments": comments,
        "… with a website and no link": [s for s in comments if s.website and not HOST.search(s.text)],
    }

    table: Table = [["Stopped by the rules", "Texts", *PATHS.values()]]
    for name, part in rows.items():
        if not part:
            continue
        rates = (percent([card.runs[0][replace(s, path=path)].stopped for s in part]) for path in PATHS)
        table.append([name, f"{len(part):,}", *rates])
    return table
