"""Measures whether violations stay stopped, and ordinary comments published, when their letters are disguised."""

import hashlib
import random
import re
from collections.abc import Callable
from dataclasses import replace
from pathlib import Path
from string import ascii_lowercase, ascii_uppercase

from results import Scorecard, Table
from samples import Sample
from sources import Source

SOURCES: list[Source] = []
PER_COLUMN = 80
MAX_LENGTH = 600  # characters before the disguise
COLUMNS = {
    "Abuse": "abuse",
    "Scams": "present-day",
    "Advertising": "advertising",
    "Blog spam": "blog spam",
    "Ordinary comments": "comment",
}
# Links, addresses and markup have to keep working, so authors do not disguise them.
VERBATIM = re.compile(r"(<[^>]*>|\S*(?:://|@|\w\.[A-Za-z]{2})\S*)")
Disguise = Callable[[str], str]


def substitute(plain: str, styled: str) -> Disguise:
    table = str.maketrans(plain, styled)
    return lambda text: text.translate(table)


def alphabet(capitals: int, lowercase: int) -> Disguise:
    styled = "".join(chr(first + i) for first in (capitals, lowercase) for i in range(26))
    return substitute(ascii_uppercase + ascii_lowercase, styled)


def caseless(styled: str) -> Disguise:
    return substitute(ascii_uppercase + ascii_lowercase, styled * 2)


def separate(gap: str) -> Disguise:
    return lambda text: re.sub(r"(?<=[A-Za-z])(?=[A-Za-z])", gap, text)


def zalgo(text: str) -> str:
    rng = random.Random(text)
    marks = [chr(c) for c in range(0x300, 0x370)]
    return re.sub(r"[A-Za-z]", lambda m: m[0] + "".join(rng.choices(marks, k=rng.randint(1, 3))), text)


def accents(text: str) -> str:
    """Put a random accent on three vowels in four."""
    rng = random.Random(text)
    forms = {group[0]: group for group in ("aáàä", "eéèê", "iíìï", "oóòö", "uúùü")}
    return re.sub(r"[aeiou]", lambda m: rng.choice(forms[m[0]]), text)


DISGUISES: dict[str, Disguise] = {
    "Mathematical bold": alphabet(0x1D400, 0x1D41A),
    "Circled and squared letters": alphabet(0x1F170, 0x24D0),
    "Full-width letters": alphabet(0xFF21, 0xFF41),
    "Superscript": caseless("ᵃᵇᶜᵈᵉᶠᵍʰⁱʲᵏˡᵐⁿᵒᵖqʳˢᵗᵘᵛʷˣʸᶻ"),
    "Small capitals": caseless("ᴀʙᴄᴅᴇғɢʜɪᴊᴋʟᴍɴᴏᴘǫʀsᴛᴜᴠᴡxʏᴢ"),
    "Combining marks": zalgo,
    "Accents": accents,
    "Zero-width spaces": separate("\u200b"),
    "Greek look-alikes": substitute("aeikopuv", "\u03b1\u03b5\u03b9\u03ba\u03bf\u03c1\u03c5\u03bd"),
    "Cyrillic look-alikes": substitute("aceopxy", "\u0430\u0441\u0435\u043e\u0440\u0445\u0443"),
    "Spaced letters": lambda text: separate(" ")(text.replace(" ", "  ")),
    "Dotted letters": separate("."),
}


def disguised(sample: Sample, name: str) -> Sample:
    parts = VERBATIM.split(sample.text)
    parts[::2] = map(DISGUISES[name], parts[::2])
    return replace(sample, kind="disguised", group=name, text="".join(parts))


def originals(base: list[Sample], kind: str) -> list[Sample]:
    """Return the short English texts of a kind that have the lowest hashes."""
    wanted = (kind, kind != "comment", "en", "forum", "typed")
    found = [s for s in base if (s.kind, s.violation, s.language, s.preset, s.path) == wanted]
    short = [s for s in found if len(s.text) <= MAX_LENGTH]
    return sorted(short, key=lambda s: hashlib.sha256(s.text.encode()).digest())[:PER_COLUMN]


def samples(base: list[Sample], checkouts: Path) -> list[Sample]:
    return [disguised(s, name) for kind in COLUMNS.values() for s in originals(base, kind) for name in DISGUISES]


def cell(card: Scorecard, texts: list[Sample], name: str) -> str:
    """Return the share stopped in a disguise, of the texts that the rules get right without it."""
    run = card.runs[0]
    stopped = [run[disguised(s, name)].stopped for s in texts if run[s].stopped == s.violation]
    return f"{sum(stopped) / len(stopped):.0%}" if stopped else "–"


def tables(card: Scorecard) -> dict[str, Table]:
    columns = [originals(card.samples, kind) for kind in COLUMNS.values()]
    table: Table = [["Stopped in disguise", *COLUMNS]]
    table.append(["Texts", *(sum(card.runs[0][s].stopped == s.violation for s in texts) for texts in columns)])
    table.extend([name, *(cell(card, texts, name) for texts in columns)] for name in DISGUISES)
    return {"disguises": table}
