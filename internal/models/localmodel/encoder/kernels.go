package encoder

import (
	"math"
	"slices"
)

const (
	// activationLimit keeps the sum of Hidden products with int8 weights within an int32.
	activationLimit = 8191
	tiny            = 1e-12
	// lowestExponent bounds the arguments of exp, so that no result is a subnormal number, which is slow.
	lowestExponent = -50
)

// A tile is the operands of y = x × panel × tokenScales × scales + biases.
type tile struct {
	y              []float32
	stride         int // of y
	x              []int16
	tokenScales    *[tileTokens]float32
	panel          []int8
	scales, biases *[tileOutputs]float32
}

// kernels are the inner loops. The lengths of their slices are multiples of 8, except for the weights of combine.
type kernels struct {
	multiply func(t *tile)
	quantize func(to []int16, x []float32) (scale float32)
	// combine sets y to the weighted sum of rows that are stride apart.
	combine func(y *[headWidth]float32, weights, rows []float32, stride int)
	softmax func(x []float32)
	gelu    func(x []float32)
	addNorm func(x, y *[Width]float32, norm *Norm)
}

func portable() *kernels {
	quantize := func(to []int16, x []float32) float32 { return quantizeTo(to, x, activationLimit) }
	return &kernels{multiply, quantize, combine, softmax, gelu, addNorm}
}

// multiply packs two tokens into one int64, which halves the multiplications. Each half's sum fits in an int32.
func multiply(t *tile) {
	in := len(t.x) / tileTokens
	var sums [tileOutputs][tileTokens / 2]int64
	pack := func(token, i int) int64 { return int64(t.x[token*in+i]) + int64(t.x[(token+1)*in+i])<<32 }
	for i := 0; i < in; i += 4 {
		a0 := pack(0, i)
		a1 := pack(0, i+1)
		a2 := pack(0, i+2)
		a3 := pack(0, i+3)
		b0 := pack(2, i)
		b1 := pack(2, i+1)
		b2 := pack(2, i+2)
		b3 := pack(2, i+3)
		w := (*[4 * tileOutputs]int8)(t.panel[i*tileOutputs:])
		for o := range tileOutputs {
			w0 := int64(w[2*o])
			w1 := int64(w[2*o+1])
			w2 := int64(w[2*tileOutputs+2*o])
			w3 := int64(w[2*tileOutputs+2*o+1])
			sums[o][0] += a0*w0 + a1*w1 + a2*w2 + a3*w3
			sums[o][1] += b0*w0 + b1*w1 + b2*w2 + b3*w3
		}
	}
	for o := range tileOutputs {
		for pair, sum := range sums[o] {
			low := int64(int32(sum))
			for half, part := range [2]int64{low, (sum - low) >> 32} {
				token := 2*pair + half
				t.y[token*t.stride+o] = float32(part)*t.tokenScales[token]*t.scales[o] + t.biases[o]
			}
		}
	}
}

func combine(y *[headWidth]float32, weights, rows []float32, stride int) {
	clear(y[:])
	for r, weight := range weights {
		for i, v := range (*[headWidth]float32)(rows[r*stride:]) {
			y[i] += weight * v
		}
	}
}

func exp(x float32) float32 {
	return float32(math.Exp(float64(min(max(x, lowestExponent), -lowestExponent))))
}

func softmax(x []float32) {
	highest := slices.Max(x)
	sum := float32(0)
	for i, v := range x {
		x[i] = exp(v - highest)
		sum += x[i]
	}
	for i := range x {
		x[i] /= sum
	}
}

// gelu is the tanh approximation, written with a sigmoid.
func gelu(x []float32) {
	for i, v := range x {
		x[i] = v / (1 + exp(v*(-1.5957691-0.0713548*v*v)))
	}
}

func addNorm(x, y *[Width]float32, norm *Norm) {
	var mean, variance float32
	for i := range x {
		x[i] += y[i]
		mean += x[i]
	}
	mean /= Width
	for i := range x {
		x[i] -= mean
		variance += x[i] * x[i]
	}
	factor := float32(1 / math.Sqrt(float64(variance/Width+tiny)))
	for i := range x {
		x[i] = x[i]*factor*norm.Weight[i] + norm.Bias[i]
	}
}
