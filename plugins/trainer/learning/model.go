// Package learning trains the models of the rule [domain.LearnedRule] on one space's moderator decisions. It is a pure
// function of its examples. plugins/rules/learned-policies/README.md has the method, the format and the error rates.
package learning

import (
	"math"
	"slices"
	"strings"
	"time"

	"ticketing/domain"
	"ticketing/plugins/trainer/spam"
)

// Config is the rule's configuration.
type Config struct {
	Models      []Model `json:"models"`
	FoldLetters bool    `json:"fold_letters,omitzero"`
}

// NewConfig returns the configuration that runs the models. They share their input, so it is folded only if all of them
// were trained that way.
func NewConfig(models []Model) Config {
	unfolded := slices.ContainsFunc(models, func(m Model) bool { return !m.Folded })
	return Config{Models: models, FoldLetters: !unfolded}
}

// A Model scores content for one policy. It contains no text of its examples.
type Model struct {
	Policy string `json:"policy"`
	Name   string `json:"name"`
	Reason string `json:"reason"`
	// Rule is the built-in rule whose score the model reads, and whose holds it may release.
	Rule string `json:"rule,omitempty"`
	// Folded means that the model was trained on text in plain letters.
	Folded bool `json:"folded,omitzero"`

	// The rule ignores the next fields. They let the server train the same model again without deleted content.
	Version   string      `json:"version"`
	Until     time.Time   `json:"until"` // the end of the training data
	TrainedAt time.Time   `json:"trainedAt"`
	Since     time.Time   `json:"since,omitzero"` // an operator turned it on
	Share     float64     `json:"share"`
	Ignore    []domain.ID `json:"ignore,omitempty"`
	// Calibrated means that training told answers from decisions: see [Example.Answered]. Earlier releases did not.
	Calibrated bool `json:"calibrated,omitzero"`

	Embedding *Stage `json:"embedding,omitempty"`
	Ngrams    Stage  `json:"ngrams"`
}

// A Stage is a linear function of an earlier score and of a vector. Its numbers are in millionths.
type Stage struct {
	Bias     int32  `json:"bias"`
	Slope    int32  `json:"slope"`              // of the earlier score
	Question int32  `json:"question,omitempty"` // of the share of questions
	Unit     int32  `json:"unit"`               // of the weights
	From     int32  `json:"from,omitempty"`     // the first stage's margin from which the second applies
	Weights  string `json:"weights"`
}

// These constants are also in the rule's source.
const (
	digits        = "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789-_"
	skipDigit     = 63
	zeroDigit     = 32
	smoothing     = 20    // added to the number of features, so that a few words get no extreme score
	releaseMargin = -0.25 // below it, the model is sure enough to release a hold of the built-in rule
	embeddingSize = 384
	embeddingOne  = 128
)

func millionths(x float64) int32 { return int32(math.Round(min(max(x, -2000), 2000) * 1e6)) }

// encode quantizes the weights to six bits. Each weight that is not zero takes a digit, after those of its gap.
func (l *linear) encode() Stage {
	unit := 1e-6
	for _, w := range l.weights {
		unit = max(unit, math.Abs(w)/(zeroDigit-1))
	}
	var text []byte
	gap := 0
	for _, w := range l.weights {
		q := int(math.Round(w / unit))
		if q == 0 {
			gap++
			continue
		}
		for ; gap >= skipDigit; gap -= skipDigit {
			text = append(text, digits[skipDigit])
		}
		text = append(text, digits[gap], digits[q+zeroDigit])
		gap = 0
	}
	return Stage{
		Bias:     millionths(l.bias),
		Slope:    millionths(l.slope),
		Question: millionths(l.question),
		Unit:     millionths(unit),
		Weights:  string(text),
	}
}

// decode reads the result of encode.
func (s *Stage) decode(size int) *linear {
	l := &linear{float64(s.Bias) / 1e6, float64(s.Slope) / 1e6, float64(s.Question) / 1e6, make([]float64, size)}
	for i, at := 0, 0; i < len(s.Weights); i++ {
		gap := strings.IndexByte(digits, s.Weights[i])
		at += gap
		if gap != skipDigit {
			i++
			l.weights[at] = float64(strings.IndexByte(digits, s.Weights[i])-zeroDigit) * float64(s.Unit) / 1e6
			at++
		}
	}
	return l
}

// Margins returns the log-odds of each example above the threshold, as the rule computes them: a positive margin is a
// hold. m must come from [Train].
func (m *Model) Margins(examples []*Example, o Options) ([]float64, error) {
	first := m.Ngrams.decode(spam.NumFeatures)
	margins := make([]float64, len(examples))
	for i, e := range examples {
		margins[i] = first.score(e.row())
	}
	if m.Embedding == nil || o.Embed == nil {
		return margins, nil
	}
	second := m.Embedding.decode(embeddingSize)
	for i, e := range examples {
		if margins[i] >= float64(m.Embedding.From)/1e6 {
			r, err := o.embeddingRow(e, margins[i])
			if err != nil {
				return nil, err
			}
			margins[i] = second.score(r)
		}
	}
	return margins, nil
}
