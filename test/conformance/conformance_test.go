package conformance_test

import (
	"flag"
	"reflect"
	"slices"
	"strings"
	"testing"
	"time"

	"ticketing/domain"
	"ticketing/plugins/host"
	"ticketing/plugins/memstate"
	"ticketing/test/conformance"
	"ticketing/test/testutil/doctable"
	"ticketing/test/testutil/hosttest"
	"ticketing/test/testutil/shortrun"
)

var update = flag.Bool("update", false, "rewrite the table of the documentation")

// A guest is a language's guest under test, and what it was seen to do, by what is checked.
type guest struct {
	module []byte
	host   *host.Host
	saw    map[string]string
}

func newGuest(t *testing.T, module []byte) guest {
	t.Helper()
	slow := domain.RuleLimits{WallMicros: 30_000_000} // the machine may be
	h := host.New(hosttest.NewSource(module), host.Options{Usual: slow, Most: slow})
	t.Cleanup(h.Close)
	return guest{module, h, map[string]string{}}
}

// note notes what was seen; a thing that several cases show is as they say, or as the first one
// says that differs from yes.
func (g guest) note(shows, cell string) {
	if old := g.saw[shows]; old == "" || old == "yes" {
		g.saw[shows] = cell
	}
}

// yes notes whether something is as it should be.
func (g guest) yes(shows string, ok bool) {
	cell := "yes"
	if !ok {
		cell = "no"
	}
	g.note(shows, cell)
}

// A run is an instance of a guest with a memory.
type run struct {
	judge domain.Judge
	state *memstate.State
}

func (g guest) start(t *testing.T) run {
	t.Helper()
	j, err := g.host.Open(t.Context(), domain.RuleSet{Rules: []domain.Rule{{
		Name: "conformance", Version: "v1", Active: domain.DigestOf(g.module), Config: []byte(conformance.Config),
	}}})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(j.Close)
	return run{j, memstate.New()}
}

func (r run) order(title, text string) domain.RuleOutcome {
	return r.evaluate(conformance.Case{Title: title, Text: text})
}

func (r run) evaluate(c conformance.Case) domain.RuleOutcome {
	at := time.Unix(1_767_268_800, 0)
	item := &domain.Item{
		Kind: domain.KindComment, ID: domain.NewID(1, at, 1), Rev: 1, Post: domain.NewID(1, at, 2),
		Title: c.Title, Text: c.Text, Author: domain.Author{ID: domain.NewID(1, at, 3), Name: "Ann"},
		Counts: domain.Counts{Approved: 4}, At: at, Signals: conformance.Signals(), ExternalAuthor: "user-7",
	}
	item.Signals.OnTopicLink = c.OnTopic
	if c.Edit {
		item.Rev = 2
	}
	o := r.judge.Judge(item, &domain.StateWithOutcomes{RuleState: r.state, Outcomes: conformance.Outcomes()}).Outcomes[0]
	r.state.Settle()
	return o
}

// What is checked beside the cases.
const (
	showsFuel   = "Same fuel use on two instances"
	showsHashes = "Same hash, SimHash and rand results in every language"
	showsLong   = "Text longer than the frame"
	showsConfig = "Rejecting a configuration"
)

// TestGuests: every language's guest answers every case as the table says, and takes the same fuel on every fresh
// instance. What was seen is the table in README.md.
func TestGuests(t *testing.T) { testGuests(t, append(conformance.Guests(), "javascript"), nil) }

