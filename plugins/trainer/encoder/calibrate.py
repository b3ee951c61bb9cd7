"""Sets the offsets that put the hold threshold at a chosen false positive rate on the validation data."""

import json
import sys
from pathlib import Path

import numpy as np

from scoring import ABUSE, CALIBRATION, HOLD, LABELS, SPAM, Scored, sample, score

LIMITS = {"reddit": 1500, "discord-nft": 900, "wikipedia-context": 500, "perspective": 0}
ORDINARY = ["reddit", "wikipedia-context", "irc", "stack-overflow", "reviews", "discord-nft"]
# The share of ordinary English text that each label may hold.
BUDGETS = {"toxicity": 0.006, "insult": 0.005, "threat": 0.002, "identity_attack": 0.005, "spam": 0.004}
# The harmless texts of these sources come from heated discussions, so they get a larger budget, for all abuse together.
OTHER_LANGUAGES = {
    "ar": ["mlma-ar"], "de": ["germeval"], "fr": ["mlma-fr"], "id": ["judol"], "ko": ["beep"],
    "pt": ["told-br", "tupy"], "ru": ["taiga", "club-doorman"], "zh": ["cold"],
}  # fmt: skip
OTHER_BUDGET = 0.02


def calibrate(results: dict[str, list[Scored]]) -> None:
    def harmless(sources: list[str]) -> np.ndarray:
        return np.array([r.logits for source in sources for r in results[source] if not r.positive])

    english, ordinary = np.zeros(len(LABELS)), harmless(ORDINARY)
    for label, budget in BUDGETS.items():
        i = LABELS.index(label)
        threshold = max(HOLD, np.quantile(ordinary[:, i], 1 - budget))  # a rare label keeps its probability
        english[i] = HOLD - threshold
    shifts = {
        language: HOLD - np.quantile((harmless(sources) + english)[:, ABUSE].max(1), 1 - OTHER_BUDGET)
        for language, sources in OTHER_LANGUAGES.items()
    }
    # The samples are small, so each language gets the mean of its own shift and the median one.
    median = np.median(list(shifts.values()))
    shifts = {"": median, "en": 0, **{language: (shift + median) / 2 for language, shift in shifts.items()}}
    is_abuse = np.isin(range(SPAM + 1), ABUSE)
    lines = [f'  "{name}": {json.dumps((english + by * is_abuse).round(2).tolist())}' for name, by in shifts.items()]
    CALIBRATION.write_text('{"offsets": {\n' + ",\n".join(lines) + "\n}}\n")


if __name__ == "__main__":
    calibrate(score(sample(Path(sys.argv[1]), "validation", LIMITS, 300), "-exact", sys.argv[2]))
