"""The classifier: a frozen sentence encoder with a small trained head."""

from dataclasses import dataclass
from pathlib import Path

import numpy as np
import onnxruntime
from huggingface_hub import hf_hub_download
from numpy.typing import NDArray
from tokenizers import Tokenizer

REPOSITORY = "Xenova/all-MiniLM-L6-v2"
# The head is only valid for the encoder that it was trained with.
REVISION = "751bff37182d3f1213fa05d7196b954e230abad9"
HEAD_FILE = Path(__file__).with_name("head.npz")

CATEGORIES = ("harassment", "hate")
WINDOW = 126  # tokens per encoder call, not counting the two special tokens
BUCKETS = 1 << 17  # hashed token and token pair features
CLS, SEP = 101, 102

Floats = NDArray[np.float32]
Window = tuple[int, ...]  # token IDs


def model_file(name: str, folder: Path | None) -> str:
    """Return the path of an encoder file in folder, or download it to the Hugging Face cache."""
    if folder is None:
        return str(hf_hub_download(REPOSITORY, name, revision=REVISION))
    if not (folder / name).is_file():
        raise FileNotFoundError(f"{folder / name} does not exist")
    return str(folder / name)


class Encoder:
    """The int8 ONNX build of all-MiniLM-L6-v2. It is safe for concurrent use, and each call uses one core."""

    def __init__(self, folder: Path | None = None) -> None:
        self.tokenizer = Tokenizer.from_file(model_file("tokenizer.json", folder)).compile()
        options = onnxruntime.SessionOptions()
        options.intra_op_num_threads = 1
        self.session = onnxruntime.InferenceSession(model_file("onnx/model_quantized.onnx", folder), options)

    def windows(self, text: str) -> list[Window]:
        """Split a text into token windows, so that padding cannot push abuse out of the encoder's view."""
        encoding = self.tokenizer.encode(
            text, add_special_tokens=False, encode_special_tokens=True, padding=None, truncation=None
        )
        tokens = tuple(encoding.ids)
        return [tokens[i : i + WINDOW] for i in range(0, len(tokens), WINDOW)]

    def embed(self, window: Window) -> Floats:
        """Return one contextual embedding per token."""
        ids = np.array([[CLS, *window, SEP]], dtype=np.int64)
        inputs = {"input_ids": ids, "attention_mask": np.ones_like(ids), "token_type_ids": np.zeros_like(ids)}
        return np.asarray(self.session.run(None, inputs)[0][0], dtype=np.float32)


def token_features(window: Window) -> tuple[NDArray[np.int64], float]:
    """Return the buckets of a window's tokens and token pairs, and the value that each of them has."""
    ids = np.array(window, dtype=np.int64)
    pairs = ((ids[:-1] * 31_013 + ids[1:]) * 2_654_435_761 >> 15) % BUCKETS
    buckets = np.unique(np.concatenate([ids, pairs]))
    return buckets, len(buckets) ** -0.25


def pool(embeddings: Floats, activations: Floats) -> Floats:
    """Return the mean embedding, which carries the topic and tone, and each filter's strongest response."""
    return np.concatenate([embeddings.mean(axis=0), activations.max(axis=0).clip(min=0)])


@dataclass
class Head:
    """The sum of a linear model over tokens and a one-layer network over their embeddings."""

    tokens: Floats  # BUCKETS x categories
    filters: Floats  # embedding size x filters
    output: Floats  # pooled features x categories
    bias: Floats  # places each category's decision threshold at a logit of 0

    @classmethod
    def load(cls) -> "Head":
        with np.load(HEAD_FILE) as saved:
            return cls(**{name: saved[name].astype(np.float32) for name in saved})

    def save(self) -> None:
        np.savez_compressed(HEAD_FILE, **{name: values.astype(np.float16) for name, values in vars(self).items()})

    def logits(self, window: Window, embeddings: Floats) -> Floats:
        buckets, value = token_features(window)
        network = pool(embeddings, embeddings @ self.filters) @ self.output
        return np.asarray(self.tokens[buckets].sum(axis=0) * value + network + self.bias, dtype=np.float32)


def classify(encoder: Encoder, head: Head, text: str) -> dict[str, float]:
    """Return a score from 0 to 1 for each category: the highest of any window. A violation scores at least 0.5."""
    logits = [head.logits(window, encoder.embed(window)) for window in encoder.windows(text)]
    if not logits:
        return dict.fromkeys(CATEGORIES, 0.0)
    scores = 1 / (1 + np.exp(-np.max(logits, axis=0)))
    return {category: round(float(score), 4) for category, score in zip(CATEGORIES, scores, strict=True)}
