"""Fine-tunes the local model on the corpus, and writes the adapter."""

import argparse
import csv
import gzip
import math
import random
import re
import time
from collections import defaultdict
from pathlib import Path
from typing import Any

import torch
from huggingface_hub import hf_hub_download
from safetensors.torch import load_file, save_file
from tokenizers import Tokenizer
from torch.nn import functional

from network import Network
from scoring import LABELS

BASE = "sentence-transformers/paraphrase-multilingual-MiniLM-L12-v2"
REVISION = "e8f8c211226b894fcb81acc59f3b34ba3efd5f42"
LOSS_WEIGHTS = [1, 0.2, 0.4, 0.4, 0.6, 1, 1]
MAX_TOKENS = 56
GROUP, GROUPS_PER_STEP = 6, 6
LEARNING_RATE, WARMUP = 1e-3, 50

# The most harmless and positive rows of each source.
MIXTURE = {
    "dynahate": (5500, 5500), "reddit": (2500, 0), "news": (0, 1300), "news-without": (300, 0), "own": (1300, 800),
    "wikipedia": (900, 900), "toxigen": (900, 700), "paradetox": (500, 700), "measuring-hate": (300, 700),
    "edos": (300, 400), "gahd": (1500, 1500), "told-br": (700, 700), "tupy": (400, 400), "germeval": (700, 700),
    "cold": (600, 600), "beep": (600, 600), "mlma-fr": (350, 350), "mlma-ar": (300, 300), "youtube": (400, 500),
    "judol": (400, 400), "irc": (700, 0), "stack-overflow": (300, 0),
    "written-abuse": (5000, 4500), "written-spam": (5000, 5000),
}  # fmt: skip

Example = tuple[list[int], list[float]]


def open_tokenizer(base: Path) -> Any:  # the class differs between the library's major versions
    tokenizer: Any = Tokenizer.from_file(str(base / "tokenizer.json"))
    tokenizer.no_padding()
    tokenizer.no_truncation()
    return tokenizer


def prepare(text: str) -> str:
    """Hide what varies between sources, as prepare in internal/models/localmodel does."""
    text = re.sub(r"(https?://|www\.)\S+", " http ", text.lower())
    return re.sub(r"\B@\w+", "@user", text, flags=re.ASCII)


def targets(row: dict[str, str]) -> list[float]:
    """Return the labels, with NaN for unknown ones. Hate is toxic, and a text that is not toxic has no subtype."""
    known = {label: float(row[label]) for label in LABELS if row[label]}
    if known.get("identity_attack") == 1:
        known.setdefault("toxicity", 1)
    if row["source"] in ("irc", "gahd"):  # the rest of these is civil
        known.setdefault("toxicity", 0)
    if known.get("toxicity") == 0:
        known = dict.fromkeys(["severe_toxicity", "insult", "threat", "identity_attack"], 0.0) | known
    return [known.get(label, math.nan) for label in LABELS]


def load(corpus: Path, tokenizer: Any, rng: random.Random) -> list[Example]:
    with gzip.open(corpus, "rt", encoding="utf-8", newline="") as file:
        rows = [row for row in csv.DictReader(file) if row["use"] == "train" and row["source"] in MIXTURE]
    rng.shuffle(rows)
    left = {source: list(counts) for source, counts in MIXTURE.items()}
    examples = []
    for row in rows:
        positive = any(float(row[label] or 0) >= 0.5 for label in ["toxicity", "identity_attack", "spam"])
        if left[row["source"]][positive] == 0:
            continue
        text = row["text"]
        if row["spam"] == "0" and rng.random() < 0.04:  # a link or a mention alone is not spam
            text = rng.choice([text + " https://example.org", "@user " + text])
        ids = tokenizer.encode(prepare(text)).ids
        if len(ids) <= MAX_TOKENS:
            left[row["source"]][positive] -= 1
            examples.append((ids, targets(row)))
    return examples


def steps(examples: list[Example], rng: random.Random) -> list[list[list[Example]]]:
    """Group examples of equal length, and deal the groups to steps."""
    by_length = defaultdict(list)
    for example in examples:
        by_length[len(example[0])].append(example)
    groups = []
    for same in by_length.values():
        rng.shuffle(same)
        groups += [same[i : i + GROUP] for i in range(0, len(same), GROUP)]
    rng.shuffle(groups)
    return [groups[i : i + GROUPS_PER_STEP] for i in range(0, len(groups), GROUPS_PER_STEP)]


def fit(network: Network, batches: list[list[list[Example]]]) -> None:
    trained = [weights for weights in network.parameters() if weights.requires_grad]
    optimizer = torch.optim.AdamW(trained, betas=(0.9, 0.99), weight_decay=0.01, fused=True)
    began, losses = time.monotonic(), []
    for step, groups in enumerate(batches, 1):
        optimizer.param_groups[0]["lr"] = LEARNING_RATE * min(step / WARMUP, 1 - (step - 1) / len(batches))
        logits = network([torch.tensor([ids for ids, _ in group]) for group in groups])
        wanted = torch.tensor([labels for group in groups for _, labels in group])
        weights = ~wanted.isnan() * torch.tensor(LOSS_WEIGHTS)
        loss = functional.binary_cross_entropy_with_logits(logits, wanted.nan_to_num(), weights) * len(LABELS)
        optimizer.zero_grad()
        loss.backward()
        torch.nn.utils.clip_grad_norm_(trained, 1)
        optimizer.step()
        losses.append(loss.item())
        if step % 20 == 0:
            minutes = (time.monotonic() - began) / step * (len(batches) - step) / 60
            print(
                f"step {step} of {len(batches)}: loss {sum(losses[-20:]) / 20:.3f}, {minutes:.0f} min left", flush=True
            )


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("corpus", type=Path)
    parser.add_argument("adapter", type=Path)
    parser.add_argument("base", type=Path, help="the folder to download the base model to")
    args = parser.parse_args()
    torch.manual_seed(1)
    rng = random.Random(1)
    for name in ["tokenizer.json", "model.safetensors"]:
        hf_hub_download(BASE, name, revision=REVISION, local_dir=args.base)
    tokenizer = open_tokenizer(args.base)
    examples = load(args.corpus, tokenizer, rng)
    print(f"{len(examples)} examples, {sum(len(ids) for ids, _ in examples)} tokens", flush=True)
    network = Network(load_file(args.base / "model.safetensors"), len(LABELS))
    fit(network, steps(examples, rng))
    save_file({name: weights.bfloat16() for name, weights in network.adapter().items()}, args.adapter)


if __name__ == "__main__":
    main()
