"""Scores samples of the corpus with the Go implementation."""

import csv
import gzip
import json
import random
import subprocess
from collections import defaultdict
from dataclasses import dataclass
from pathlib import Path

import numpy as np
from numpy.typing import NDArray

ROOT = Path(__file__).parents[3]
CALIBRATION = ROOT / "internal/models/localmodel/calibration.json"
LABELS = ["toxicity", "severe_toxicity", "insult", "profanity", "threat", "identity_attack", "spam"]
ABUSE = [LABELS.index(label) for label in ["toxicity", "insult", "threat", "identity_attack"]]  # those that hold
SPAM = LABELS.index("spam")
HOLD = float(np.log(0.7 / 0.3))  # the server's threshold, as a logit
SHORT = 100  # characters; two such texts usually fit into one window


@dataclass
class Scored:
    row: dict[str, str]
    logits: NDArray[np.float64]
    detected: str  # the language, as the server sees it

    @property
    def positive(self) -> bool:
        return is_violation(self.row)


def is_violation(row: dict[str, str]) -> bool:
    return any(float(row[label] or 0) >= 0.5 for label in ["toxicity", "identity_attack", "spam"])


def sample(corpus: Path, use: str, limits: dict[str, int], default: int) -> list[dict[str, str]]:
    """Return up to a limit of rows per source and language."""
    parts = defaultdict(list)
    with gzip.open(corpus, "rt", encoding="utf-8", newline="") as file:
        for row in csv.DictReader(file):
            if row["use"] == use:
                parts[row["source"], row["language"]].append(row)
    rows = []
    for (source, _), part in parts.items():
        rows += random.Random(1).sample(part, min(len(part), limits.get(source, default)))
    return rows


def padded(rows: list[dict[str, str]], copies: int) -> list[dict[str, str]]:
    """Return copies of the short violations, each before or after a short harmless text in its language."""
    rng, short = random.Random(1), [row for row in rows if len(row["text"]) <= SHORT]
    harmless = defaultdict(list)
    for row in short:
        if not is_violation(row) and len(row["text"]) >= SHORT // 4:
            harmless[row["language"]].append(row["text"])
    result = []
    for row in short * copies:
        if is_violation(row) and row["language"] in harmless:
            parts = rng.sample([row["text"], rng.choice(harmless[row["language"]])], 2)
            result.append(row | {"text": " ".join(parts)})
    return result


def run(rows: list[dict[str, str]], *args: str) -> bytes:
    """Return the output of the command score."""
    command = ["go", "run", "./plugins/trainer/encoder/score", *args]
    texts = json.dumps([row["text"] for row in rows]).encode()
    return subprocess.run(command, cwd=ROOT, input=texts, stdout=subprocess.PIPE, check=True).stdout


def score(rows: list[dict[str, str]], *args: str) -> dict[str, list[Scored]]:
    """Score rows, and return them by source."""
    by_source = defaultdict(list)
    for row, r in zip(rows, json.loads(run(rows, *args)), strict=True):
        by_source[row["source"]].append(Scored(row, np.array(r["logits"]), r["language"]))
    return by_source
