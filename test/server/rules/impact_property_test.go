package rules_test

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"
	"time"

	"ticketing/client"
	"ticketing/domain"
	"ticketing/test/testutil/assert"
	"ticketing/test/testutil/shortrun"
	"ticketing/test/testutil/testserver"
)

// impactCounts are the counts of a dry run that can be observed by sending the items.
type impactCounts struct{ Held, Rejected, Released, Queued, Messaged, Labeled int }

// The dry run of any change of the conditions predicts what happens if the same items are sent again.
func TestDryRunPredictsSendingAgain(t *testing.T) {
	shortrun.Skip(t, "compares sixteen random changes")
	t.Parallel()
	s := testserver.Start(t, testserver.WithSpaces("app"))
	const seed = 107
	g := ruleGenerator{rand.New(rand.NewPCG(seed, 0))}

	var total impactCounts
	for round := range 16 {
		owner := []string{domain.FirstSpace, "app"}[round%2]
		current := g.rules()
		proposed := g.change(current)
		texts := g.texts()

		s.SetRules(owner, current...)
		before := sendAndObserve(s, fmt.Sprint(round, "-before"), texts)

		rule := must(s.In(owner, s.Operator).Rule(s.Ctx, domain.ConditionsRule))
		draft := domain.DraftRule{
			Name:   rule.Name,
			Config: []byte(`{"rules":[` + strings.Join(proposed, ",") + `]}`),
			Limits: rule.Limits,
		}
		must(0, draft.Active.UnmarshalText([]byte(rule.Active)))
		result := must(s.In(owner, s.Operator).DryRun(s.Ctx, &domain.DryRun{
			Rules: []domain.DraftRule{draft},
			Items: len(texts),
		}))
		if result.Impact == nil {
			t.Fatalf("seed %d, round %d: %+v", seed, round, result.Problems)
		}

		s.SetRules(owner, proposed...)
		want := compareDecisions(before, sendAndObserve(s, fmt.Sprint(round, "-after"), texts), &total)

		i := result.Impact
		got := impactCounts{i.Held.Count, i.Rejected.Count, i.Released.Count, i.Queued.Count, i.Messaged.Count,
			i.Labeled.Count}
		assert.Equal(t, fmt.Sprintf("seed %d, round %d, from %s to %s", seed, round, current, proposed), got, want)
		assert.Equal(t, "the evaluated items", i.Evaluated, len(texts))
	}

	if min(total.Held, total.Rejected, total.Released, total.Queued, total.Messaged, total.Labeled) == 0 {
		t.Errorf("seed %d does not cover every kind of change: %+v", seed, total)
	}
}

// textsPerAuthor exceeds the daily limit of messages.
const textsPerAuthor = domain.MaxDailyMessages + 4

// sendAndObserve stores the texts under new authors, and returns the decisions.
func sendAndObserve(s *testserver.Site, run string, texts []string) []domain.Decision {
	s.Advance(time.Second) // so that these are the most recent decisions, without ties
	var items []client.JudgedText
	for i, text := range texts {
		items = append(items, client.JudgedText{
			ID:        fmt.Sprint(run, "-", i),
			Text:      text,
			Keep:      true,
			CreatedAt: s.Now().Add(time.Duration(i-len(texts)) * time.Minute),
			Author:    client.Writer{ID: fmt.Sprint(run, "-", i/textsPerAuthor), CreatedAt: s.Now().AddDate(-1, 0, 0)},
		})
	}

	moderation := s.Node.Services().Moderation
	var decisions []domain.Decision
	for _, v := range s.JudgeInBatches(s.Operator, "app", items) {
		item := must(moderation.Seen(s.Ctx, v.Decision))
		decisions = append(decisions, must(moderation.Decisions(s.Ctx, item.Author.ID, item.ID))[0])
	}
	return decisions
}

// compareDecisions counts how real decisions differ, and adds the counts to total.
func compareDecisions(before, after []domain.Decision, total *impactCounts) (counts impactCounts) {
	for i := range before {
		b := &before[i]
		a := &after[i]
		for _, n := range []*impactCounts{&counts, total} {
			switch {
			case a.Status == b.Status && a.Review && !b.Review:
				n.Queued++
			case a.Status == b.Status:
			case a.Status == domain.Held:
				n.Held++
			case a.Status == domain.Rejected:
				n.Rejected++
			default:
				n.Released++
			}

			if hasNew(b.SentMessages(), a.SentMessages(), func(m domain.SentMessage) string { return m.Rule + m.Match }) {
				n.Messaged++
			}
			if hasNew(b.AddedLabels(), a.AddedLabels(), func(l domain.AddedLabel) string { return l.Name }) {
				n.Labeled++
			}
		}
	}
	return counts
}

func hasNew[T any](before, after []T, key func(T) string) bool {
	return slices.ContainsFunc(after, func(a T) bool {
		return !slices.ContainsFunc(before, func(b T) bool { return key(a) == key(b) })
	})
}

// A ruleGenerator makes rules and texts from a small vocabulary, so that they often meet.
type ruleGenerator struct{ *rand.Rand }

func (g ruleGenerator) pick(among ...string) string { return among[g.IntN(len(among))] }

func (g ruleGenerator) word() string {
	return g.pick("radish", "turnip", "leek", "fennel", "chard", "parsnip", "endive", "celery")
}

func (g ruleGenerator) label() string { return g.pick("watch", "known") }

func (g ruleGenerator) texts() (all []string) {
	for range 3 * textsPerAuthor {
		all = append(all, fmt.Sprintf("We planted %s in bed %d this spring.", g.word(), g.IntN(1000)))
	}
	return all
}

func (g ruleGenerator) rule(name string) string {
	when := fmt.Sprintf(`{"field":"text","op":"containsWord","value":[%q]}`, g.word())
	sets := g.label()
	switch g.IntN(6) {
	case 0: // a rule cannot set the label that it requires
		requires := map[string]string{"watch": "known", "known": "watch"}[sets]
		when = fmt.Sprintf(`{"field":"author.labels","op":"includes","value":[%q]}`, requires)
	case 1:
		when = fmt.Sprintf(`{"all":[%s,{"not":{"field":"author.labels","op":"includes","value":[%q]}}]}`, when, g.label())
	case 2:
		when = `{"field":"text","op":"containsWord","value":["planted"]}`
	}

	action := g.pick("hold", "reject", "review", "notify", "flag", "allow")
	more := ""
	if action == "notify" {
		more = `"message":"Please read the guide.",`
	}
	if g.IntN(2) == 0 {
		more += fmt.Sprintf(`"labelAuthor":{"name":%q,"days":%d},`, sets, 1+g.IntN(30))
	}
	return fmt.Sprintf(`{"name":%q,"action":%q,%s"when":%s}`, name, action, more, when)
}

func (g ruleGenerator) rules() (all []string) {
	for i := range 1 + g.IntN(3) {
		all = append(all, g.rule(fmt.Sprint("Old ", i)))
	}
	return all
}

// change removes some rules, and adds others.
func (g ruleGenerator) change(rules []string) []string {
	changed := slices.DeleteFunc(slices.Clone(rules), func(string) bool { return g.IntN(3) == 0 })
	for i := range 1 + g.IntN(2) {
		changed = append(changed, g.rule(fmt.Sprint("New ", i)))
	}
	return changed
}
