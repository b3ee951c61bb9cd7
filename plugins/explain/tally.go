package explain

import (
	"cmp"
	"maps"
	"slices"
	"strings"

	"ticketing/domain"
)

const (
	maxTallied   = 50 // causes in a ranking
	maxExamples  = 5
	exampleBytes = 300
	// maxBlamed is the most words and links of one decision that count. More mean that no single one is to blame.
	maxBlamed = 3
	// maxKeyBytes keeps a long run of removed text out of the ranking.
	maxKeyBytes = 100
)

// A Tally counts the causes of overturned decisions. The zero value is empty.
type Tally struct {
	causes map[tallyKey]*tallied
}

type tallyKey struct {
	rule, match string
	kind        domain.ChangeKind
	text        string
	older       bool
}

type tallied struct {
	domain.OverturnedCause
	contexts map[string]int
	last     domain.ID // a decision counts once for each cause
}

// Add counts the causes of one decision. Decisions must arrive newest first.
func (t *Tally) Add(e *domain.Explanation, item *domain.Item) {
	hit := domain.OverturnedHit{Decision: e.Decision, Author: item.AuthorID(), Text: item.Excerpt(exampleBytes)}
	for _, r := range e.Rules {
		base := domain.OverturnedCause{Rule: r.Rule}
		conditions := []string(nil)
		if len(r.Matches) > 0 {
			base.Match, conditions = r.Matches[0].Name, slices.Clone(r.Matches[0].Conditions)
		}
		blamed := blame(e, r.Rule)
		described := len(conditions) > 0
		for _, c := range blamed {
			cause := base
			cause.Kind = c.Kind
			cause.Text = cmp.Or(c.Domain, c.Text)
			if c.InContent() {
				cause.Text = strings.ToLower(cause.Text)
				conditions = slices.DeleteFunc(conditions, func(s string) bool { // it would repeat this cause
					return strings.Contains(strings.ToLower(s), "“"+cause.Text+"”")
				})
			}
			if c.InContent() || !described { // conditions name the facts more precisely
				t.count(cause, hit, c.Contexts)
			}
		}
		if len(blamed) == 0 && !described {
			t.count(base, hit, nil)
		}
		for _, base.Condition = range conditions {
			t.count(base, hit, nil)
		}
	}
}

// AddOlder counts a decision by the rules that stopped it, without an explanation. It reports false if no rule did.
func (t *Tally) AddOlder(d *domain.Decision, item *domain.Item) (counted bool) {
	hit := domain.OverturnedHit{Decision: d.ID, Author: item.AuthorID(), Text: item.Excerpt(exampleBytes)}
	for i := range d.Rules {
		o := &d.Rules[i]
		if !o.Catches() {
			continue
		}

		cause := domain.OverturnedCause{Rule: o.Rule, Older: true}
		if len(o.Matches) > 0 {
			cause.Match = o.Matches[0].Name
		}
		t.count(cause, hit, nil)
		counted = true
	}
	return counted
}

// blame returns the causes that concern a rule, or none if there are too many.
func blame(e *domain.Explanation, rule string) []domain.Change {
	own := slices.DeleteFunc(slices.Clone(e.Causes), func(c domain.Change) bool {
		return !slices.Contains(c.Rules, rule) || len(cmp.Or(c.Domain, c.Text)) > maxKeyBytes
	})
	if len(own) > maxBlamed {
		return nil
	}
	return own
}

func (t *Tally) count(cause domain.OverturnedCause, hit domain.OverturnedHit, contexts []string) {
	key := tallyKey{cause.Rule, cause.Match, cause.Kind, cause.Text + cause.Condition, cause.Older}
	if t.causes == nil {
		t.causes = map[tallyKey]*tallied{}
	}
	if t.causes[key] == nil {
		t.causes[key] = &tallied{OverturnedCause: cause, contexts: map[string]int{}}
	}
	c := t.causes[key]
	if c.last == hit.Decision {
		return
	}
	c.last, c.Count = hit.Decision, c.Count+1
	if len(c.Examples) < maxExamples {
		c.Examples = append(c.Examples, hit)
	}
	for _, context := range contexts {
		if len(context) <= maxKeyBytes {
			c.contexts[strings.ToLower(context)]++
		}
	}
}

// Ranking returns the most frequent causes.
func (t *Tally) Ranking() []domain.OverturnedCause {
	all := []domain.OverturnedCause{}
	for _, c := range t.causes {
		most := c.Count / 2
		for _, context := range slices.Sorted(maps.Keys(c.contexts)) {
			if n := c.contexts[context]; n > max(most, 1) {
				c.Context = context
				most = n
			}
		}
		all = append(all, c.OverturnedCause)
	}
	slices.SortFunc(all, func(a, b domain.OverturnedCause) int {
		return cmp.Or(b.Count-a.Count, cmp.Compare(a.Rule, b.Rule), cmp.Compare(a.Match, b.Match),
			cmp.Compare(b.Kind, a.Kind), cmp.Compare(a.Text, b.Text), cmp.Compare(a.Condition, b.Condition))
	})
	return all[:min(len(all), maxTallied)]
}
