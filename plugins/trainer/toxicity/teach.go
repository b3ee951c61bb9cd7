package toxicity

import (
	"context"
	"fmt"
	"slices"

	"ticketing/domain"
)

// Lesson is a text of which people have said whether it may stay.
type Lesson struct {
	Text string
	Bad  bool
}

const (
	away       = 4  // one of so many texts is not learnt from, and says whether learning helped
	leastTexts = 40 // of each kind, to learn anything from
	siteRounds = 4  // of learning from all texts
	firm       = 30 // how little what words mean moves: as if it had moved so much before
)

// Taught is what came of lessons.
type Taught struct {
	Module        []byte
	Learnt        int              // texts that it learnt from
	Before, After domain.Confusion // what the module before and this one do with the others, and what people did
}

// Helps reports whether the module does more often what people did, with texts that it has not learnt from. Those that they let stay count as much
// as the others, however many there are: a rule that stops nothing would do well otherwise.
func (t *Taught) Helps() bool { return right(t.After) > right(t.Before) }

func right(c domain.Confusion) float64 {
	share := func(right, wrong uint64) float64 { return float64(right) / float64(max(right+wrong, 1)) }
	return share(c.TruePositive, c.FalseNegative) + share(c.TrueNegative, c.FalsePositive)
}

// Teach goes on from the model of a module with what people have decided. config is what the rule judges by.
func Teach(ctx context.Context, module, config []byte, lessons []Lesson) (*Taught, error) {
	learnt, tried, err := part(lessons)
	if err != nil {
		return nil, err
	}
	t, err := New(ctx)
	if err != nil {
		return nil, err
	}
	defer t.Close()
	model, err := t.ModelOf(module)
	if err != nil {
		return nil, err
	}
	if err := t.Resume(ctx, model, firm); err != nil {
		return nil, err
	}
	var ids [2][]int // of texts that people let stay, and of others
	for _, l := range learnt {
		id, err := t.Add(ctx, l.Text, l.labels())
		if err != nil {
			return nil, err
		}
		kind := 0
		if l.Bad {
			kind = 1
		}
		ids[kind] = append(ids[kind], id)
	}
	if err := t.Learn(ctx, evenly(ids[0], ids[1]), siteRounds, func(int) {}); err != nil {
		return nil, err
	}
	if model, err = t.Model(ctx); err != nil {
		return nil, err
	}
	out := &Taught{Learnt: len(learnt)}
	if out.Module, err = t.Put(module, model); err != nil {
		return nil, err
	}
	if out.Before, err = agreement(ctx, module, config, tried); err != nil {
		return nil, err
	}
	out.After, err = agreement(ctx, out.Module, config, tried)
	return out, err
}

// evenly returns both lists, with the shorter one repeated until it is as long as the other.
func evenly(a, b []int) []int {
	all := append(slices.Clone(a), b...)
	if len(a) > len(b) {
		a, b = b, a
	}
	for i := range len(b) - len(a) {
		all = append(all, a[i%len(a)])
	}
	return all
}

// labels says what a decision tells of a text: one that may stay offends nobody, though it may swear.
func (l Lesson) labels() Labels {
	if l.Bad {
		return Labels{1, Unknown, Unknown, Unknown, Unknown, Unknown}
	}
	return Labels{0, 0, 0, Unknown, 0, 0}
}

// part keeps some texts away from learning, the same ones each time. The same text is on one side only.
func part(lessons []Lesson) (learnt, tried []Lesson, err error) {
	var good, bad int
	seen := map[string]bool{}
	for _, l := range lessons {
		if seen[l.Text] {
			continue
		}
		seen[l.Text] = true
		if l.Bad {
			bad++
		} else {
			good++
		}
		if domain.Hash64([]byte(l.Text))%away == 0 {
			tried = append(tried, l)
		} else {
			learnt = append(learnt, l)
		}
	}
	if good < leastTexts || bad < leastTexts {
		return nil, nil, fmt.Errorf("found %d approved and %d rejected examples; training needs at least %d of each", good, bad, leastTexts)
	}
	return learnt, tried, nil
}

// agreement compares what a module stops with what people did.
func agreement(ctx context.Context, module, config []byte, lessons []Lesson) (c domain.Confusion, err error) {
	texts := make([]string, len(lessons))
	for i, l := range lessons {
		texts[i] = l.Text
	}
	all, err := Judge(ctx, module, config, texts)
	for i, o := range all {
		c.Add(o.Catches(), lessons[i].Bad)
	}
	return c, err
}
