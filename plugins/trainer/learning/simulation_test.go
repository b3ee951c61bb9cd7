package learning

import (
	"encoding/json"
	"flag"
	"math/rand/v2"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"context"
	"ticketing/domain"
	"ticketing/internal/models/localmodel"
	"ticketing/plugins/host"
	"ticketing/plugins/rules"
)

var (
	sitesDir = flag.String("sites", "", "the folder that learning_sites.py has written")
	modelDir = flag.String("model", "", "the local model's folder")
)

// A site has texts with their true labels, and the outcomes of the policy's built-in rule.
type site struct {
	harmless, violations []*Example
	hint                 string // with which teaching starts
}

func newSite(t testing.TB, rule string, harmless, violations []string) (s site) {
	var judge domain.Judge
	if rule != "" {
		judge = open(t, builtinRule(rule))
	}
	for i, text := range slices.Concat(harmless, violations) {
		e := NewExample(domain.ID{byte(i), byte(i >> 8)}, comment(text))
		if judge != nil {
			e.AddOutcome(&judge.Judge(e.Item, nil).Outcomes[0])
		}
		if i < len(harmless) {
			s.harmless = append(s.harmless, e)
		} else {
			s.violations = append(s.violations, e)
		}
	}
	return s
}

func comment(text string) *domain.Item {
	return &domain.Item{Kind: domain.KindComment, Rev: 1, Text: text}
}

func builtinRule(name string) domain.Rule {
	b := rules.Named(name)
	b.Limits.WallMicros = 1_000_000
	return domain.Rule{Name: name, Active: b.Digest, Config: b.Config, Limits: b.Limits}
}

// A world is a site whose moderators see what is held, a quarter of the published violations, and 3% of the rest.
type world struct {
	site
	Options
	test     site
	random   *rand.Rand
	wrong    float64             // the share of wrong decisions
	reported func(*Example) bool // harmless content that is always reported
	model    *Model              // nil until one passes the gate
	history  []*Example          // newest last
	decided  map[domain.ID]bool
}

func newWorld(s site, seed uint64) *world {
	w := &world{random: rand.New(rand.NewPCG(seed, 0)), wrong: 0.1, decided: map[domain.ID]bool{}, Options: options()}
	split := func(all []*Example) (test, pool []*Example) {
		all = slices.Clone(all)
		w.random.Shuffle(len(all), func(i, j int) { all[i], all[j] = all[j], all[i] })
		return all[:len(all)/4], all[len(all)/4:]
	}
	w.test.harmless, w.harmless = split(s.harmless)
	w.test.violations, w.violations = split(s.violations)
	return w
}

func options() Options {
	return Options{Share: domain.DefaultLearningShare, Pause: func() error { return nil }}
}

// stopped returns which examples the rules and the active model stop.
func (w *world) stopped(t testing.TB, examples []*Example) map[domain.ID]bool {
	margins, all := []float64(nil), map[domain.ID]bool{}
	if w.model != nil {
		margins = must(w.model.Margins(examples, w.Options))(t)
	}
	for i, e := range examples {
		if w.model == nil && e.Stopped || w.model != nil && e.stoppedWith(margins[i]) {
			all[e.ID] = true
		}
	}
	return all
}

func (w *world) rate(t testing.TB, examples []*Example) float64 {
	return 100 * float64(len(w.stopped(t, examples))) / float64(len(examples))
}

// next posts an item, of which 7% are violations. The data sets are small, so undecided texts can come again.
func (w *world) next() (e *Example, violation bool) {
	pool := &w.harmless
	if violation = w.random.Float64() < 0.07; violation {
		pool = &w.violations
	}
	e, *pool = new(*(*pool)[0]), append((*pool)[1:], (*pool)[0])
	e.Published, w.history = !e.Stopped, append(w.history, e)
	return e, violation
}

func (w *world) decide(e *Example, violation bool) {
	if e.Label, w.decided[e.ID] = Harmless, true; violation != (w.random.Float64() < w.wrong) {
		e.Label = Violation
	}
}

// moderate posts and decides until each number of decisions, and trains after each.
func (w *world) moderate(t testing.TB, decisions ...int) (r domain.LearningResult) {
	for _, n := range decisions {
		for held := w.stopped(t, slices.Concat(w.harmless, w.violations)); len(w.decided) < n; {
			e, violation := w.next()
			e.Published = !held[e.ID]
			chance := w.random.Float64()
			seen := held[e.ID] || chance < 0.03 || violation && chance < 0.265 || w.reported != nil && w.reported(e)
			if seen && !w.decided[e.ID] {
				w.decide(e, violation)
			}
		}
		r = w.train(t)
	}
	return r
}

// reportTopic has every harmless text with one of the words reported. Only such texts count as false positives.
func (w *world) reportTopic(words ...string) {
	w.reported = func(e *Example) bool {
		return slices.ContainsFunc(words, func(word string) bool { return strings.Contains(strings.ToLower(e.Item.Text), word) })
	}
	w.test.harmless = slices.DeleteFunc(w.test.harmless, func(e *Example) bool { return !w.reported(e) })
}

// teach gives 50 answers about past content that nobody has moderated, and of which a share are violations. There are
// 2,000 items, or as many as the site can supply without repeating a text.
func (w *world) teach(t testing.TB, prevalence float64, hint string) domain.LearningResult {
	past := min(2000, float64(len(w.violations))/prevalence, float64(len(w.harmless))/(1-prevalence))
	violations := int(past * prevalence)
	for _, e := range slices.Concat(w.violations[:violations], w.harmless[:int(past*(1-prevalence))]) {
		e = new(*e)
		e.Published = !e.Stopped
		e.Recent = true
		w.history = append(w.history, e)
	}
	return w.answer(t, hint)
}

