package encoder

import (
	"flag"
	"math"
	"math/rand/v2"
	"reflect"
	"runtime"
	"slices"
	"strings"
	"testing"
)

var wantKernel = flag.String("kernel", "", "the matrix kernel that this CPU must get")

// make test-arm64 runs this under emulation, once with and once without the dot product extension.
func TestEachKernelMatchesThePortableOne(t *testing.T) {
	if name := runtime.FuncForPC(reflect.ValueOf(fastest().multiply).Pointer()).Name(); !strings.Contains(name,
		*wantKernel) {
		t.Fatalf("the matrix kernel is %s, want %s", name, *wantKernel)
	}
	for name, run := range map[string]func(*kernels, *rand.Rand, int) []float32{
		"multiply": func(k *kernels, r *rand.Rand, n int) []float32 {
			l, b := newLinear(tileOutputs, Hidden), &buffers{kernels: portable(), tokens: n / 8}
			l.Set(noise(r, tileOutputs*Hidden, 0.1), noise(r, tileOutputs, 1))
			b.multiply = k.multiply
			b.linear(b.narrow[:], noise(r, b.tokens*Hidden, 1), l)
			return b.narrow[:b.tokens*tileOutputs]
		},
		"quantize": func(k *kernels, r *rand.Rand, n int) (all []float32) {
			to := make([]int16, n)
			for _, x := range [][]float32{noise(r, n, 3), make([]float32, n)} {
				all = append(all, k.quantize(to, x))
				for _, v := range to {
					all = append(all, float32(v))
				}
			}
			return all
		},
		"combine": func(k *kernels, r *rand.Rand, n int) []float32 {
			y := noise(r, headWidth, 1)
			k.combine((*[headWidth]float32)(y), noise(r, n-7, 1), noise(r, n*Width, 1), Width)
			return y
		},
		"softmax": func(k *kernels, r *rand.Rand, n int) []float32 {
			x := append(noise(r, n-1, 4), -1e30)
			k.softmax(x)
			return x
		},
		"gelu": func(k *kernels, r *rand.Rand, n int) []float32 {
			x := append(noise(r, n-3, 2), 0, -100, 100)
			k.gelu(x)
			return x
		},
		"addNorm": func(k *kernels, r *rand.Rand, n int) []float32 {
			x, y := noise(r, Width, float32(n)), slices.Repeat([]float32{3, 5}, Width/2)
			norm := Norm{[Width]float32(noise(r, Width, 1)), [Width]float32(noise(r, Width, 1))}
			k.addNorm((*[Width]float32)(x), (*[Width]float32)(y), &norm)
			return x
		},
	} {
		for n := 8; n <= MaxTokens; n += 8 {
			got := run(fastest(), rand.New(rand.NewPCG(2, uint64(n))), n)
			for i, want := range run(portable(), rand.New(rand.NewPCG(2, uint64(n))), n) {
				if !(math.Abs(float64(got[i]-want)) <= 1e-4*max(1, math.Abs(float64(want)))) {
					t.Fatalf("%s of size %d: output %d is %v, want %v", name, n, i, got[i], want)
				}
			}
		}
	}
}
