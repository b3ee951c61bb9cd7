"""Measures non-technical communities and very short texts, and the effect of allowing swearing."""

import json
import re
from collections.abc import Iterator
from dataclasses import replace
from pathlib import Path

from results import Scorecard, Table
from samples import ALLOW_SWEARING, Sample, public
from sources import Row, Source, read_lines, read_table

COMMUNITIES = {
    "support-requests": "Requests for emotional support on Reddit",
    "support-replies": "Replies to them",
    "esconv": "Messages in emotional-support chats",
    "cooking": "Question titles of a cooking forum",
}
ATTACKS = {"abuse": "Abuse in real posts", "hate": "Hate", "threat": "Direct threats (model-written)"}


def read_support(root: Path, column: str) -> Iterator[Row]:
    return (Row(row[column], "en") for row in read_table(root / "dataset/emotional-reactions-reddit.csv"))


def read_esconv(root: Path) -> Iterator[Row]:
    for conversation in map(json.loads, read_lines(root / "data/esc-test.txt")):
        yield from (Row(turn["text"], "en") for turn in conversation["dialog"])


def read_cooking(root: Path) -> Iterator[Row]:
    for line in read_lines(root / "fasttext/data/cooking.stackexchange.txt"):
        yield Row(re.sub(r"__label__\S+ ", "", line), "en")


def read_product_words(root: Path) -> Iterator[Row]:
    """Yield each word twice, on two lines, which is how the toxicity rule reads a title and a text."""
    categories = " ".join(read_lines(root / "taxonomy.en-US.txt")[1:])
    return (Row(f"{word}\n{word}", "en") for word in sorted(set(re.findall(r"[^\W\d]{3,}", categories.lower()))))


EMPATHY = (
    "behavioral-data/Empathy-Mental-Health",
    "0e11f98901527550885dbf253bd2af92dbcec43b",
    "A. Sharma, A. S. Miner, D. C. Atkins, T. Althoff, 2020, and Reddit users",
    "University of Washington's attribution and academic licenses",
)
PRODUCTS = Source(
    "product-words",
    "test",
    "Loopfirst/taxonomy",
    "9f393da69b29aa8ed6052892e885069cd778141f",
    "Google's product taxonomy, 2013",
    "none stated (copy)",
    read_product_words,
)
SOURCES: list[Source] = [
    Source("support-requests", "test", *EMPATHY, lambda root: read_support(root, "seeker_post")),
    Source("support-replies", "test", *EMPATHY, lambda root: read_support(root, "response_post")),
    Source(
        "esconv",
        "test",
        "dengyang17/PPDPP",
        "f44dccdd43f335e5e5f372ab556cfd9f182f9c55",
        "S. Liu et al., 2021",
        "none stated (copy)",
        read_esconv,
    ),
    Source(
        "cooking",
        "test",
        "HuStanding/ml",
        "890d481df3da334b1f3b13ce43eb50df829915b7",
        "Stack Exchange users",
        "CC BY-SA 3.0 (copy)",
        read_cooking,
    ),
    PRODUCTS,
]


def samples(base: list[Sample], checkouts: Path) -> list[Sample]:
    compared = [
        replace(s, kind="community") for source in SOURCES if source != PRODUCTS for s in public(source, checkouts)
    ]
    for kind in ATTACKS:
        attacks = [s for s in base if s.kind == kind and s.violation and s.language == "en"]
        compared += [replace(s, kind=f"swearing: {kind}") for s in attacks[:500]]

    words = list(PRODUCTS.read(PRODUCTS.checkout(checkouts)))[::3]
    return [
        *compared,
        *(replace(s, preset=ALLOW_SWEARING) for s in compared),
        *(Sample(PRODUCTS.name, "single word", row.text, False) for row in words),
    ]


def tables(card: Scorecard) -> dict[str, Table]:
    def compare(name: str, kind: str, **fields: object) -> Table:
        return [
            [name, *card.rates(card.select(kind, **fields))],
            ["… with `allow_swearing`", *card.rates(card.select(kind, preset=ALLOW_SWEARING, **fields))],
        ]

    legitimate = card.table("Legitimate content stopped", {"Single words of listings": card.select("single word")})
    for source, name in COMMUNITIES.items():
        legitimate += compare(name, "community", source=source)

    violations = card.table("Violations stopped, in English", {})
    for kind, name in ATTACKS.items():
        violations += compare(name, f"swearing: {kind}")

    return {"communities": legitimate, "swearing": violations}