// answer answers 50 questions. It drops the hint when the teaching page does.
func (w *world) answer(t testing.TB, hint string) domain.LearningResult {
	unanswered := func(e *Example) bool { return !w.decided[e.ID] }
	for range 50 / lessonSize {
		if yes := count(w.history, Violation); yes >= 10 || (yes >= 3 && yes < count(w.history, Harmless)) {
			hint = ""
		}
		for _, e := range must(Questions(w.history, unanswered, hint, w.Pause))(t) {
			w.decide(e, slices.ContainsFunc(w.violations, func(v *Example) bool { return v.ID == e.ID }))
			e.Answered = true
		}
	}
	return w.train(t)
}

func (w *world) train(t testing.TB) domain.LearningResult {
	var examples []*Example
	for i, e := range slices.Backward(w.history) {
		if e.Recent = i >= len(w.history)-2000; e.Recent || e.Label != Unreviewed {
			examples = append(examples, e)
		}
	}
	m, r, err := Train(examples, w.Options)
	if err != nil {
		t.Fatal(err)
	}
	if r.Better {
		w.model = m
	}
	return r
}

// builtinRecall returns the recall of the built-in rule's score at a rate of false positives.
func (s site) builtinRecall(percent float64) float64 {
	scores := func(examples []*Example) (all []float64) {
		for _, e := range examples {
			all = append(all, float64(e.Score)+float64(e.hash>>40)/(1<<24))
		}
		return slices.Sorted(slices.Values(all))
	}
	found := above(scores(s.violations), quantile(scores(s.harmless), 1-percent/100))
	return 100 * float64(len(found)) / float64(len(s.violations))
}

func must[V any](v V, err error) func(testing.TB) V {
	return func(t testing.TB) V {
		t.Helper()
		if err != nil {
			t.Fatal(err)
		}
		return v
	}
}

func readSite(t testing.TB, name string) site {
	var file struct {
		Rule, Hint           string
		Harmless, Violations []string
	}
	must(0, json.Unmarshal(must(os.ReadFile(filepath.Join(*sitesDir, name+".json")))(t), &file))(t)
	s := newSite(t, file.Rule, file.Harmless, file.Violations)
	s.hint = file.Hint
	return s
}

func localEmbeddings(t testing.TB) func(*domain.Item) ([]byte, error) {
	if *modelDir == "" {
		return nil
	}
	model, cache := must(localmodel.Open(*modelDir))(t), map[string][]byte{}
	return func(item *domain.Item) (_ []byte, err error) {
		if cache[item.Text] == nil {
			cache[item.Text], err = model.Embed(item.Text)
		}
		return cache[item.Text], err
	}
}

// BenchmarkSites prints the error rates in the rule's README. See make learning.
func BenchmarkSites(b *testing.B) {
	if *sitesDir == "" {
		b.Skip("needs -sites")
	}
	embed := localEmbeddings(b)
	for _, name := range []string{"topic", "spam", "tone", "topic-dev", "spam-dev", "scam-dev", "tone-dev"} {
		b.Run(name, func(b *testing.B) {
			s, decisions := readSite(b, name), []int{50, 100, 200, 300}
			measure := func(scenario string, run func(*world) domain.LearningResult) {
				b.Run(scenario, func(b *testing.B) {
					const runs = 10
					means := map[string]float64{"ns/op": 0, "passed": 0, "warned": 0}
					for seed := range uint64(runs) {
						w := newWorld(s, seed)
						w.Embed = embed
						if r := run(w); r.Better {
							means["passed"]++
							means["warned"] += float64(min(len(r.Groups), 1))
						}
						wrong := w.rate(b, w.test.harmless)
						means["recall"] += w.rate(b, w.test.violations) / runs
						means["wrong"] += wrong / runs
						means["recall-builtin-equal"] += w.test.builtinRecall(wrong) / runs
						w.model = nil
						means["recall-before"] += w.rate(b, w.test.violations) / runs
						means["wrong-before"] += w.rate(b, w.test.harmless) / runs
					}
					for unit, v := range means {
						b.ReportMetric(v, unit)
					}
				})
			}
			if strings.HasPrefix(name, "topic") {
				decisions = []int{25, 50}
			}
			measure("queue", func(w *world) domain.LearningResult { return w.moderate(b, decisions...) })
			measure("mass-reports", func(w *world) domain.LearningResult {
				w.reportTopic("code", "indonesia")
				return w.moderate(b, 100, 200, 300)
			})
			measure("no-reports", func(w *world) domain.LearningResult { // the control of mass-reports
				w.reportTopic("code", "indonesia")
				w.reported = nil
				return w.moderate(b, 100, 200, 300)
			})
			measure("random", func(w *world) domain.LearningResult {
				w.wrong = 0.5
				return w.moderate(b, 300)
			})
		})
	}
}

type builtinModules struct{}

func (builtinModules) Module(_ context.Context, d domain.Digest) ([]byte, error) {
	all := rules.Builtin()
	return all[slices.IndexFunc(all, func(r rules.Rule) bool { return r.Digest == d })].Module, nil
}

func open(t testing.TB, set ...domain.Rule) domain.Judge {
	h := host.New(builtinModules{}, host.Options{})
	judge := must(h.Open(t.Context(), domain.RuleSet{Generation: 1, Rules: set}))(t)
	t.Cleanup(func() {
		judge.Close()
		h.Close()
	})
	return judge
}
