package localmodel

import (
	"bufio"
	"bytes"
	_ "embed"
	"encoding/binary"
	"errors"
	"fmt"
	"io"
	"os"

	"ticketing/internal/models/localmodel/encoder"
)

// adapterFile is the output of plugins/trainer/encoder/train.py.
//
//go:embed adapter.safetensors
var adapterFile []byte

// Convert merges the adapter into the base model's safetensors file, and writes the quantized weights. It writes the
// same bytes on every CPU.
func Convert(basePath, weightsPath string) error {
	in, err := os.Open(basePath)
	if err != nil {
		return err
	}
	defer in.Close()
	f, err := os.Create(weightsPath)
	if err != nil {
		return err
	}
	base := openTensors(in)
	adapter := openTensors(bytes.NewReader(adapterFile))
	out := bufio.NewWriter(f)
	err = writeTokenTable(out, base)
	for _, tensor := range merge(base, adapter).tensors() {
		if err == nil {
			err = binary.Write(out, binary.LittleEndian, tensor)
		}
	}
	return errors.Join(base.err, adapter.err, err, out.Flush(), f.Sync(), f.Close())
}

func writeTokenTable(out io.Writer, base *tensorFile) error {
	row := make([]int8, encoder.Width)
	for id := range vocabularySize {
		scale := encoder.Quantize(row, base.read("embeddings.word_embeddings.weight", id*encoder.Width, encoder.Width))
		if err := binary.Write(out, binary.LittleEndian, scale); err != nil {
			return err
		}
		if err := binary.Write(out, binary.LittleEndian, row); err != nil {
			return err
		}
	}
	return nil
}

func merge(base, adapter *tensorFile) *network {
	n := &network{Encoder: encoder.New()}
	copy(n.head[:], adapter.all("head"))
	copy(n.bias[:], adapter.all("bias"))
	copy(n.Positions[:], base.all("embeddings.position_embeddings.weight"))
	tokenType := base.read("embeddings.token_type_embeddings.weight", 0, encoder.Width)
	for i := range n.Positions {
		n.Positions[i] += tokenType[i%encoder.Width]
	}
	norm := func(to *encoder.Norm, name string) {
		copy(to.Weight[:], base.all(name+".LayerNorm.weight"))
		copy(to.Bias[:], base.all(name+".LayerNorm.bias"))
	}
	norm(&n.InputNorm, "embeddings")
	for i := range n.Layers {
		l, prefix := &n.Layers[i], fmt.Sprintf("encoder.layer.%d.", i)
		linear := func(to *encoder.Linear, adapted string, parts ...string) {
			var weights, biases []float32
			for _, part := range parts {
				weights = append(weights, base.all(prefix+part+".weight")...)
				biases = append(biases, base.all(prefix+part+".bias")...)
			}
			if name := fmt.Sprintf("layers.%d.%s.", i, adapted); adapter.has(name+"up") && base.err == nil {
				addProduct(weights, adapter.all(name+"up"), adapter.all(name+"down"), len(biases))
			}
			if base.err == nil {
				to.Set(weights, biases)
			}
		}
		linear(l.QKV, "qkv", "attention.self.query", "attention.self.key", "attention.self.value")
		linear(l.Merge, "merge", "attention.output.dense")
		linear(l.Expand, "expand", "intermediate.dense")
		linear(l.Reduce, "reduce", "output.dense")
		norm(&l.AttentionNorm, prefix+"attention.output")
		norm(&l.OutputNorm, prefix+"output")
	}
	return n
}

// addProduct adds up × down to a matrix.
func addProduct(matrix, up, down []float32, rows int) {
	columns := len(matrix) / rows
	rank := len(up) / rows
	for i, factor := range up {
		row := matrix[i/rank*columns:][:columns]
		for j, v := range down[i%rank*columns:][:columns] {
			row[j] += float32(factor * v) // the conversion prevents a fused multiply-add, which only some CPUs have
		}
	}
}
