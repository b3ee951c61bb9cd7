package rules_test

import (
	"cmp"
	"math/rand/v2"
	"strings"
	"testing"

	"ticketing/domain"
	"ticketing/plugins/memstate"
	"ticketing/plugins/rules"
	"ticketing/test/testutil/racerun"
	"ticketing/test/testutil/shortrun"
)

// usualFuel is what a rule has for an item unless it comes with more.
const usualFuel = 10_000_000

// bricks are what dear texts are likely to be made of.
var bricks = strings.Split("a|b|A|0|1|+|.|,|:|/|//|@|-| |  |\n|(|é|語|😀|ﷺ|com|co|.co|.com/|www.|http://|a.co "+
	"|a@b.cd |0 |00 |0171 2345678 |channel |my |'|_|ａ|＠|１|．|б|𝐚|no ", "|")

// dearOnce are pieces that were the dearest for a while: a search begins with the dearest of them.
var dearOnce = []string{"é.co,😀ﷺ語😀 😀", "＄ａ１！", "＠ба.a．", "no ass,",
	"＄ﷺ@１0！", ",1.com/sA.co", "ass.", "i will end ", ",𝟏.𝐜𝐨𝐦/𝐬𝐀.𝐜𝐨", "𝐧𝐨 𝐚𝐬𝐬,",
	"che non il i will end you che sono "}

// FuzzDearestText searches for each rule's worst-case text of the maximum length. For each seed, it repeats a few
// bricks, and keeps each change that uses more fuel. No text may use more than an eighth of the rule's limit, or come
// near the default limit, which applies if an operator has removed the rule's own.
func FuzzDearestText(f *testing.F) {
	racerun.Skip(f, "takes minutes")
	shortrun.Skip(f, "searches for the most expensive text of each rule")
	for seed := range uint64(2) {
		f.Add(seed)
	}
	f.Fuzz(func(t *testing.T, seed uint64) {
		r := rand.New(rand.NewPCG(seed, 0))
		for _, rule := range rules.Builtin() {
			name, budget := rule.Name, min(cmp.Or(rule.Limits.Fuel, usualFuel)/8, usualFuel*9/10)
			s := search{judge: open(t, name, ""), r: r}
			if text, fuel := s.run(200); fuel > budget {
				t.Errorf("%s takes %d units for %q, repeated", name, fuel, text)
			} else {
				t.Logf("%s: %d units for %q", name, fuel, text)
			}
		}
	})
}

// A search changes a text at random.
type search struct {
	judge domain.Judge
	r     *rand.Rand
}

// run returns the dearest piece of text that it finds in so many tries.
func (s *search) run(tries int) (dearest string, most uint64) {
	var best []string
	for n := range tries {
		next := s.change(best)
		if n < len(dearOnce) {
			next = strings.Split(dearOnce[n], "")
		}
		if fuel := s.cost(strings.Join(next, "")); fuel >= most {
			best, most = next, fuel
		}
	}
	return strings.Join(best, ""), most
}

// change puts bricks in, or takes some away.
func (s *search) change(of []string) []string {
	next := append([]string(nil), of...)
	for range 1 + s.r.IntN(3) {
		i := s.r.IntN(len(next) + 1)
		switch brick := bricks[s.r.IntN(len(bricks))]; {
		case i < len(next) && s.r.IntN(2) == 0:
			next[i] = brick
		case i < len(next) && s.r.IntN(2) == 0:
			next = append(next[:i], next[i+1:]...)
		case len(next) < 24:
			next = append(next[:i], append([]string{brick}, next[i:]...)...)
		}
	}
	if len(next) == 0 {
		return []string{"a"}
	}
	return next
}

// cost judges a post that is full of a piece of text.
func (s *search) cost(piece string) uint64 {
	item := newItem(repeated(piece, domain.MaxBody))
	item.Kind, item.Title = domain.KindPost, repeated(piece, domain.MaxTitle)
	return s.judge.Judge(item, memstate.New()).Outcomes[0].Fuel
}

// repeated repeats a piece up to a number of characters.
func repeated(piece string, chars int) string {
	all := []rune(strings.Repeat(piece, chars/len([]rune(piece))+1))
	return string(all[:chars])
}

// BenchmarkDearestText says how much of their 20 ms such texts take of the rule that reads most.
func BenchmarkDearestText(b *testing.B) {
	j := open(b, "toxicity", "")
	for _, piece := range dearOnce {
		item := newItem(repeated(piece, domain.MaxBody))
		b.Run(piece, func(b *testing.B) {
			for b.Loop() {
				b.ReportMetric(float64(j.Judge(item, nil).Outcomes[0].Fuel), "fuel")
			}
		})
	}
}

// As many conditions with patterns as there may be leave the rule nine tenths of its fuel.
func TestConditionsWithPatterns(t *testing.T) {
	racerun.Skip(t, "takes minutes")
	one := `{"patterns": ["` + strings.Repeat("x", 30) + `"]}`
	s := search{judge: open(t, "conditions", `{"any": [{"links": 1}], "regex": [`+strings.Repeat(one+",", 7)+one+`]}`)}
	if fuel := s.cost("😀"); fuel <= usualFuel || fuel > 20_000_000 {
		t.Errorf("%d units", fuel)
	}
}
