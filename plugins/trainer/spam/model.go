// Package spam trains the model of the built-in spam rule: logistic regression on hashed words, word pairs and
// byte n-grams. The command in the train folder builds the model that ships with the rule, and [Retrain] adapts that
// model to a site's moderator decisions. Training is deterministic.
//
// A model is stored as in plugins/rules/spam/model.h: 16 bytes of magic, a little-endian int32 bias and 131,072 int8
// weights, both in units of 1/32. It contains no text.
package spam

import (
	"bytes"
	"encoding/binary"
	"errors"
	"math"
	"math/bits"
	"math/rand/v2"
	"slices"
	"strings"
)

const (
	magic       = "spam model 2...."
	featureBits = 17
	modelSize   = len(magic) + 4 + NumFeatures
	weightOne   = 32
)

// Sizes of the features.
const (
	NumFeatures = 1 << featureBits
	MaxInput    = 1024 // bytes that are read of the title and of the text
)

// A Model estimates how likely a text is to be spam.
type Model struct {
	bias    float64
	weights [NumFeatures]float64
}

// A Sample is the features of a labeled text.
type Sample struct {
	Features []uint32
	Spam     bool
	Weight   float64 // in the loss
}

// Features returns the distinct hashed features of a title and a text, as add_features in features.h computes them.
// They include those of links and code, which the rule scores separately.
func Features(title, text string) []uint32 {
	return RawFeatures(strings.Map(narrow, title), strings.Map(narrow, text))
}

// RawFeatures is [Features] for a rule that leaves full-width characters as they are. The result is sorted.
func RawFeatures(title, text string) []uint32 {
	var set [NumFeatures / 64]uint64
	all := appendFeatures(appendFeatures(make([]uint32, 0, 4*MaxInput), title), text)
	for _, f := range all {
		set[f/64] |= 1 << (f % 64)
	}
	all = all[:0]
	for i, word := range &set {
		for ; word != 0; word &= word - 1 {
			all = append(all, uint32(64*i+bits.TrailingZeros64(word)))
		}
	}
	return slices.Clone(all)
}

func appendFeatures(all []uint32, text string) []uint32 {
	hash := func(key uint64) uint32 { return uint32(key * 0x9e3779b97f4a7c15 >> (64 - featureBits)) }
	var recent, word, previous uint64 = ' ', 0, 0
	for _, b := range []byte(text[:min(len(text), MaxInput)] + " ") {
		c := fold(b)
		if c == 0 || (c == byte(recent) && (c == ' ' || c == byte(recent>>8))) {
			continue
		}
		if byte(recent) == 0xd0 && c-0x90 < 0x10 { // Cyrillic capitals
			c += 0x20
		} else if byte(recent) == 0xd0 && c-0xa0 < 0x10 {
			c -= 0x20
			recent++
			word += 0x100000001b3
		}
		recent = recent<<8 | uint64(c)
		switch {
		case c < 0x80:
			all = append(all, hash(recent<<40>>40), hash(recent<<32>>32+1), hash(recent<<24>>24+2))
		case recent&0xe0c0 == 0xc080: // the end of a character of two bytes
			all = append(all, hash(recent<<16>>16), hash(recent+1))
		case recent&0xf0c0c0 == 0xe08080:
			all = append(all, hash(recent<<40>>40), hash(recent<<16>>16))
		case recent&0xf8c0c0c0 == 0xf0808080:
			all = append(all, hash(recent<<32>>32))
		}
		if c != ' ' {
			word = (word + uint64(c)) * 0x100000001b3
			continue
		}
		all = append(all, hash(word), hash(previous*31+word+1))
		previous = word
		word = 0
	}
	return all
}

// narrow replaces a full-width form with its ASCII character.
func narrow(r rune) rune {
	if '！' <= r && r <= '～' {
		return r - '！' + '!'
	}
	return r
}

func fold(c byte) byte {
	switch {
	case (c|32)-'a' < 26:
		return c | 32
	case c-'0' < 10:
		return '0'
	case c >= 0x80 || c == '$':
		return c
	case c == '\'':
		return 0
	}
	return ' '
}

// Probability returns how likely a text with these features is to be spam, from 0 to 1.
func (m *Model) Probability(features []uint32) float64 {
	if len(features) == 0 {
		return 0
	}
	sum := 0.0
	for _, f := range features {
		sum += m.weights[f]
	}
	odds := 1 + min(max(m.bias+sum/scale(features), -16), 16)/256
	for range 8 { // approximates exp, as the rule does
		odds = float64(odds * odds) // conversions prevent fused multiply-add, which only some CPUs have
	}
	return odds / (1 + odds)
}

// scale is the fourth root of the number of features. It keeps long texts from getting extreme scores.
func scale(features []uint32) float64 { return math.Sqrt(math.Sqrt(float64(len(features)))) }

// NewModel returns an untrained model. Training does not change the bias, which is the logit of unknown text.
func NewModel(bias float64) *Model { return &Model{bias: bias} }

// Train runs Adagrad over the samples, in another fixed order in each epoch.
func (m *Model) Train(samples []Sample, epochs int, rate float64) {
	const damping = 0.05 // keeps the first update of a weight proportional to its gradient
	samples, random := slices.Clone(samples), rand.New(rand.NewPCG(1, 0))
	squares := make([]float64, NumFeatures) // sums of squared gradients
	for range epochs {
		random.Shuffle(len(samples), func(i, j int) { samples[i], samples[j] = samples[j], samples[i] })
		for _, s := range samples {
			miss := m.Probability(s.Features)
			if s.Spam {
				miss--
			}
			if math.Abs(miss) < 0.001 {
				continue
			}
			gradient := miss * s.Weight / scale(s.Features)
			for _, f := range s.Features {
				squares[f] += float64(gradient * gradient)
				m.weights[f] -= rate * gradient / math.Sqrt(squares[f]+damping)
			}
		}
	}
}

// Shift adds to the logit of every text.
func (m *Model) Shift(by float64) { m.bias += by }

// Bytes returns the model as the rule reads it.
func (m *Model) Bytes() []byte {
	out := binary.LittleEndian.AppendUint32([]byte(magic), uint32(int32(math.Round(m.bias*weightOne))))
	for _, w := range &m.weights {
		out = append(out, byte(int8(min(max(math.Round(w*weightOne), math.MinInt8), math.MaxInt8))))
	}
	return out
}

// Load reads the model in a module of the rule, or in the result of [Model.Bytes].
func Load(module []byte) (*Model, error) {
	data, err := findModel(module)
	if err != nil {
		return nil, err
	}
	m := NewModel(float64(int32(binary.LittleEndian.Uint32(data[len(magic):]))) / weightOne)
	for i, w := range data[len(magic)+4:] {
		m.weights[i] = float64(int8(w)) / weightOne
	}
	return m, nil
}

// Embed returns a copy of a module of the rule that contains this model.
func (m *Model) Embed(module []byte) ([]byte, error) {
	module = slices.Clone(module)
	data, err := findModel(module)
	if err != nil {
		return nil, err
	}
	copy(data, m.Bytes())
	return module, nil
}

func findModel(module []byte) ([]byte, error) {
	at := bytes.Index(module, []byte(magic))
	if at < 0 || len(module)-at < modelSize {
		return nil, errors.New("the module contains no spam model")
	}
	return module[at : at+modelSize], nil
}
