"""Train head.npz from the folder with train.csv.gz and extra-train.csv.gz, and report on the held-out fold."""

import argparse
import csv
import gzip
import hashlib
import random
from collections import defaultdict
from dataclasses import dataclass
from pathlib import Path

import numpy as np
from numpy.typing import NDArray
from scipy.sparse import csr_matrix
from scipy.special import expit
from sklearn.linear_model import LogisticRegression
from sklearn.metrics import roc_auc_score
from tqdm import tqdm

from model import BUCKETS, Encoder, Floats, Head, Window, pool, token_features

THRESHOLD_FOLD, TEST_FOLD = 8, 9  # the other folds are for training
LABELS = ("toxicity", "identity_attack")  # the columns that teach model.CATEGORIES
FOREIGN = {"foreign", "germeval", "told-br", "mlma-fr"}
SOCIAL = {"reddit", "paradetox", "hatexplain", "edos", "misogyny", "gab"}
NETWORK_ROWS = 2000  # per source and class
NETWORK_TOKENS = 64  # longer rows take too long to encode
FILTERS, EPOCHS, BATCH, LEARNING_RATE = 96, 4, 64, 0.004
FALSE_POSITIVES, HATE_FALSE_POSITIVES = 0.025, 0.005


@dataclass(frozen=True)
class Row:
    source: str
    fold: int
    labels: tuple[bool | None, ...]  # None if the row was not rated for the label
    window: Window

    @property
    def toxic(self) -> bool:
        return any(self.labels)

    @property
    def targets(self) -> list[float]:
        """Return 1, 0 or NaN for each label. A row that is not toxic at all is a negative example for every label."""
        return [np.nan if label is None and self.toxic else float(bool(label)) for label in self.labels]


def fold_of(record: dict[str, str]) -> int:
    """Return the same fold as the trainer of the built-in model, so that both hold out the same rows."""
    if "fold" in record:
        return int(record["fold"])
    return int.from_bytes(hashlib.sha256(record["text"].encode()).digest()[:4]) % 10


def read_rows(folder: Path, encoder: Encoder) -> list[Row]:
    rows = []
    for name in ("train.csv.gz", "extra-train.csv.gz"):
        with gzip.open(folder / name, "rt", encoding="utf-8", newline="") as file:
            for record in tqdm(csv.DictReader(file), desc=name, unit=" rows", mininterval=1):
                windows = encoder.windows(record["text"])
                labels = tuple(float(record[label]) >= 0.5 if record[label] else None for label in LABELS)
                if windows and record["source"] not in FOREIGN and (any(labels) or labels[0] is False):
                    rows.append(Row(record["source"], fold_of(record), labels, windows[0]))
    random.Random(1).shuffle(rows)
    return rows


def train_tokens(rows: list[Row]) -> Floats:
    """Fit a logistic regression over tokens and token pairs for each label."""
    features = [token_features(row.window) for row in rows]
    values = np.concatenate([np.full(len(buckets), value) for buckets, value in features])
    offsets = np.cumsum([0] + [len(buckets) for buckets, _ in features])
    matrix = csr_matrix((values, np.concatenate([buckets for buckets, _ in features]), offsets), (len(rows), BUCKETS))
    classifier = LogisticRegression(solver="liblinear", dual=True, tol=0.01, random_state=1)
    weights = []
    for targets in np.array([row.targets for row in rows]).T:
        known = ~np.isnan(targets)
        weights.append(classifier.fit(matrix[known], targets[known]).coef_[0])
    return np.array(weights, dtype=np.float32).T


def balanced(rows: list[Row]) -> list[Row]:
    """Limit each source and class, so that the network learns toxicity instead of the style of a source."""
    groups = defaultdict(list)
    for row in rows:
        if len(row.window) <= NETWORK_TOKENS:
            groups[row.source, row.toxic].append(row)
    return [row for group in groups.values() for row in group[:NETWORK_ROWS]]


