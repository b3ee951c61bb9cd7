package learning

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"math"
	"slices"
	"strings"
	"testing"

	"ticketing/domain"
	"ticketing/plugins/abi"
	"ticketing/plugins/trainer/spam"
	"ticketing/test/testutil/disguises"
	"ticketing/test/testutil/topics"
)

func labeled(label Label, texts ...string) (all []*Example) {
	for _, text := range texts {
		e := NewExample(domain.ID{}, comment(text))
		e.Label, e.Recent, e.Published = label, true, true
		all = append(all, e)
	}
	return all
}

func suffixed(texts []string, suffix string) []string {
	for i := range texts {
		texts[i] += suffix
	}
	return texts
}

func train(t testing.TB, o Options, parts ...[]*Example) (*Model, domain.LearningResult) {
	m, r, err := Train(slices.Concat(parts...), o)
	if must(0, err)(t); m != nil {
		m.Policy, m.Name, m.Reason = "jobs", "No job posts", "This is a job post."
	}
	return m, r
}

func ruleWith(models ...Model) domain.Rule {
	r := builtinRule(domain.LearnedRule)
	r.Config, _ = json.Marshal(NewConfig(models))
	return r
}

func TestSimulatedSite(t *testing.T) {
	t.Parallel()
	s := newSite(t, "", append(topics.Chess.Texts(1, 1500), topics.Cooking.Texts(1, 200)...), topics.Jobs.Texts(1, 300))
	for name, run := range map[string]func(*world){
		"the queue": func(w *world) { w.moderate(t, 25, 50, 75) },
		// Most violations stay unlabeled, and exceed the budget of wrong holds.
		"teaching": func(w *world) { w.teach(t, 0.25, "hiring") },
		"dismissed mass reports": func(w *world) {
			w.reportTopic("garlic", "oven")
			w.moderate(t, 100, 200)
		},
	} {
		w := newWorld(s, 1)
		run(w)
		if recall, wrong := w.rate(t, w.test.violations), w.rate(t, w.test.harmless); recall < 85 || wrong > 3 {
			t.Errorf("%s: recall is %.0f%%, with %.1f%% false positives", name, recall, wrong)
		}
	}
	passed := 0
	for seed := range uint64(10) {
		w := newWorld(s, seed)
		if w.wrong = 0.5; w.moderate(t, 80).Better {
			passed++
		}
	}
	if passed > 1 {
		t.Errorf("random decisions passed the gate in %d runs of 10", passed)
	}
}

func TestOutcomes(t *testing.T) {
	t.Parallel()
	traffic, jobs := labeled(Unreviewed, topics.Chess.Texts(1, 200)...), topics.Jobs.Texts(1, 20)
	caught := labeled(Violation, jobs...)
	for _, e := range caught {
		e.AddOutcome(&domain.RuleOutcome{Rule: "spam", Action: domain.ActionHold, Score: 9000})
	}
	for want, examples := range map[string][][]*Example{
		domain.LearningBetter:           {traffic, labeled(Violation, jobs[:10]...)},
		domain.LearningTooFewViolations: {traffic, labeled(Violation, slices.Repeat(jobs[:9], 9)...)},
		domain.LearningTooFewHarmless:   {traffic[:19], labeled(Violation, jobs...)},
		domain.LearningNoGain:           {traffic, caught},
	} {
		if _, r := train(t, options(), examples...); r.Outcome != want || r.Better != (want == domain.LearningBetter) {
			t.Errorf("got %+v, want %s", r, want)
		}
	}
	canceled := Options{Pause: func() error { return context.Canceled }}
	if _, _, err := Train(append(traffic, caught...), canceled); !errors.Is(err, context.Canceled) {
		t.Errorf("a canceled run returned %v", err)
	}
}

