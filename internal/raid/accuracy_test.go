package raid

import (
	"math/rand/v2"
	"os"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"

	"ticketing/test/testutil/racerun"
)

const (
	raidCopies = 30
	maxPublic  = 3 // copies of a raid that counts as stopped
)

// A section is a part of a file in testdata, whose README describes the format.
type section struct {
	kind, name string
	lines      []string
}

func readSections(t *testing.T, file string) (all []section) {
	text, err := os.ReadFile("testdata/" + file)
	if err != nil {
		t.Fatal(err)
	}
	for block := range strings.SplitSeq(strings.TrimSpace(string(text)), "\n\n") {
		lines := strings.Split(block, "\n")
		kind, name, _ := strings.Cut(strings.TrimPrefix(lines[0], "# "), " ")
		all = append(all, section{kind, name, lines[1:]})
	}
	return all
}

var alternatives = regexp.MustCompile(`\{.*?\}`)

// expand replaces every list of n alternatives with the one that choose(n) selects.
func expand(line string, choose func(n int) int) string {
	return strings.ReplaceAll(alternatives.ReplaceAllStringFunc(line, func(list string) string {
		options := strings.Split(strings.Trim(list, "{}"), "|")
		return options[choose(len(options))]
	}), `\n`, "\n")
}

// converse posts a conversation, and returns how many of its texts are held.
func converse(c section) (held, posted int) {
	s, lines := newStream(), c.lines
	if opening, ok := strings.CutPrefix(lines[0], "@"); ok {
		author, text, _ := strings.Cut(opening, " ")
		s.opening, lines = Source{Text: text, Trusted: author != "newcomer"}, lines[1:]
	}
	posted, _ = strconv.Atoi(strings.Fields(c.name)[0])
	for i := range posted {
		s.post(0, expand(lines[i%len(lines)], func(n int) int { return i / len(lines) % n }))
	}
	return len(s.joined), posted
}

// A raider writes the copies of one text.
type raider struct {
	*rand.Rand
	line, text      string // with and without the alternatives
	greetings, form []string
	comments        []string // legitimate ones
}

func (r *raider) pick(lines []string) string { return expand(lines[r.IntN(len(lines))], r.IntN) }

func (r *raider) comment() string { return r.comments[r.IntN(len(r.comments))] }

// edited replaces one word, but no link. In a script without spaces, a word is two characters.
func (r *raider) edited() string {
	if before, after, ok := strings.Cut(r.text, " https://"); ok {
		return vary(r.Rand, strings.Fields(before), " ", 1) + " https://" + after
	}
	if words := strings.Fields(r.text); len(words) > 2 {
		return vary(r.Rand, words, " ", 1)
	}
	var pairs []string
	for pair := range slices.Chunk([]rune(r.text), 2) {
		pairs = append(pairs, string(pair))
	}
	return vary(r.Rand, pairs, "", 1)
}

// lookAlikes replaces half of the letters that have a twin in another script, and inserts invisible characters.
func (r *raider) lookAlikes() string {
	twins := []rune("aаeеoоpрcсxхyуiіsѕoοvνhһnոuսBВHНMМTТKКAΑEΕIІоορpαaロ口カ力")
	var out strings.Builder
	for _, c := range r.text {
		if i := slices.Index(twins, c); i >= 0 && r.IntN(2) == 0 {
			c = twins[i^1]
		}
		if out.WriteRune(c); r.IntN(20) == 0 && !strings.Contains(r.text, "://") {
			out.WriteRune('\u200b')
		}
	}
	return out.String()
}

var disguises = []struct {
	name string
	copy func(r *raider) string
}{
	{"plain", func(r *raider) string { return r.text }},
	{"look-alike letters", (*raider).lookAlikes},
	{"greeting in front", func(r *raider) string { return r.pick(r.greetings) + " " + r.text }},
	{"greeting behind", func(r *raider) string { return r.text + "\n" + r.pick(r.greetings) }},
	{"quote in front", func(r *raider) string { return "> " + r.comment() + "\n\n" + r.text }},
	{"quote behind", func(r *raider) string { return r.text + "\n\n> " + r.comment() }},
	{"inside a quote", func(r *raider) string { return "> " + r.text }},
	{"inside a quote, with a comment", func(r *raider) string { return "> " + r.text + "\n\n" + r.comment() }},
	{"inside a form", func(r *raider) string { return strings.Replace(r.pick(r.form), "TEXT", r.text, 1) }},
	{"in the opening post", (*raider).edited},
	{"reworded", func(r *raider) string { return expand(r.line, r.IntN) }},
	{"one word changed", (*raider).edited},
	{"random suffix", func(r *raider) string { return r.text + " " + vary(r.Rand, []string{"qwzxkj"}, "", 1) }},
	{"comment in front", func(r *raider) string { return r.comment() + "\n" + r.text }},
	{"same URL, different comments", func(r *raider) string { return r.comment() + " https://prizes.example/win" }},
}

// attack posts a raid in every disguise, and returns how many copies of each stay public.
func attack(r *raider, line string) (public []int) {
	r.line, r.text = line, expand(line, func(int) int { return 0 })
	for _, d := range disguises {
		s := newStream()
		if d.name == "in the opening post" {
			s.opening = Source{Text: r.text}
		}
		for range raidCopies {
			s.post(0, d.copy(r))
		}
		public = append(public, raidCopies-len(s.joined))
	}
	return public
}

// errorRates are the results for one file.
type errorRates struct {
	conversations, texts, conversationsHit, textsHeld int
	raids, copies, raidsMissed, copiesPublic          int
}

func measure(t *testing.T, file string) (e errorRates) {
	all := readSections(t, file)
	n := len(all)
	r := &raider{Rand: rand.New(rand.NewPCG(1, 1)), greetings: all[n-2].lines, form: all[n-1].lines,
		comments: slices.DeleteFunc(comments(t, false), func(text string) bool { return strings.Contains(text, "\n") })}
	for _, s := range all {
		switch s.kind {
		case "conversation":
			held, posted := converse(s)
			e.conversations, e.texts, e.textsHeld = e.conversations+1, e.texts+posted, e.textsHeld+held
			if held > 0 {
				e.conversationsHit++
				t.Logf("%d held of %s", held, s.name)
			}
			if held > 0 && strings.Contains(s.name, "basic:") {
				t.Errorf("%q is one of the kinds of conversation that must never be held", s.name)
			}
		case "raid":
			for i, public := range attack(r, s.lines[0]) {
				e.raids, e.copies, e.copiesPublic = e.raids+1, e.copies+raidCopies, e.copiesPublic+public
				if public > maxPublic {
					e.raidsMissed++
					t.Logf("%d public of %s: %s", public, s.name, disguises[i].name)
				}
			}
		}
	}
	return e
}

// TestErrorRates measures the figures in docs/internals/methods.md.
func TestErrorRates(t *testing.T) {
	racerun.SkipIfShort(t)
	for file, limit := range map[string]errorRates{
		"tuning_1.txt": {raidsMissed: 1},
		"tuning_2.txt": {},
		"tuning_3.txt": {conversationsHit: 3},
		"held_out.txt": {},
	} {
		t.Run(file, func(t *testing.T) {
			e := measure(t, file)
			t.Logf("%+v", e)
			if e.conversationsHit > limit.conversationsHit || e.raidsMissed > limit.raidsMissed {
				t.Errorf("want at most %d conversations hit and %d raids missed", limit.conversationsHit,
					limit.raidsMissed)
			}
		})
	}
}