// testGuests runs the suite for each language, and then more, if it is not nil.
func testGuests(t *testing.T, langs []string, more func(t *testing.T, lang string, g guest)) {
	var all []guest
	answers := map[string][]uint32{}
	for _, lang := range langs {
		t.Run(lang, func(t *testing.T) {
			if lang == "go" {
				shortrun.Skip(t, "compiles a guest with the Go runtime")
			}
			g := newGuest(t, conformance.Module(t, lang))
			all = append(all, g)
			if _, err := g.host.Check(g.module); err != nil {
				t.Fatal(err)
			}
			first, second := g.start(t), g.start(t)
			for _, c := range conformance.Cases() {
				o, again := first.evaluate(c), second.evaluate(c)
				g.compare(t, c, o)
				g.yes(showsFuel, o.Fuel == again.Fuel)
				// An instance that failed is replaced; from then on the fuel of both is that of a new one.
				if o.Fuel != again.Fuel {
					t.Errorf("%s %q: %d units of fuel, and %d on another instance", c.Title, c.Text, o.Fuel, again.Fuel)
				}
				// A function that traps may not have settled its account yet; one that answers has.
				if o.Meter == 0 || o.Fuel == 0 && c.Failure == "" {
					t.Errorf("%s %q: no fuel was counted", c.Title, c.Text)
				}
			}
			for _, title := range conformance.Equal() {
				answers[title] = append(answers[title],
					first.order(title, "The quick brown fox jumps over the lazy dog").Code)
			}
			g.readsLongTexts(t)
			g.refusesConfigurations(t)
			if more != nil {
				more(t, lang, g)
			}
		})
	}
	for title, codes := range answers {
		for i, n := range codes {
			all[i].yes(showsHashes, n == codes[0] && n != 0)
			if n != codes[0] || n == 0 {
				t.Errorf("%s: %v", title, codes)
			}
		}
	}
	if len(all) == len(langs) {
		hold(t, langs, all)
	}
}

// hold compares the table of what was seen with the document, or writes it there.
func hold(t *testing.T, langs []string, all []guest) {
	t.Helper()
	var checked []string
	for _, c := range conformance.Cases() {
		if !slices.Contains(checked, c.Shows) {
			checked = append(checked, c.Shows)
		}
	}
	table := doctable.Table{Path: "README.md", Name: "conformance", Wide: true,
		Head: []string{"Check", "JavaScript", "Rust", "AssemblyScript", "C", "Go"}}
	documented := table.Read(t) // for the languages that another test runs
	for _, shows := range append(checked, showsLong, showsConfig, showsHashes, showsFuel) {
		row := []string{shows}
		for _, name := range table.Head[1:] {
			cell := documented[shows][name]
			if i := slices.Index(langs, strings.ToLower(name)); i >= 0 {
				cell = all[i].saw[shows]
			}
			row = append(row, cell)
		}
		table.Add(row...)
	}
	if *update {
		table.Write(t)
	}
	table.Check(t)
}

// compare compares an outcome with what the case wants, and notes what was seen: of a failure its cause.
func (g guest) compare(t *testing.T, c conformance.Case, o domain.RuleOutcome) {
	t.Helper()
	if c.Failure != "" && !(c.Cut && o.Failure == "") {
		for cause := range strings.SplitSeq(c.Failure, "|") {
			if strings.HasPrefix(o.Failure, cause) && o.Action == domain.ActionHold {
				g.note(c.Shows, "fails: "+o.Failure)
				return
			}
		}
		g.yes(c.Shows, false)
		t.Errorf("%s: failure %q, action %v; want %s and hold", c.Title, o.Failure, o.Action, c.Failure)
		return
	}
	got := domain.RuleOutcome{Abstain: o.Abstain, Action: o.Action, Score: o.Score, Severe: o.Severe, Code: o.Code,
		Labels: o.Labels, Detail: o.Detail, Failure: o.Failure, Review: o.Review, Matches: o.Matches, Exempts: o.Exempts}
	if len(got.Labels) == 0 {
		got.Labels = nil
	}
	ok := reflect.DeepEqual(got, c.Want)
	if ok && c.Cut {
		g.note(c.Shows, "truncated by the SDK")
		return
	}
	if g.yes(c.Shows, ok); !ok {
		t.Errorf("%s %q: %+v, want %+v", c.Title, c.Text, got, c.Want)
	}
}

// readsLongTexts: a text that the frame cuts is read whole.
func (g guest) readsLongTexts(t *testing.T) {
	t.Helper()
	long := strings.Repeat("é", 34_000)
	o := g.start(t).order("whole", long)
	ok := o.Failure == "" && o.Code == uint32(len(long))
	if g.yes(showsLong, ok); !ok {
		t.Errorf("a long text: %+v", o)
	}
}

// refusesConfigurations: a guest that does not like its configuration is not started.
func (g guest) refusesConfigurations(t *testing.T) {
	t.Helper()
	_, err := g.host.Open(t.Context(), domain.RuleSet{Rules: []domain.Rule{
		{Name: "conformance", Active: domain.DigestOf(g.module), Config: []byte(`{"accept": 2}`)},
	}})
	ok := domain.KindOf(err) == domain.Invalid
	if g.yes(showsConfig, ok); !ok {
		t.Errorf("a configuration: %v", err)
	}
}
