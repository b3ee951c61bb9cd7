"""Fits the early exits, which predict the model's final logits from earlier layers, and sets their margins."""

import json
import sys
from dataclasses import dataclass
from pathlib import Path

import numpy as np
from numpy.typing import NDArray

from scoring import CALIBRATION, HOLD, LABELS, ROOT, padded, run, sample

Array = NDArray[np.float32]

# These mirror internal/models/localmodel: exits.go and sentences.go.
EXITS, FEATURES, UNITS = 8, 768, 32
SENTENCE_OFFSETS, FOREIGN_PENALTY = {"threat": 1, "identity_attack": -2.5}, 1.5

TRAINING = {"written-abuse": 600, "written-spam": 200, "beer": 2000, "bicycles-meta": 2000, "dynahate": 1500}
VALIDATION = {"perspective": 0, "written-abuse": 100, "written-spam": 100, "dynahate": 600, "gahd": 400}
EPOCHS, BATCH, RATE, DECAY, DROPOUT = 30, 128, 2e-3, 0.1, 0.15
# The share of a label's validation positives that one exit may miss, in English and in other languages.
MISSES = [0.01, 0.005]
LEAST_MARGIN = 1.5


@dataclass
class Examples:
    features: Array  # example, exit, feature
    logits: Array
    english: NDArray[np.bool_]


def examples(rows: list[dict[str, str]], model: str) -> Examples:
    table = np.frombuffer(run(rows, "-examples", model), "<f4").reshape(len(rows), -1)
    features = table[:, : -len(LABELS)].reshape(len(rows), EXITS, FEATURES)
    return Examples(features, table[:, -len(LABELS) :], np.array([row["language"] == "en" for row in rows]))


def soften(logits: Array) -> Array:
    return np.asarray(1 / (1 + np.exp(-logits / 2)), np.float32)


def fit(features: Array, logits: Array) -> list[Array]:
    """Train one hidden layer with AdamW. Cross-entropy fits the scores near the threshold, and squares the rest."""
    rng = np.random.default_rng(1)
    mean, deviation = features.mean(0), features.std(0) + 1e-3
    inputs = (features - mean) / deviation
    start = [rng.normal(0, 0.02, (UNITS, FEATURES)), np.zeros(UNITS), rng.normal(0, 0.1, (len(LABELS), UNITS))]
    weights = [np.asarray(w, np.float32) for w in [*start, logits.mean(0)]]
    first, second = [np.zeros_like(w) for w in weights], [np.zeros_like(w) for w in weights]
    order = np.concatenate([rng.permutation(len(inputs)) for _ in range(EPOCHS)])
    batches = np.array_split(order, len(order) // BATCH)
    for step, batch in enumerate(batches, 1):
        x = inputs[batch] * (rng.random((len(batch), FEATURES), np.float32) > DROPOUT) / (1 - DROPOUT)
        hidden = np.maximum(0, x @ weights[0].T + weights[1])
        predicted = hidden @ weights[2].T + weights[3]
        error = (soften(predicted) - soften(logits[batch]) + 0.01 * (predicted - logits[batch])) / len(batch)
        inner = error @ weights[2] * (hidden > 0)
        rate = RATE * min(step / 100, 1 - (step - 1) / len(batches))
        for i, gradient in enumerate([inner.T @ x, inner.sum(0), error.T @ hidden, error.sum(0)]):
            first[i] += 0.1 * (gradient - first[i])
            second[i] += 0.01 * (gradient**2 - second[i])
            weights[i] -= rate * (first[i] / (np.sqrt(second[i]) + 1e-8) + DECAY * weights[i] * (i == 0))
    weights[0] /= deviation
    weights[1] -= weights[0] @ mean
    return weights


def margins(predicted: Array, validation: Examples) -> Array:
    """Return how far below its limit a prediction must be. Texts just below the limit count too, as more data."""
    offsets = json.loads(CALIBRATION.read_text())["offsets"]
    result = np.full((2, 2, len(LABELS)), LEAST_MARGIN, np.float32)
    for foreign, language in enumerate(["en", ""]):
        for i, label in enumerate(LABELS):
            limit = HOLD - offsets[language][i]
            shift = SENTENCE_OFFSETS.get(label, 0) - FOREIGN_PENALTY * foreign
            for kind, least in enumerate([limit, limit - shift]):
                chosen = (validation.english != bool(foreign)) & (validation.logits[:, i] >= least - 0.5)
                if chosen.sum() >= 10:
                    needed = np.quantile(least - predicted[chosen, i], 1 - MISSES[foreign])
                    result[foreign, kind, i] = max(LEAST_MARGIN, needed)
    return result


def encode(training: Examples, validations: list[Examples]) -> bytes:
    """Fit each exit, and give it the widest margins that any validation set needs."""
    tensors = []
    for i in range(EXITS):
        hidden, hidden_bias, output, bias = fit(training.features[:, i], training.logits)
        predicted = [np.maximum(0, v.features[:, i] @ hidden.T + hidden_bias) @ output.T + bias for v in validations]
        all_margins = [margins(p, v) for p, v in zip(predicted, validations, strict=True)]
        tensors += [hidden, hidden_bias, output, bias, np.max(all_margins, 0)]
        print(f"fitted exit {i + 1} of {EXITS}", flush=True)
    return b"".join(tensor.astype("<f4").tobytes() for tensor in tensors)


def main() -> None:
    corpus, model = Path(sys.argv[1]), sys.argv[2]
    rows, others = sample(corpus, "train", TRAINING, 600), sample(corpus, "validation", VALIDATION, 150)
    # Without padded violations, the exits learn that one harmless sentence makes the whole text harmless.
    training = examples(rows + padded(rows, 2), model)
    validations = [examples(others, model), examples(padded(others, 2), model)]
    (ROOT / "internal/models/localmodel/exits.bin").write_bytes(encode(training, validations))


if __name__ == "__main__":
    main()
