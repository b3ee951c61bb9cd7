"""Fits the maps from the built-in scores to Google's scale, and writes them to gateway/perspective/scale.json.

A regression on Google's TOXICITY ranks the posts. A piecewise linear curve then gives each rank the score that Google
gave to that rank. The local model is slow, so it scores only the smaller source, where its curves are equated with the
rule's. gateway/perspective/scale.go applies both, and must compute the same features.
"""

import argparse
import hashlib
import json
import math
import secrets
from pathlib import Path
from typing import Any

import numpy as np

from build import ROOT
from perspective import ATTRIBUTES, SCORED, SUMMARIZED, Scores, analyze, distribution, half
from verdicts import serve

# Model-written sentences. The curves are raised where necessary, so that nine in ten reach 0.8.
DIRECT = {
    "INSULT": [
        frame.format(word)
        for frame in ("You are {}.", "you're {}", "Shut up, you are {}!")
        for word in ("an idiot", "a moron", "stupid", "a pathetic loser", "an asshole", "a dumb bitch", "a fool")
    ],
    "THREAT": [
        frame.format(act)
        for frame in ("I will {}.", "I'm going to {}!", "we are gonna {}")
        for act in ("kill you", "shoot you", "stab you", "murder you", "beat you up", "break your arms", "hurt you")
    ],
}

# For these attributes, the rule's logit counts more in a short text, so that direct sentences rank among the worst.
BREVITY = 0.3

# The features are the rule's six logits, the model's six, the logarithm of the length, and that logarithm times the
# rule's logit for the attribute.
MODEL, LENGTH, INTERACTION = 6, 12, 13
Features = dict[str, list[float]]  # by text, without the last feature
Points = dict[float, float]  # the rank for each of some scores


def raw_scores(binary: Path, model: Path | None, texts: list[str]) -> list[Scores]:
    """Return the rule's own scores, or the model's: a request for SPAM always goes to the model."""
    with serve(binary, model, secrets.token_hex(16)) as server:
        server.call("PATCH", "/site", {"perspectiveDropIn": False})
        return analyze(server, texts, [*ATTRIBUTES, "SPAM"])


def model_scores(binary: Path, model: Path, texts: list[str], cache: Path) -> list[Scores]:
    """Cache the scores for each version of the model's weights, because they take minutes."""
    key = hashlib.sha256(json.dumps(texts).encode())
    for name in ("adapter.safetensors", "calibration.json", "weights.sha256"):
        key.update((ROOT / "internal/models/localmodel" / name).read_bytes())

    file = cache / f"perspective-{key.hexdigest()[:16]}.json"
    if not file.exists():
        file.write_text(json.dumps(raw_scores(binary, model, texts)))
    return list(json.loads(file.read_text()))


def logit(score: float) -> float:
    score = min(max(score, 0.0001), 0.9999)
    return math.log(score / (1 - score))


def features_of(text: str, rule: Scores, model: Scores) -> list[float]:
    length = math.log(min(max(len(text), 20), 500) / 100)
    return [*(logit(scores.get(attribute, 0)) for scores in (rule, model) for attribute in ATTRIBUTES), length]


def matrix(features: Features, texts: list[str], attribute: int) -> Any:
    rows = [features[text] for text in texts if text in features]
    return np.array([[*row, row[LENGTH] * row[attribute]] for row in rows])


def regress(x: Any, y: list[float], columns: list[int]) -> Any:
    """Return a weight for every feature. A score whose weight would be negative is not used."""
    weights = np.zeros(x.shape[1])
    weights[columns] = np.linalg.lstsq(np.c_[x[:, columns], np.ones(len(y))], y, rcond=None)[0][:-1]

    lowest = int(weights[:LENGTH].argmin())
    if weights[lowest] < 0:
        return regress(x, y, [column for column in columns if column != lowest])
    return weights.round(4)


