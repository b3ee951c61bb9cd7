"""Merges all labeled text into one file, which the spam rule's trainer and the local model's trainer read.

The columns are use (train, validation or test), source, language, group, the labels and text. An empty label is
unknown. Test rows come only from sources that have no other use.
"""

import argparse
import csv
import dataclasses
import gzip
import hashlib
import html
import re
from collections.abc import Iterator
from pathlib import Path

import abuse_sources
import comment_sources
import spam_sources
from examples import written
from sources import Source, read_table

LABELS = ["toxicity", "severe_toxicity", "insult", "profanity", "threat", "identity_attack", "spam"]
COLUMNS = ["use", "source", "language", "group", *LABELS, "text"]
LANGUAGES = {"germeval": "de", "told-br": "pt", "mlma-fr": "fr"}
ROOT = Path(__file__).parents[3]
SOURCES = abuse_sources.SOURCES + spam_sources.SOURCES + comment_sources.SOURCES
Record = dict[str, object]


def use_of(text: str, fold: str | None = None) -> str:
    """Return "train" for folds 0 to 8 and "validation" for fold 9, on which no model is trained."""
    number = int(fold) if fold else int.from_bytes(hashlib.sha256(text.encode()).digest()[:4], "big") % 10
    return "validation" if number == 9 else "train"


def toxicity_data(folder: Path) -> Iterator[Record]:
    for name in ["train", "extra-train", "more-languages"]:
        with gzip.open(folder / f"{name}.csv.gz", "rt", encoding="utf-8", newline="") as file:
            for row in csv.DictReader(file):
                if row["source"] != "foreign":  # it overlaps the German, Portuguese and French sources
                    use = use_of(row["text"], row.pop("fold", None))
                    yield {"use": use, "language": LANGUAGES.get(row["source"], "en"), "spam": 0, **row}
    for row in read_table(folder / "perspective-scores.csv"):
        yield {"use": "validation", "source": "perspective", "language": "en", **row}


def youtube() -> Iterator[Record]:
    for path in sorted((ROOT / "examples/data").glob("Youtube*.csv")):
        for row in read_table(path):
            text = html.unescape(re.sub(r"<[^>]*>", " ", row["CONTENT"])).replace("\ufeff", "")
            yield {"use": "train", "source": "youtube", "language": "en", "spam": row["CLASS"], "text": text}


def public(source: Source, checkouts: Path) -> Iterator[Record]:
    for row in source.read(source.checkout(checkouts)):
        use = use_of(row.text) if source.use == "train" else source.use
        yield {"use": use, "source": source.name, **dataclasses.asdict(row)}


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("data", type=Path, help="the folder with the toxicity rule's training data")
    parser.add_argument("checkouts", type=Path, help="the folder with the public repositories, as OWNER/NAME")
    parser.add_argument("output", type=Path)
    args = parser.parse_args()
    rows = [*toxicity_data(args.data), *youtube(), *({"use": use_of(line), **row} for line, row in written())]
    for source in SOURCES:
        rows.extend(public(source, args.checkouts))
    seen: set[str] = set()
    with gzip.open(args.output, "wt", compresslevel=1, encoding="utf-8", newline="") as file:
        writer = csv.DictWriter(file, COLUMNS, extrasaction="ignore")
        writer.writeheader()
        # A text that occurs twice keeps its first use, so that no training text is tested.
        for row in sorted(rows, key=lambda row: ["train", "validation", "test"].index(str(row["use"]))):
            key = " ".join(str(row["text"]).lower().split())
            if key and (key not in seen or row["source"] == "perspective"):
                seen.add(key)
                writer.writerow(row)
    print(f"Wrote {len(seen)} texts to {args.output}")


if __name__ == "__main__":
    main()
