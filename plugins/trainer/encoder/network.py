"""A frozen BERT encoder with low-rank adapters (LoRA) and a linear head, as in internal/models/localmodel."""

import torch
from torch import Tensor, nn
from torch.nn import functional

WIDTH, HEADS, LAYERS = 384, 12, 12
RANK = 16
FIRST_ADAPTED = 2  # lower layers need no backward pass
ADAPTER_GAIN, HEAD_GAIN = 2.0, 4.0  # multiply the effective learning rates


class Adapted(nn.Module):
    def __init__(self, base: dict[str, Tensor], names: list[str], rank: int) -> None:
        super().__init__()
        self.weight = torch.cat([base[name + ".weight"] for name in names])
        self.bias = torch.cat([base[name + ".bias"] for name in names])
        rows, columns = self.weight.shape
        self.down = nn.Parameter(torch.randn(rank, columns) / columns**0.5, requires_grad=rank > 0)
        self.up = nn.Parameter(torch.zeros(rows, rank), requires_grad=rank > 0)

    def forward(self, x: Tensor) -> Tensor:
        y = functional.linear(x, self.weight, self.bias)
        return y.addmm_(x @ self.down.T, self.up.T, alpha=ADAPTER_GAIN) if len(self.down) else y


def normalize(x: Tensor, base: dict[str, Tensor], name: str) -> Tensor:
    return functional.layer_norm(x, [WIDTH], base[name + ".LayerNorm.weight"], base[name + ".LayerNorm.bias"], 1e-12)


class Layer(nn.Module):
    def __init__(self, base: dict[str, Tensor], index: int) -> None:
        super().__init__()
        self.base, self.prefix = base, f"encoder.layer.{index}."
        rank, prefix = RANK if index >= FIRST_ADAPTED else 0, self.prefix
        self.qkv = Adapted(base, [f"{prefix}attention.self.{name}" for name in ["query", "key", "value"]], rank)
        self.merge = Adapted(base, [prefix + "attention.output.dense"], rank)
        self.expand = Adapted(base, [prefix + "intermediate.dense"], rank)
        self.reduce = Adapted(base, [prefix + "output.dense"], rank)

    def forward(self, x: Tensor, groups: list[Tensor]) -> Tensor:
        attended = []
        for ids, qkv in zip(groups, self.qkv(x).split([ids.numel() for ids in groups]), strict=True):
            q, k, v = qkv.view(*ids.shape, 3, HEADS, -1).permute(2, 0, 3, 1, 4)
            attended.append(functional.scaled_dot_product_attention(q, k, v).transpose(1, 2).reshape(-1, WIDTH))
        x = normalize(x + self.merge(torch.cat(attended)), self.base, self.prefix + "attention.output")
        return normalize(x + self.reduce(functional.gelu(self.expand(x))), self.base, self.prefix + "output")


class Network(nn.Module):
    def __init__(self, base: dict[str, Tensor], outputs: int) -> None:
        super().__init__()
        self.base = base
        self.layers = nn.ModuleList(Layer(base, index) for index in range(LAYERS))
        self.head = nn.Parameter(torch.zeros(outputs, WIDTH))
        self.bias = nn.Parameter(torch.full([outputs], -2.0))

    def forward(self, groups: list[Tensor]) -> Tensor:
        """Return the logits of groups of texts. The texts of a group have one length, so nothing is padded."""
        words, positions, types = (
            self.base[f"embeddings.{name}_embeddings.weight"] for name in ["word", "position", "token_type"]
        )
        x = torch.cat([(words[ids] + positions[: ids.shape[1]] + types[0]).flatten(0, 1) for ids in groups])
        x = normalize(x, self.base, "embeddings")
        for layer in self.layers:
            x = layer(x, groups)
        parts = x.split([ids.numel() for ids in groups])
        means = [part.view(*ids.shape, WIDTH).mean(1) for ids, part in zip(groups, parts, strict=True)]
        return functional.linear(torch.cat(means), self.head * HEAD_GAIN, self.bias)

    def adapter(self) -> dict[str, Tensor]:
        """Return the trained weights, with the gains multiplied in."""
        gains = {"up": ADAPTER_GAIN, "head": HEAD_GAIN}
        return {
            name: weights.detach() * gains.get(name.split(".")[-1], 1)
            for name, weights in self.named_parameters()
            if weights.numel()
        }