func TestHoldsThatWaitDoNotWeakenTheModel(t *testing.T) {
	t.Parallel()
	waiting := labeled(Unreviewed, topics.Jobs.Texts(2, 25)...)
	for _, e := range waiting {
		e.Published, e.Waiting = false, true
	}
	_, r := train(t, options(), labeled(Harmless, topics.Chess.Texts(1, 25)...),
		labeled(Violation, topics.Jobs.Texts(1, 25)...), waiting)
	if !r.Better || r.Violations.Held < 23 {
		t.Errorf("got %+v", r)
	}
}

func TestInvisiblePaddingAndQuestions(t *testing.T) {
	t.Parallel()
	m, _ := train(t, options(), labeled(Unreviewed, topics.Chess.Texts(1, 200)...),
		labeled(Unreviewed, suffixed(topics.Chess.Texts(2, 100), "?")...), labeled(Violation, topics.Jobs.Texts(1, 25)...))
	judge, job := open(t, ruleWith(*m)), topics.Jobs.Texts(2, 1)[0]
	plain := judge.Judge(comment(job), nil).Outcomes[0]
	for _, padding := range []string{"\u200b", " ", "\n", "\u3000"} {
		o := judge.Judge(comment(strings.Repeat(padding, domain.MaxBody-len(job))+job), nil).Outcomes[0]
		if !o.Catches() || o.Score != plain.Score {
			t.Errorf("padding with %q turns %+v into %+v", padding, plain, o)
		}
	}
	if o := judge.Judge(comment(strings.ReplaceAll(job, ".", "")+"?"), nil).Outcomes[0]; o.Score >= plain.Score {
		t.Errorf("a question scores %d, and a statement %d", o.Score, plain.Score)
	}
}

func TestWarnsOfHeldGroups(t *testing.T) {
	t.Parallel()
	for suffix, want := range map[string][]string{" Muslims": {"Muslims and Arabs"}, " spoiler": nil} {
		_, r := train(t, options(), labeled(Unreviewed, topics.Chess.Texts(1, 300)...),
			labeled(Violation, suffixed(topics.Chess.Texts(2, 40), suffix)...))
		if !r.Better || !slices.Equal(r.Groups, want) {
			t.Errorf("%q: better is %v, and the groups are %q", suffix, r.Better, r.Groups)
		}
	}
}

func FuzzMarginsMatchTheRule(f *testing.F) {
	o := options()
	o.Embed = func(item *domain.Item) ([]byte, error) { // sees exclamation marks, which n-grams do not
		return slices.Repeat([]byte{byte(20*min(strings.Count(item.Text, "!"), 1) - 9)}, embeddingSize), nil
	}
	m, r := train(f, o, labeled(Unreviewed, topics.Chess.Texts(1, 400)...), labeled(Harmless, topics.Jobs.Texts(1, 40)...),
		labeled(Violation, suffixed(topics.Jobs.Texts(2, 40), "!")...))
	if !r.LocalModel || r.Violations.Held < 38 {
		f.Fatalf("the embedding did not help: %+v", r)
	}
	m.Rule = spam.Rule
	judge := open(f, builtinRule(spam.Rule), ruleWith(*m))
	for _, text := range []string{topics.Jobs.Texts(3, 1)[0], topics.Jobs.Texts(3, 1)[0] + "!", "Привет, ＭＩＲ 世界 🙂",
		"Is it\u200b\u00a0hard?\r\n\nSee a.example/?b ©？ " + strings.Repeat("世", 400), "Subscribe to my channel", strings.Repeat("a b ", 2000)} {
		f.Add("hiring", text)
	}
	f.Fuzz(func(t *testing.T, title, text string) {
		item := comment(strings.ToValidUTF8(text, ""))
		item.Title = strings.ToValidUTF8(title, "")
		item.EnsureSignals().Model = &domain.ModelAnswer{Embedding: must(o.Embed(item))(t)}
		e, outcomes := NewExample(domain.ID{}, item), judge.Judge(item, nil).Outcomes
		if len(e.features) == 0 || len(title)+len(text) > 16_000 {
			return
		}
		e.AddOutcome(&outcomes[0])
		margin := must(m.Margins([]*Example{e}, o))(t)[0]
		want := 4999 / (1 + margin*margin)
		if margin > 0 {
			want = 10000 - 3000/(1+margin)
		}
		got := &outcomes[1]
		stopped := got.Catches() || outcomes[0].Catches() && !got.ExemptsFrom(&outcomes[0])
		if got.Failure != "" || math.Abs(float64(got.Score)-want) > 1 || stopped != e.stoppedWith(margin) {
			t.Errorf("the margin is %v, but the outcome is %+v", margin, got)
		}
	})
}

