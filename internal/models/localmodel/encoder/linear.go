package encoder

import "math"

// The matrix kernel computes tiles of this many tokens and outputs.
const tileTokens, tileOutputs = 4, 16

// A Linear is a fully connected layer with int8 weights.
type Linear struct {
	inputs int
	// weights consists of panels of tileOutputs outputs. For each pair of inputs, a panel has each output's two weights.
	weights        []int8
	scales, biases []float32
}

func newLinear(outputs, inputs int) *Linear {
	return &Linear{inputs, make([]int8, outputs*inputs), make([]float32, outputs), make([]float32, outputs)}
}

// Set quantizes a matrix that has one row per output.
func (l *Linear) Set(weights, biases []float32) {
	copy(l.biases, biases)
	row := make([]int8, l.inputs)
	for o := range l.scales {
		l.scales[o] = Quantize(row, weights[o*l.inputs:][:l.inputs])
		panel := l.weights[o/tileOutputs*tileOutputs*l.inputs:]
		for i, w := range row {
			panel[i/2*2*tileOutputs+o%tileOutputs*2+i%2] = w
		}
	}
}

// Quantize rounds weights to multiples of the returned scale. The result is the same on every CPU.
func Quantize(to []int8, weights []float32) (scale float32) {
	return quantizeTo(to, weights, math.MaxInt8)
}

func quantizeTo[T int8 | int16](to []T, values []float32, limit float32) (scale float32) {
	largest := float32(tiny)
	for _, v := range values {
		if v > largest || -v > largest {
			largest = max(v, -v)
		}
	}
	factor := limit / largest
	for i, v := range values {
		to[i] = T(math.RoundToEven(float64(v * factor)))
	}
	return largest / limit
}