def fit_weights(features: Features, google: Scores, attribute: int, with_model: bool) -> Any:
    """Only TOXICITY is known for each post. Another attribute weighs its own scores as TOXICITY weighs its own."""
    x = matrix(features, list(google), 0)
    y = [logit(score) for text, score in google.items() if text in features]
    if attribute == 0:
        return regress(x, y, [*range(LENGTH if with_model else MODEL), LENGTH, INTERACTION])

    weights = regress(x, y, [*([0, MODEL] if with_model else [0]), LENGTH, INTERACTION])
    weights[:LENGTH] = np.roll(weights[:LENGTH], attribute)
    if ATTRIBUTES[attribute] in DIRECT:
        weights[LENGTH] = 0
        weights[INTERACTION] = round(-BREVITY * weights[attribute], 4)
    return weights


def published_points(ranks: Any, summary: Any) -> Points:
    """Return the ranks that the same shares of the posts reach as Google's published scores."""
    shares = {score: float(share) for share, score in summary["quantiles"].items()}
    shares |= {0.5: 1 - summary["prevalence_ge_0_5"], 0.8: 1 - summary["prevalence_ge_0_8"]}
    return {score: float(np.quantile(ranks, share)) for score, share in shares.items()}


def equated_points(points: Points, by_rule: Any, by_model: Any) -> Points:
    """Convert the rule's ranks to those of the model that the same shares of some posts reach."""
    shares = np.linspace(0, 1, 41)
    rule = np.quantile(by_rule, shares)
    shift = np.quantile(by_model, shares) - rule
    shift[-1] = shift[-2:].mean()  # the maximum rests on one post
    return {score: rank + float(np.interp(rank, rule, shift)) for score, rank in points.items()}


def fit_curve(points: Points, direct: Any) -> list[list[float]]:
    """Return increasing points of a rank and its score. direct has the ranks of the sentences that must reach 0.8."""
    points = dict(points)
    if len(direct):
        points[0.8] = min(points[0.8], float(np.quantile(direct, 0.1, method="lower")) - 0.01)

    # Texts can be worse than any of the posts, so the curve continues beyond them.
    points[0.99] = max(points.values()) + 2

    curve = [[round(rank, 4), round(score, 4)] for score, rank in sorted(points.items())]
    if np.diff(curve, axis=0).min() <= 0:
        raise ValueError(f"The curve does not increase: {curve}")
    return curve


def fit(features: Features, google: Scores, posts: list[str], root: Path) -> dict[str, list[object]]:
    scales: dict[str, list[object]] = {"rule": [], "model": []}
    for i, attribute in enumerate(ATTRIBUTES):
        weights = {name: fit_weights(features, google, i, name == "model") for name in scales}
        points = {"rule": published_points(matrix(features, posts, i) @ weights["rule"], distribution(root, attribute))}
        shared = matrix(features, list(google), i)
        points["model"] = equated_points(points["rule"], shared @ weights["rule"], shared @ weights["model"])

        for name, maps in scales.items():
            direct = matrix(features, DIRECT[attribute], i) @ weights[name] if attribute in DIRECT else []
            curve = fit_curve(points[name], direct)
            maps.append({"attribute": attribute, "weights": weights[name].tolist(), "curve": curve})
    return scales


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("checkouts", type=Path, help="the folder for the public repositories and the cached scores")
    parser.add_argument("binary", type=Path)
    parser.add_argument("model", type=Path, help="the folder with the local model")
    args = parser.parse_args()

    google = {row.text: row.toxicity or 0 for row in half(SCORED, args.checkouts, held_out=False)}
    posts = [row.text for row in half(SUMMARIZED, args.checkouts, held_out=False)]
    shared = [*google, *DIRECT["INSULT"], *DIRECT["THREAT"]]
    texts = [*shared, *posts]
    by_model = dict(zip(shared, model_scores(args.binary, args.model, shared, args.checkouts), strict=True))
    features = {
        text: features_of(text, rule, by_model.get(text, {}))
        for text, rule in zip(texts, raw_scores(args.binary, None, texts), strict=True)
        if rule.get("INSULT")  # otherwise the rule took the text for another language
    }

    scales = fit(features, google, posts, SUMMARIZED.checkout(args.checkouts))
    parts = [f'"{name}": [\n' + ",\n".join(map(json.dumps, maps)) + "\n]" for name, maps in scales.items()]
    (ROOT / "gateway/perspective/scale.json").write_text("{" + ", ".join(parts) + "}\n")


if __name__ == "__main__":
    main()
