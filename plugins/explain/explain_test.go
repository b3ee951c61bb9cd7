package explain_test

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"
	"time"
	"unicode/utf8"

	"ticketing/domain"
	"ticketing/plugins/explain"
)

// A rule holds the variants for which it returns true.
type rule func(v *domain.Variant) bool

func has(texts ...string) rule {
	return func(v *domain.Variant) bool {
		return slices.ContainsFunc(texts, func(s string) bool { return strings.Contains(v.Title+"\n"+v.Text, s) })
	}
}

func both(a, b rule) rule { return func(v *domain.Variant) bool { return a(v) && b(v) } }

func young(v *domain.Variant) bool { return v.AuthorAge < (36 * time.Hour).Milliseconds() }

func always(*domain.Variant) bool { return true }

// run explains an item, and checks the number of replays.
func run(t *testing.T, item *domain.Item, rules ...rule) domain.Explanation {
	t.Helper()
	replays := 0
	e := explain.Explain(explain.Subject{Item: item, Continue: func() bool { return true },
		Evaluate: func(v *domain.Variant) *domain.Decision {
			replays++
			d := &domain.Decision{}
			for i, holds := range rules {
				if d.Rules = append(d.Rules, domain.RuleOutcome{Rule: fmt.Sprint("r", i)}); holds(v) {
					d.Rules[i].Action = domain.ActionHold
				}
			}
			return d
		}})
	if e.Replays != replays || replays > domain.MaxExplanationReplays {
		t.Errorf("made %d replays, and reported %d", replays, e.Replays)
	}
	return e
}

func summary(changes []domain.Change) string {
	var all []string
	for _, c := range changes {
		value := strings.TrimPrefix(fmt.Sprint(c.Value), "0")
		all = append(all, fmt.Sprintf("%s:%s%s%v", c.Kind, c.Text, value, c.Rules))
	}
	slices.Sort(all)
	return strings.Join(all, " ")
}

func filler(from, to int) string {
	var text strings.Builder
	for i := from; i < to; i++ {
		fmt.Fprintf(&text, "w%dx ", i)
	}
	return text.String()
}

func TestFindsTheCause(t *testing.T) {
	for _, tc := range []struct {
		name, title, text    string
		rules                []rule
		causes, alternatives string
	}{
		{"word", "", "I like this casino, really.", []rule{has("casino")}, "words:casino[r0]", ""},
		{"title", "The casino ", "is open", []rule{has("casino")}, "words:casino[r0]", ""},
		{"phrase", "", "Get free money now, feel free", []rule{has("free money")}, "words:free money[r0]", ""},
		{"repeated", "", strings.Repeat("casino is fun ", 900), []rule{has("casino")}, "words:casino[r0]", ""},
		{"long", "", filler(0, 2000) + "free money " + filler(2000, 3000), []rule{has("free money")},
			"words:free money[r0]", ""},
		{"Chinese", "", "今天天气很好，欢迎来我们的赌场玩，市场很大。", []rule{has("赌场")}, "words:赌场[r0]", ""},
		{"Thai", "", "วันนี้มาเล่นคาสิโนกันเถอะ", []rule{has("คาสิโน")}, "words:คาสิโน[r0]", ""},
		{"link without spaces", "", "请访问bit.ly/x1了解更多", []rule{has("bit.ly")}, "link:bit.ly/x1[r0]",
			"domain:example.com[r0]"},
		{"link or age", "", "See HTTPS://bit.ly/x.", []rule{both(has("://"), young)}, "link:HTTPS://bit.ly/x[r0]",
			"accountAge:2160[r0]"},
		{"either word", "", "buy some gold", []rule{both(has("buy"), has("gold"))}, "words:gold[r0]", "words:buy[r0]"},
		{"two rules", "", "a casino and poker", []rule{has("casino"), has("poker")},
			"words:casino[r0] words:poker[r1]", ""},
		{"word and age", "", "a casino here", []rule{has("casino"), young}, "accountAge:2160[r1] words:casino[r0]", ""},
		{"empty text is stopped", "", "my casino is big", []rule{has("casino"),
			func(v *domain.Variant) bool { return len(v.Text) < 5 }}, "words:casino[r0]", ""},
		{"repetition", "", "the same again", []rule{func(v *domain.Variant) bool {
			return !v.NoHistory && v.Text == "the same again"
		}}, "history:[r0]", ""},
		{"one rule stops everything", "", "a casino", []rule{always, has("casino")}, "words:casino[r1]", ""},
		{"nothing helps", "", "a casino", []rule{always}, "", ""},
	} {
		t.Run(tc.name, func(t *testing.T) {
			e := run(t, &domain.Item{Title: tc.title, Text: tc.text, Rev: 1}, tc.rules...)
			if summary(e.Causes) != tc.causes || summary(e.Alternatives) != tc.alternatives || e.Truncated {
				t.Errorf("causes %q, alternatives %q, truncated %v",
					summary(e.Causes), summary(e.Alternatives), e.Truncated)
			}
		})
	}
}

// A rule whose verdict is a hash of the text has no structure, so only a variant that was replayed is known to pass.
func TestCausesPassUnderArbitraryRules(t *testing.T) {
	random, explained := rand.New(rand.NewPCG(1, 2)), 0
	for range 100 {
		words, odds := strings.Fields(filler(0, 1+random.IntN(150))), 2+random.Uint64N(30)
		random.Shuffle(len(words), func(i, j int) { words[i], words[j] = words[j], words[i] })
		holds := func(text string) bool { return domain.Hash64([]byte(fmt.Sprint(strings.Fields(text))))%odds != 0 }
		text := strings.Join(words, " ")
		e := run(t, &domain.Item{Text: text}, func(v *domain.Variant) bool { return holds(v.Text) })
		for _, c := range e.Causes {
			text = strings.Replace(text, c.Text, "", 1)
		}
		if len(e.Causes) > 0 {
			if explained++; holds(text) {
				t.Fatalf("%q is held without %s", words, summary(e.Causes))
			}
		}
	}
	if explained < 40 {
		t.Errorf("only %d of 100 were explained", explained)
	}
}

func TestStopsAtTheLimit(t *testing.T) {
	item := &domain.Item{Text: filler(0, 3000)}
	e := run(t, item, func(v *domain.Variant) bool { return len(v.Text) > 9000 })
	left := len(item.Text)
	for _, c := range e.Causes {
		left -= len(c.Text) + 1
	}
	if !e.Truncated || left > 9000 {
		t.Errorf("truncated %v, and %d bytes are left", e.Truncated, left)
	}
}

func FuzzExplain(f *testing.F) {
	f.Add("a http://u@x.com/#", "看example.com/路径。x://[a.com/x](https://b.com) f*ck' \u200b\u0301")
	f.Add("www.a.com", "\xff.com/ ://é:80 http://a。b")
	f.Fuzz(func(t *testing.T, title, text string) {
		item := &domain.Item{Title: title, Text: text}
		e := run(t, item, func(v *domain.Variant) bool {
			if utf8.ValidString(title+" "+text) && !utf8.ValidString(v.Title+" "+v.Text) {
				t.Errorf("a variant splits a character: %q %q", v.Title, v.Text)
			}
			return len(v.Title)+len(v.Text) > (len(title)+len(text))/2
		})
		for _, c := range e.Causes {
			if !strings.Contains(title+"\n"+text, c.Text) {
				t.Errorf("the item does not contain %q", c.Text)
			}
		}
	})
}
