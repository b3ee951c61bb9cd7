package learning

import (
	"cmp"
	"math"
	"slices"

	"ticketing/domain"
	"ticketing/internal/text/letters"
	"ticketing/plugins/trainer/spam"
)

// A Label is what moderators have said about an example.
type Label uint8

// The labels.
const (
	Unreviewed Label = iota
	Harmless
	Violation
)

// An Example is one revision. Create it with [NewExample].
type Example struct {
	ID        domain.ID
	Item      *domain.Item
	Label     Label
	Answered  bool // the label is an answer from teaching, and not a decision
	Recent    bool // it is among the space's latest content, on which the threshold is set
	Published bool // the rules published it
	Waiting   bool // it is held as suspicious, and no moderator has decided yet

	// Premoderated content has passed the rules. Unlike published content, all of it is reviewed.
	Premoderated bool

	// What the policy's built-in rule makes of it today.
	Score      uint16
	Stopped    bool
	Releasable bool

	features []uint32
	question float64
	hash     uint64
	unread   bool // the text is longer than the model's input
}

// NewExample extracts an item's features.
func NewExample(id domain.ID, item *domain.Item) *Example {
	return newExample(id, item, item.Title, item.Text)
}

// NewFoldedExample is [NewExample] for a model with [Model.Folded].
func NewFoldedExample(id domain.ID, item *domain.Item) *Example {
	return newExample(id, item, letters.Fold(item.Title), letters.Fold(item.Text))
}

func newExample(id domain.ID, item *domain.Item, title, text string) *Example {
	unread := len(text) > spam.MaxInput
	title = readable(title)
	text = readable(text)
	features := spam.RawFeatures(title, text)
	return &Example{
		ID:       id,
		Item:     item,
		features: features,
		question: questionShare(title, text),
		hash:     spam.HashFeatures(features),
		unread:   unread,
	}
}

// AddOutcome records an outcome of the built-in rule. A space can run both the server's copy and its own.
func (e *Example) AddOutcome(o *domain.RuleOutcome) {
	e.Score = max(e.Score, o.Score)
	if o.Catches() {
		e.Releasable = o.Releasable() && !e.unread && (e.Releasable || !e.Stopped)
		e.Stopped = true
	}
}

// stoppedWith reports whether the built-in rule and a model with this margin together stop the example.
func (e *Example) stoppedWith(margin float64) bool {
	return margin > 0 || (e.Stopped && (!e.Releasable || margin >= releaseMargin))
}

func (e *Example) row() row {
	return row{
		earlier:  math.Sqrt(float64(e.Score) / domain.FullScore),
		question: e.question,
		features: e.features,
		value:    1 / math.Sqrt(float64(len(e.features)+smoothing)),
	}
}

// distinct keeps one example of each text, so that a flood counts once and no model is tested on a text that it has
// seen. Labels go before none, and earlier examples before later ones. The result is ordered by label, and otherwise
// pseudorandomly.
func distinct(all []*Example) (out []*Example) {
	seen := map[uint64]*Example{}
	for _, e := range all {
		if first := seen[e.hash]; first == nil || (first.Label == Unreviewed && e.Label != Unreviewed) {
			seen[e.hash] = e
		}
	}
	for _, e := range seen {
		if len(e.features) > 0 {
			out = append(out, e)
		}
	}
	slices.SortFunc(out, func(a, b *Example) int {
		return cmp.Or(cmp.Compare(a.Label, b.Label), cmp.Compare(a.hash, b.hash))
	})
	return out
}

func count(examples []*Example, label Label) (n int) {
	for _, e := range examples {
		if e.Label == label {
			n++
		}
	}
	return n
}

// samplesOf returns a sample for each example, with a weight of 0 if it is not learned from. Moderators mostly see
// violations, so published, unreviewed content counts as harmless. It weighs at most three times as much as the labels.
func samplesOf(examples []*Example) []sample {
	background := 0
	for _, e := range examples {
		if e.Label == Unreviewed && e.Published {
			background++
		}
	}
	labels := len(examples) - count(examples, Unreviewed)
	samples := make([]sample, len(examples))
	for i, e := range examples {
		samples[i].row = e.row()
		switch {
		case e.Label == Violation:
			samples[i].target, samples[i].weight = 1, 1
		case e.Label == Harmless && e.Published: // offsets the wrong rejections in a topic that is reported often
			samples[i].weight = 3
		case e.Label == Harmless:
			samples[i].weight = 1
		case e.Published:
			samples[i].weight = min(1, 3*float64(labels)/float64(background))
		}
	}
	return samples
}

// A vocabulary has the statistics of a space's n-grams.
type vocabulary struct {
	frequency []float64 // the number of examples with each feature
	rarity    []float64 // the squared inverse document frequency, with a mean of 1 over all occurrences
	effects   []float64 // a buffer for prune
}

func vocabularyOf(examples []*Example) *vocabulary {
	v := &vocabulary{frequency: make([]float64, spam.NumFeatures), rarity: make([]float64, spam.NumFeatures)}
	for _, e := range examples {
		for _, f := range e.features {
			v.frequency[f]++
		}
	}
	var sum, total float64
	for f, n := range v.frequency {
		if n > 0 {
			idf := math.Log(float64(len(examples)+2) / (n + 1))
			v.rarity[f], sum, total = idf*idf, sum+n*idf*idf, total+n
		}
	}
	for f := range v.rarity {
		v.rarity[f] *= total / sum
	}
	return v
}

// prior returns the variances of the weights, given that of the score of an average text.
func (v *vocabulary) prior(variance float64) *linear {
	l := &linear{bias: 4, slope: 2, question: 5, weights: make([]float64, len(v.rarity))}
	for f, rarity := range v.rarity {
		l.weights[f] = variance * rarity
	}
	return l
}

// maxWeights lets five models fit into the rule's configuration.
const maxWeights = 4000

// prune keeps the weights that move the scores most. A feature of a single text is never kept.
func (v *vocabulary) prune(l *linear) {
	effect := func(f int) float64 { return l.weights[f] * l.weights[f] * (v.frequency[f] - 1) }
	effects := v.effects[:0]
	for f := range l.weights {
		if e := effect(f); e > 0 {
			effects = append(effects, e)
		}
	}
	v.effects = effects

	least := 0.0
	slices.Sort(effects)
	if len(effects) > maxWeights {
		least = effects[len(effects)-maxWeights-1]
	}
	for f := range l.weights {
		if effect(f) <= least {
			l.weights[f] = 0
		}
	}
}