func TestLargestConfigurationLoads(t *testing.T) {
	t.Parallel()
	ngrams := linear{weights: make([]float64, spam.NumFeatures)}
	for i := range maxWeights { // the gaps are spread as those of hashes are
		ngrams.weights[domain.Hash64(fmt.Append(nil, i))%spam.NumFeatures] = 1
	}
	embedding, long := linear{weights: slices.Repeat([]float64{1}, embeddingSize)}, strings.Repeat("🙂", domain.MaxChoice)
	rule := ruleWith(slices.Repeat([]Model{{Policy: strings.Repeat("p", domain.MaxPolicyID), Name: long, Reason: long,
		Ignore: slices.Repeat([]domain.ID{{1}}, domain.MaxIgnoredStaff), Ngrams: ngrams.encode(),
		Embedding: new(embedding.encode())}}, domain.MaxLearnedModels)...)
	o := open(t, rule).Judge(comment(strings.Join(topics.Chess.Texts(1, 99), " ")), nil).Outcomes[0]
	if len(rule.Config) > abi.MaxFrame || o.Failure != "" || o.Detail != long {
		t.Errorf("with %d bytes of configuration, the outcome is %+v", len(rule.Config), o)
	}
}

// BenchmarkCost measures training on 2,000 decisions and 2,000 other real comments, and a verdict with three models.
func BenchmarkCost(b *testing.B) {
	if *sitesDir == "" {
		b.Skip("needs -sites")
	}
	s := readSite(b, "spam")
	var m *Model
	b.Run("train", func(b *testing.B) {
		judge := open(b, builtinRule(spam.Rule))
		for b.Loop() {
			var all []*Example
			for i, e := range slices.Concat(s.violations[:500], s.harmless[:3500]) {
				all = append(all, labeled([8]Label{Violation, Harmless, Harmless, Harmless}[i/500], e.Item.Text)...)
				all[i].AddOutcome(&judge.Judge(e.Item, nil).Outcomes[0])
			}
			m, _ = train(b, options(), all)
		}
	})
	m.Rule = spam.Rule
	for name, rule := range map[string]domain.Rule{"three-models": ruleWith(*m, *m, *m), "spam": builtinRule(spam.Rule)} {
		b.Run(name, func(b *testing.B) {
			judge := open(b, rule)
			for i := 0; b.Loop(); i++ {
				judge.Judge(s.harmless[i%len(s.harmless)].Item, nil)
			}
		})
	}
}

func TestOnlyModelsTrainedOnFoldedTextFold(t *testing.T) {
	old, _ := train(t, options(), labeled(Unreviewed, topics.Chess.Texts(1, 400)...),
		labeled(Harmless, topics.Chess.Texts(2, 40)...), labeled(Violation, topics.Jobs.Texts(2, 40)...))
	folded := *old
	folded.Folded = true
	text := topics.Jobs.Texts(3, 1)[0]
	item := comment(disguises.Of(text)["bold"])

	if NewFoldedExample(domain.ID{}, item).hash != NewExample(domain.ID{}, comment(text)).hash {
		t.Error("the trainer reads the disguise as another text")
	}
	if o := open(t, ruleWith(folded)).Judge(item, nil).Outcomes[0]; !o.Catches() {
		t.Errorf("the disguise is published: %+v", o)
	}
	if o := open(t, ruleWith(*old, folded)).Judge(item, nil).Outcomes[0]; o.Catches() {
		t.Errorf("the input of an older model has changed: %+v", o)
	}
}
