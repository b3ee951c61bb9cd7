"""Compares the CPU time of the Go implementation and of ONNX Runtime with int8 weights, on the same texts.

Run it with the base model's folder, in the trainer's environment with onnx and onnxruntime added. ONNX Runtime's figure
leaves out tokenization and language detection, which the Go figure includes.
"""

import json
import re
import statistics
import subprocess
import sys
import tempfile
import time
from pathlib import Path

import numpy as np
import onnxruntime
import torch
from onnxruntime import quantization
from safetensors.torch import load_file
from train import open_tokenizer, prepare

from network import Network
from scoring import LABELS, ROOT

ROUNDS = 5


def export(base: Path, folder: Path) -> Path:
    network = Network(load_file(base / "model.safetensors"), len(LABELS))
    for module in network.modules():  # as if the adapter were merged, which does not change the cost
        if hasattr(module, "down"):
            module.down = torch.nn.Parameter(module.down[:0])
    torch.onnx.export(
        network,
        ([torch.zeros(1, 24, dtype=torch.int64)],),
        folder / "float.onnx",
        input_names=["ids"],
        dynamic_axes={"ids": {1: "tokens"}},
        dynamo=False,
    )
    options = onnxruntime.SessionOptions()  # only constant weights are quantized, so fold their transposes first
    options.graph_optimization_level = onnxruntime.GraphOptimizationLevel.ORT_ENABLE_BASIC
    options.optimized_model_filepath = str(folder / "folded.onnx")
    onnxruntime.InferenceSession(folder / "float.onnx", options)
    quantization.quantize_dynamic(folder / "folded.onnx", folder / "int8.onnx", op_types_to_quantize=["MatMul"])
    if (folder / "int8.onnx").read_bytes().count(b"\rMatMulInteger") < 48:  # the operator's name after its length
        sys.exit("Some linear layers were not quantized.")
    return folder / "int8.onnx"


def main() -> None:
    base = Path(sys.argv[1])
    tokenizer = open_tokenizer(base)
    with (ROOT / "internal/models/localmodel/testdata/reference.jsonl").open(encoding="utf-8") as file:
        texts = [case["text"] for case in map(json.loads, file) if "logits" in case]
    inputs = [{"ids": np.array([tokenizer.encode(prepare(text)).ids])} for text in texts]
    options = onnxruntime.SessionOptions()
    options.intra_op_num_threads = 1
    with tempfile.TemporaryDirectory() as folder:
        session = onnxruntime.InferenceSession(export(base, Path(folder)), options)
    package = "./internal/models/localmodel"
    command = f"go test -run - -bench Score -cpu 1 -benchtime {len(texts)}x {package}"
    theirs, ours = [], []
    for _ in range(ROUNDS):
        began = time.process_time()
        for feed in inputs:
            session.run(None, feed)
        theirs.append((time.process_time() - began) / len(inputs) * 1e3)
        output = subprocess.run(command.split(), cwd=ROOT, capture_output=True, text=True, check=True).stdout
        ours.append(float(re.findall(r"(\d+) ns/op", output)[0]) / 1e6)
    tokens = statistics.mean(feed["ids"].size for feed in inputs)
    print(f"{tokens:.0f} tokens: Go {statistics.median(ours):.1f} ms, ONNX Runtime {statistics.median(theirs):.1f} ms")


if __name__ == "__main__":
    main()