def gradients(weights: list[Floats], batch: list[Floats], targets: Floats) -> list[Floats]:
    """Return the gradients of the log loss for the filters, the output layer and the bias."""
    filters, output, bias = weights
    activations = np.split(np.concatenate(batch) @ filters, np.cumsum([len(text) for text in batch])[:-1])
    pooled = np.array([pool(text, a) for text, a in zip(batch, activations, strict=True)])
    errors = np.nan_to_num(expit(pooled @ output + bias) - targets) / len(batch)
    filter_errors = errors @ output[-FILTERS:].T * (pooled[:, -FILTERS:] > 0)
    strongest = np.array([text[a.argmax(axis=0)] for text, a in zip(batch, activations, strict=True)])
    return [np.einsum("bf,bfe->ef", filter_errors, strongest), pooled.T @ errors, errors.sum(axis=0)]


def train_network(encoder: Encoder, rows: list[Row]) -> list[Floats]:
    """Fit the filters and the output layer with RMSprop and a learning rate that falls to zero."""
    texts = [encoder.embed(row.window).astype(np.float16) for row in tqdm(rows, desc="encoding", mininterval=1)]
    targets = np.array([row.targets for row in rows], dtype=np.float32)
    rng, size = np.random.default_rng(1), texts[0].shape[1]
    shapes = [(size, FILTERS), (size + FILTERS, len(LABELS)), (len(LABELS),)]
    weights = [rng.normal(0, 0.03, shape).astype(np.float32) for shape in shapes]
    squares = [np.zeros_like(w) for w in weights]
    batches = [b for _ in range(EPOCHS) for b in np.array_split(rng.permutation(len(rows)), len(rows) // BATCH)]
    for step, batch in enumerate(tqdm(batches, desc="training", mininterval=1)):
        found = gradients(weights, [texts[i].astype(np.float32) for i in batch], targets[batch])
        for w, square, gradient in zip(weights, squares, found, strict=True):
            square += max(0.01, 1 / (step + 1)) * (gradient**2 - square)
            w -= LEARNING_RATE * (1 - step / len(batches)) * gradient / (np.sqrt(square) + 1e-8)
    return weights


def logits(encoder: Encoder, head: Head, rows: list[Row]) -> Floats:
    return np.array([head.logits(r.window, encoder.embed(r.window)) for r in tqdm(rows, desc="scoring", mininterval=1)])


def thresholds(harmless: Floats) -> Floats:
    """Return thresholds at which both categories together flag FALSE_POSITIVES of the harmless rows."""
    harassment, hate = harmless.T
    hate_threshold = np.quantile(hate, 1 - HATE_FALSE_POSITIVES)
    threshold = np.quantile(np.where(hate > hate_threshold, harassment.max(), harassment), 1 - FALSE_POSITIVES)
    return np.array([threshold, hate_threshold], dtype=np.float32)


def report(name: str, scores: Floats, toxic: NDArray[np.bool_]) -> None:
    line = f"{name}: {toxic.sum()} toxic and {(~toxic).sum()} harmless rows"
    if toxic.any() and not toxic.all():
        found = (scores[toxic] > np.quantile(scores[~toxic], 1 - FALSE_POSITIVES)).mean()
        line += f", AUC {roc_auc_score(toxic, scores):.3f}, recall {found:.1%} at {FALSE_POSITIVES:.1%} false positives"
        line += f"; as shipped, recall {(scores[toxic] >= 0).mean():.1%} at {(scores[~toxic] >= 0).mean():.1%}"
    print(line)


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("data", type=Path)
    folder = parser.parse_args().data
    encoder = Encoder()
    rows = read_rows(folder, encoder)
    training = [row for row in rows if row.fold < THRESHOLD_FOLD]
    filters, output, bias = train_network(encoder, balanced(training))
    # The two models are trained separately, and their logits are averaged.
    half = np.float32(0.5)
    head = Head(train_tokens(training) * half, filters, output * half, bias * half)
    harmless = [row for row in rows if row.source in SOCIAL and row.fold == THRESHOLD_FOLD and not row.toxic]
    head.bias -= thresholds(logits(encoder, head, harmless[:4000]))
    head.save()
    for name, sources in ("social media", SOCIAL), ("wiki discussions", {"wikipedia"}):
        test = [row for row in rows if row.source in sources and row.fold == TEST_FOLD][:5000]
        report(name, logits(encoder, head, test).max(axis=1), np.array([row.toxic for row in test]))


if __name__ == "__main__":
    main()
