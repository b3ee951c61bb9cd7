// Package encoder is the forward pass of a BERT encoder with 12 layers of width 384.
//
// Weights are int8 with a scale per output, and each token's activations are quantized to 14 bits before a matrix
// multiplication. On arm64, and on amd64 with AVX2 and FMA, the kernels are in assembly. Other CPUs, and builds with
// the tag purego, use portable kernels.
package encoder

import "sync"

// Dimensions of the encoder.
const (
	Width     = 384
	Hidden    = 1536
	Layers    = 12
	MaxTokens = 64

	headWidth      = 32
	attentionScale = 0.17677669529 // 1 / sqrt(headWidth)
)

// A Norm is the parameters of a layer normalization.
type Norm struct{ Weight, Bias [Width]float32 }

// A Layer is one transformer block.
type Layer struct {
	QKV, Merge, Expand, Reduce *Linear
	AttentionNorm, OutputNorm  Norm
}

// An Encoder is safe for concurrent use once its weights are set.
type Encoder struct {
	Positions [MaxTokens * Width]float32 // including the embedding of token type 0
	InputNorm Norm
	Layers    [Layers]Layer

	kernels *kernels
	buffers sync.Pool
}

// New returns an encoder whose weights are zero.
func New() *Encoder {
	e := &Encoder{kernels: fastest()}
	e.buffers.New = func() any { return new(buffers) }
	for i := range e.Layers {
		e.Layers[i] = Layer{
			QKV:    newLinear(3*Width, Width),
			Merge:  newLinear(Width, Width),
			Expand: newLinear(Hidden, Width),
			Reduce: newLinear(Width, Hidden),
		}
	}
	return e
}

// UsePortableKernels makes the encoder compute as it does on a CPU without vector kernels.
func (e *Encoder) UsePortableKernels() { e.kernels = portable() }

// Tensors returns all weights as slices for package encoding/binary, in a fixed order.
func (e *Encoder) Tensors() []any {
	all := []any{e.Positions[:], e.InputNorm.Weight[:], e.InputNorm.Bias[:]}
	for i := range e.Layers {
		l := &e.Layers[i]
		for _, m := range []*Linear{l.QKV, l.Merge, l.Expand, l.Reduce} {
			all = append(all, m.weights, m.scales, m.biases)
		}
		all = append(all, l.AttentionNorm.Weight[:], l.AttentionNorm.Bias[:], l.OutputNorm.Weight[:],
			l.OutputNorm.Bias[:])
	}
	return all
}

// buffers is the working memory of one forward pass. Its matrices have one row per token.
type buffers struct {
	*kernels
	tokens    int
	tile      tile
	narrow    [MaxTokens * Width]float32
	wide      [MaxTokens * Hidden]float32
	quantized [MaxTokens * Hidden]int16
	scales    [MaxTokens]float32
	keys      [headWidth * MaxTokens]float32 // of one head, with one column per token
	weights   [MaxTokens * MaxTokens]float32 // of one head's attention
}

// Forward replaces the embeddings of 1 to [MaxTokens] tokens with the last layer's output. Before each layer, it calls
// stop with the number of layers that x has passed, and returns false if that says so.
func (e *Encoder) Forward(x []float32, stop func(depth int) bool) (complete bool) {
	b := e.buffers.Get().(*buffers)
	defer e.buffers.Put(b)
	b.kernels = e.kernels
	b.tokens = len(x) / Width
	b.residual(x, e.Positions[:], &e.InputNorm)
	for i := range e.Layers {
		if stop(i) {
			return false
		}
		l := &e.Layers[i]
		b.linear(b.wide[:], x, l.QKV)
		b.attend(b.narrow[:], b.wide[:])
		b.linear(b.wide[:], b.narrow[:], l.Merge)
		b.residual(x, b.wide[:], &l.AttentionNorm)
		b.linear(b.wide[:], x, l.Expand)
		b.gelu(b.wide[:b.tokens*Hidden])
		b.linear(b.narrow[:], b.wide[:], l.Reduce)
		b.residual(x, b.narrow[:], &l.OutputNorm)
	}
	return true
}

// Mean returns the mean over the tokens of a layer's output.
func Mean(x []float32) (mean [Width]float32) {
	tokens := len(x) / Width
	for t := range tokens {
		for i, v := range x[t*Width:][:Width] {
			mean[i] += v / float32(tokens)
		}
	}
	return mean
}

// residual sets x to the normalized sum of x and y.
func (b *buffers) residual(x, y []float32, norm *Norm) {
	for t := range b.tokens {
		b.addNorm((*[Width]float32)(x[t*Width:]), (*[Width]float32)(y[t*Width:]), norm)
	}
}

// linear sets y to the layer's output for x. It also writes the rows up to the end of the last tile.
func (b *buffers) linear(y, x []float32, l *Linear) {
	in := l.inputs
	out := len(l.scales)
	for t := range b.tokens {
		b.scales[t] = b.quantize(b.quantized[t*in:][:in], x[t*in:][:in])
	}
	for o := 0; o < out; o += tileOutputs {
		panel := l.weights[o*in:][:tileOutputs*in]
		for t := 0; t < b.tokens; t += tileTokens {
			b.tile = tile{
				y:           y[t*out+o : (t+tileTokens)*out],
				stride:      out,
				x:           b.quantized[t*in:][:tileTokens*in],
				tokenScales: (*[tileTokens]float32)(b.scales[t:]),
				panel:       panel,
				scales:      (*[tileOutputs]float32)(l.scales[o:]),
				biases:      (*[tileOutputs]float32)(l.biases[o:]),
			}
			b.multiply(&b.tile)
		}
	}
}

// attend computes self-attention. Each row of qkv has a token's query, key and value.
func (b *buffers) attend(y, qkv []float32) {
	const stride, lanes, masked = 3 * Width, 8, -1e30
	padded := (b.tokens + lanes - 1) / lanes * lanes
	for head := 0; head < Width; head += headWidth {
		for t := range b.tokens {
			for i, v := range qkv[t*stride+Width+head:][:headWidth] {
				b.keys[i*MaxTokens+t] = v * attentionScale
			}
		}
		// Separate loops let the CPU overlap the work on consecutive tokens.
		for t := range b.tokens {
			weights := b.weights[t*MaxTokens:]
			for u := 0; u < b.tokens; u += headWidth {
				b.combine((*[headWidth]float32)(weights[u:]), qkv[t*stride+head:][:headWidth], b.keys[u:], MaxTokens)
			}
			for u := b.tokens; u < padded; u++ {
				weights[u] = masked
			}
		}
		for t := range b.tokens {
			b.softmax(b.weights[t*MaxTokens:][:padded])
		}
		for t := range b.tokens {
			b.combine((*[headWidth]float32)(y[t*Width+head:]), b.weights[t*MaxTokens:][:b.tokens], qkv[2*Width+head:],
				stride)
		}
	}
}
