package encoder

import (
	"math"
	"math/rand/v2"
	"slices"
	"testing"
)

func noise(r *rand.Rand, n int, deviation float32) []float32 {
	values := make([]float32, n)
	for i := range values {
		values[i] = float32(r.NormFloat64()) * deviation
	}
	return values
}

func randomEncoder(r *rand.Rand) *Encoder {
	e := New()
	norms := []*Norm{&e.InputNorm}
	for i := range e.Layers {
		l := &e.Layers[i]
		for _, m := range []*Linear{l.QKV, l.Merge, l.Expand, l.Reduce} {
			m.Set(noise(r, len(m.weights), 0.03), noise(r, len(m.biases), 0.1))
		}
		norms = append(norms, &l.AttentionNorm, &l.OutputNorm)
	}
	for _, norm := range norms {
		for i := range Width {
			norm.Weight[i], norm.Bias[i] = 0.5+r.Float32(), r.Float32()/10
		}
	}
	return e
}

func (e *Encoder) mean(x []float32) [Width]float32 {
	e.Forward(x, func(int) bool { return false })
	return Mean(x)
}

// The sums must not overflow even if every product is as large as it can be.
func TestLinearMatchesFloatArithmetic(t *testing.T) {
	r, tokens := rand.New(rand.NewPCG(1, 1)), 7
	weights, biases, x := noise(r, Width*Hidden, 0.1), noise(r, Width, 1), noise(r, tokens*Hidden, 1)
	for i := range Hidden {
		weights[i], x[i], x[Hidden+i], x[2*Hidden+i] = 0.1, 1, -1, 0
	}
	l := newLinear(Width, Hidden)
	l.Set(weights, biases)
	for name, k := range map[string]*kernels{"portable": portable(), "fastest": fastest()} {
		b := &buffers{kernels: k, tokens: tokens}
		b.linear(b.narrow[:], x, l)
		for i, got := range b.narrow[:tokens*Width] {
			want := biases[i%Width]
			for j := range Hidden {
				want += weights[i%Width*Hidden+j] * x[i/Width*Hidden+j]
			}
			if !(math.Abs(float64(got-want)) < 0.15) { // a typical output is 4
				t.Fatalf("%s: output %d is %v, want %v", name, i, got, want)
			}
		}
	}
}

// The lengths descend, so that each pass finds the leftovers of a longer one in its buffers.
func TestKernelsAgree(t *testing.T) {
	r := rand.New(rand.NewPCG(1, 2))
	e := randomEncoder(r)
	for _, tokens := range []int{MaxTokens, 33, 8, 3, 1} {
		x := noise(r, tokens*Width, 1)
		e.kernels = fastest()
		got := e.mean(slices.Clone(x))
		e.UsePortableKernels()
		for i, want := range e.mean(x) {
			if !(math.Abs(float64(got[i]-want)) < 0.01) {
				t.Fatalf("%d tokens: output %d is %v, and %v with the portable kernels", tokens, i, got[i], want)
			}
		}
	}
}

func BenchmarkMean(b *testing.B) {
	r := rand.New(rand.NewPCG(1, 3))
	e, x := randomEncoder(r), noise(r, 24*Width, 1)
	for name, k := range map[string]*kernels{"portable": portable(), "fastest": fastest()} {
		b.Run(name, func(b *testing.B) {
			for e.kernels = k; b.Loop(); {
				e.mean(x)
			}
		})
	}
}
