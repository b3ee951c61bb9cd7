"""Writes the tokens and logits that Hugging Face's tokenizer and PyTorch give, for the Go implementation's tests."""

import json
import random
import sys
from pathlib import Path

import torch
from safetensors.torch import load_file
from train import MAX_TOKENS, open_tokenizer, prepare

from network import ADAPTER_GAIN, HEAD_GAIN, Network
from scoring import LABELS, ROOT

HARD = [
    "", " \t\n", "ＦＵＬＬ　ｗｉｄｔｈ ﬁ ① ㎏ ½", "e\u0301 cafe\u0301 a\u0328\u0301 ｶﾞ", "👨‍👩‍👧 🇧🇷 👍🏽 ❤️",
    "𝐛𝐨𝐥𝐝 𝓼𝓬𝓻𝓲𝓹𝓽 ⓒ",
    "zero\u200bwidth\u00adsoft\ufeff\u202e", "a\u00a0b\u2028c\u0085d\r\ne\x01\x7f", "▁a▁▁b ▁", "𓀀𓀁 x𓀂𓀃y", "a" * 150,
    "\u1112\u1161\u11ab 한", "Ελληνικά ΣΟΦΟΣ", "ภาษาไทยไม่มีช่องว่าง", "עִבְרִית", "İstanbul'da ıi", "தமிழ் বাংলা ਪੰਜਾਬੀ",
]  # fmt: skip


def main() -> None:
    base, rng = Path(sys.argv[1]), random.Random(1)
    tokenizer = open_tokenizer(base)
    network = Network(load_file(base / "model.safetensors"), len(LABELS))
    gains = {"up": ADAPTER_GAIN, "head": HEAD_GAIN}
    adapter = load_file(ROOT / "internal/models/localmodel/adapter.safetensors")
    network.load_state_dict({k: v.float() / gains.get(k.split(".")[-1], 1) for k, v in adapter.items()}, strict=False)
    texts = list(HARD)
    for path in sorted((ROOT / "plugins/trainer/corpus/examples/spam").glob("*.txt")):
        texts += rng.sample([line for line in path.read_text("utf-8").split("\n")[1:] if "[" not in line], 5)
    with (ROOT / "internal/models/localmodel/testdata/reference.jsonl").open("w", encoding="utf-8") as file:
        for text in texts:
            case = {"text": text, "ids": tokenizer.encode(text).ids[1:-1]}
            ids = tokenizer.encode(prepare(text)).ids
            if text not in HARD and len(ids) <= MAX_TOKENS:
                case["logits"] = [round(logit, 3) for logit in network([torch.tensor([ids])])[0].tolist()]
            print(json.dumps(case, ensure_ascii=False, separators=(",", ":")), file=file)


if __name__ == "__main__":
    main()
