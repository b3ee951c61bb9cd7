package localmodel

import (
	_ "embed"
	"math"
	"slices"

	"ticketing/internal/models/localmodel/encoder"
)

// Most text is clearly harmless after a few layers. An exit is a small network that predicts the final logits from the
// output of one layer. If they are far enough below the threshold, the prediction is the result.

// exitDepths are the numbers of layers after which there is an exit.
var exitDepths = [...]int{0, 1, 2, 3, 4, 6, 8, 10}

const exitUnits = 32

// exitsFile has an exit for each depth, little-endian. plugins/trainer/encoder/exits.py fits them.
//
//go:embed exits.bin
var exitsFile []byte

// Features are the mean and the maximum over the tokens of a layer's output.
type Features [2 * encoder.Width]float32

type exit struct {
	Hidden     [exitUnits]Features
	HiddenBias [exitUnits]float32
	Output     [len(Labels)][exitUnits]float32
	Bias       [len(Labels)]float32
	// Margins is how far below its limit each prediction must be: for English and other languages, and within those
	// for windows and sentences.
	Margins [2][2][len(Labels)]float32
}

// A gate says when the exits may end one forward pass.
type gate struct {
	limits            Outputs // the logits from which the text would be held
	foreign, sentence int     // 0 or 1
}

// gateFor returns the gate for the windows of a text.
func (m *Model) gateFor(language string, threshold float64) gate {
	g := gate{}
	offsets := m.calibration.offsetsOf(language)
	if language != "en" {
		g.foreign = 1
	}
	for i := range g.limits {
		g.limits[i] = math.Log(threshold/(1-threshold)) - offsets[i]
	}
	return g
}

func featuresOf(x []float32) (f Features) {
	mean := encoder.Mean(x)
	highest := f[encoder.Width:]
	copy(f[:], mean[:])
	copy(highest, x)
	for row := range slices.Chunk(x, encoder.Width) {
		for i, v := range row {
			if v > highest[i] {
				highest[i] = v
			}
		}
	}
	return f
}

func (e *exit) predict(f *Features) (logits Outputs) {
	for u := range e.Hidden {
		var a, b, c, d float32 // four sums overlap their latencies
		for i, w := 0, &e.Hidden[u]; i < len(f)-3; i += 4 {
			a += w[i] * f[i]
			b += w[i+1] * f[i+1]
			c += w[i+2] * f[i+2]
			d += w[i+3] * f[i+3]
		}
		active := max(0, a+b+c+d+e.HiddenBias[u])
		for i := range logits {
			logits[i] += float64(active * e.Output[i][u])
		}
	}
	for i := range logits {
		logits[i] += float64(e.Bias[i])
	}
	return logits
}

// forward returns the logits of some tokens. With a gate, they may be an exit's prediction, and then mean is zero.
func (m *Model) forward(ids []int32, g *gate) (logits Outputs, mean [encoder.Width]float32, err error) {
	x, err := m.embed(ids)
	if err != nil {
		return logits, mean, err
	}
	harmless := func(depth int) bool {
		at := slices.Index(exitDepths[:], depth)
		if g == nil || at < 0 {
			return false
		}
		e := &m.exits[at]
		f := featuresOf(x)
		logits = e.predict(&f)
		for i, margin := range e.Margins[g.foreign][g.sentence] {
			if logits[i]+float64(margin) >= g.limits[i] {
				return false
			}
		}
		return true
	}
	if m.network.Forward(x, harmless) {
		mean = encoder.Mean(x)
		logits = m.head(&mean)
	}
	return logits, mean, nil
}

// An Example is the training data for the exits that one forward pass yields.
type Example struct {
	Features [len(exitDepths)]Features
	Logits   [len(Labels)]float32
}

// Example runs all layers on one part of a text: its first window or, if it has sentences, possibly one of those.
func (m *Model) Example(text string, choice int) (e Example, err error) {
	prepared := prepare(text)
	ids := m.tokenizer.Encode(prepared)
	_, size, _ := windowsOf(len(ids))
	parts := [][]int32{ids[:size]}
	if len(ids) > shortTokens && choice%2 == 1 {
		parts = append(parts, sentences(prepared, m.tokenizer.Encode)...)
	}
	x, err := m.embed(parts[choice/2%len(parts)])
	if err != nil {
		return e, err
	}
	m.network.Forward(x, func(depth int) bool {
		if at := slices.Index(exitDepths[:], depth); at >= 0 {
			e.Features[at] = featuresOf(x)
		}
		return false
	})
	mean := encoder.Mean(x)
	for i, logit := range m.head(&mean) {
		e.Logits[i] = float32(logit)
	}
	return e, nil
}
