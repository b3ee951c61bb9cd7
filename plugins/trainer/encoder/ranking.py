"""Compares the model with and without its early exits on the test sources, by language."""

import json
import random
import sys
from collections import defaultdict
from pathlib import Path

import numpy as np
from numpy.typing import NDArray

from scoring import ABUSE, CALIBRATION, HOLD, SPAM, Scored, padded, sample, score

LIMITS = {"identity-templates": 0, "hatecheck": 800}
LEAST_POSITIVES = 20
PADDED = 3000


def labeled(corpus: Path) -> list[dict[str, str]]:
    """Return test rows of the sources that have abuse or spam."""
    rows, result = sample(corpus, "test", LIMITS, 400), []
    for labels in [["toxicity", "identity_attack"], ["spam"]]:
        sources = {row["source"] for row in rows if any(float(row[label] or 0) >= 0.5 for label in labels)}
        result += [row | {"kind": labels[0]} for row in rows if row["source"] in sources and any(map(row.get, labels))]
    return result


def worst(results: list[Scored], labels: list[int]) -> NDArray[np.float64]:
    offsets = json.loads(CALIBRATION.read_text())["offsets"]
    return np.array([(r.logits + offsets.get(r.detected, offsets[""]))[labels].max() for r in results])


def report(exact: dict[str, list[Scored]], early: dict[str, list[Scored]]) -> None:
    groups: dict[tuple[str, str], tuple[list[Scored], list[Scored]]] = defaultdict(lambda: ([], []))
    for source, scored in exact.items():
        for one, other in zip(scored, early[source], strict=True):
            kind = "spam" if one.row["kind"] == "spam" else "hate" if "hatecheck" in source else "posts"
            group = groups[kind, one.row["language"]]
            group[0].append(one)
            group[1].append(other)
    print("kind  language  AUC, recall and false positives: with all layers, and with exits")
    for (kind, language), runs in sorted(groups.items()):
        positive = np.array([r.positive for r in runs[0]])
        if positive.sum() < LEAST_POSITIVES:
            continue
        cells = []
        for results in runs:
            logits = worst(results, [SPAM] if kind == "spam" else ABUSE)
            bad, good = logits[positive], logits[~positive]
            cells.append(f"{(bad[:, None] > good).mean():.3f} {(bad >= HOLD).mean():6.1%} {(good >= HOLD).mean():6.1%}")
        print(f"{kind:5} {language:8} ", "   ".join(cells))


def report_padded(corpus: Path, model: str) -> None:
    """Print how many holds the exits lose when a violation stands next to a harmless text."""
    rows = random.Random(1).sample(padded(sample(corpus, "test", LIMITS, 400), 1), PADDED)
    rows = [row | {"source": "English" if row["language"] == "en" else "other languages"} for row in rows]
    exact, early = score(rows, "-exact", model), score(rows, model)
    for name in exact:
        held, kept = (worst(run[name], [*ABUSE, SPAM]) >= HOLD for run in (exact, early))
        print(f"padded violations in {name}: the exits lose {(held & ~kept).sum()} of {held.sum()} holds")


if __name__ == "__main__":
    texts = labeled(Path(sys.argv[1]))
    report(score(texts, "-exact", sys.argv[2]), score(texts, sys.argv[2]))
    report_padded(Path(sys.argv[1]), sys.argv[2])
