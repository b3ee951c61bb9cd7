#!/usr/bin/env bash
# Trains the local model on a corpus, pins its weights, and calibrates it. Run it with make model.
set -euo pipefail
here=plugins/trainer/encoder corpus=$1 env=$PWD/bin/trainer
export PYTHONDONTWRITEBYTECODE=1
if [ ! -e "$env/installed" ]; then # PyPI's PyTorch would bring gigabytes of CUDA libraries
	micromamba create --quiet --yes --prefix "$env" --channel conda-forge python=3.11 pytorch-cpu=2.13.0 numpy pip
	"$env/bin/pip" install --quiet huggingface_hub==1.33.0 safetensors==0.8.0 tokenizers==0.22.1
	touch "$env/installed"
fi
"$env/bin/python" $here/train.py "$corpus" internal/models/localmodel/adapter.safetensors bin/base-model
go run ./$here/score -pin bin/base-model bin/model
"$env/bin/python" $here/calibrate.py "$corpus" bin/model
"$env/bin/python" $here/exits.py "$corpus" bin/model
"$env/bin/python" $here/ranking.py "$corpus" bin/model
"$env/bin/python" $here/reference.py bin/base-model
