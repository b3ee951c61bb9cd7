package toxicity

import (
	"context"
	"fmt"
	"slices"

	"ticketing/domain"
)

// Lesson is a training example: content that a moderator has approved or rejected.
type Lesson struct {
	Text string
	Bad  bool
}

const (
	holdoutEvery = 4  // one in this many examples is held out, to measure whether training helped
	minExamples  = 40 // the minimum number of examples in each class
	siteRounds   = 4  // training epochs
	firm         = 30 // damps updates to the word weights, as if they had already changed by this much
)

// Taught is the result of fine-tuning.
type Taught struct {
	Module        []byte
	Learnt        int              // the number of training examples
	Before, After domain.Confusion // the results of the old and the new module on the held-out examples
}

// Helps reports whether the new module has a higher balanced accuracy on the held-out examples. Both classes have the
// same weight, because otherwise a rule that stops nothing would score well.
func (t *Taught) Helps() bool { return right(t.After) > right(t.Before) }

func right(c domain.Confusion) float64 {
	share := func(right, wrong uint64) float64 { return float64(right) / float64(max(right+wrong, 1)) }
	return share(c.TruePositive, c.FalseNegative) + share(c.TrueNegative, c.FalsePositive)
}

// Teach fine-tunes a module's model on human decisions. config is the rule's configuration, which is used for
// evaluation.
func Teach(ctx context.Context, module, config []byte, lessons []Lesson) (*Taught, error) {
	learnt, tried, err := splitHoldout(lessons)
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
	var ids [2][]int // the IDs of the approved and the rejected examples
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
	if err := t.Learn(ctx, oversample(ids[0], ids[1]), siteRounds, func(int) {}); err != nil {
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

// oversample concatenates two lists, and repeats the shorter list until both contribute equally.
func oversample(a, b []int) []int {
	all := append(slices.Clone(a), b...)
	if len(a) > len(b) {
		a, b = b, a
	}
	for i := range len(b) - len(a) {
		all = append(all, a[i%len(a)])
	}
	return all
}

// labels converts a decision to training labels. Approved content is not abusive, but may contain profanity.
func (l Lesson) labels() Labels {
	if l.Bad {
		return Labels{1, Unknown, Unknown, Unknown, Unknown, Unknown}
	}
	return Labels{0, 0, 0, Unknown, 0, 0}
}

// splitHoldout removes duplicates, and splits the examples deterministically into a training set and a held-out set.
func splitHoldout(lessons []Lesson) (learnt, tried []Lesson, err error) {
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
		if domain.Hash64([]byte(l.Text))%holdoutEvery == 0 {
			tried = append(tried, l)
		} else {
			learnt = append(learnt, l)
		}
	}
	if good < minExamples || bad < minExamples {
		return nil, nil, fmt.Errorf("found %d approved and %d rejected examples; training needs at least %d of each",
			good, bad, minExamples)
	}
	return learnt, tried, nil
}

// agreement returns the confusion matrix of a module's verdicts against human decisions.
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
