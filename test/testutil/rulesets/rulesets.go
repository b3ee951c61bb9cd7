// Package rulesets generates rule sets and lists of the sizes that whole communities have, for tests and benchmarks.
// The same arguments always give the same result.
package rulesets

import (
	"encoding/csv"
	"fmt"
	"math/rand/v2"
	"strings"

	"golang.org/x/net/idna"

	"ticketing/domain"
	"ticketing/examples/data"
	"ticketing/internal/rules/conditions"
	"ticketing/plugins/javascript"
)

// Comments returns the ordinary comments of examples/data.
func Comments() (texts []string) {
	const textColumn = 3
	records := must(csv.NewReader(strings.NewReader(data.Ordinary)).ReadAll())
	for _, r := range records[1:] {
		texts = append(texts, r[textColumn])
	}
	return texts
}

// Word returns the n-th invented word. No ordinary comment contains one.
func Word(n int) string {
	syllables := strings.Fields("ba ko ri zu me ta lo vi sen dar")
	var word strings.Builder
	for n += 100; n > 0; n /= len(syllables) {
		word.WriteString(syllables[n%len(syllables)])
	}
	return word.String() + "x"
}

// Script returns the module of a script with two lines, which holds a text that contains Word(n).
func Script(name string, n int) []byte {
	const script = "export default ({ text }) =>\n\ttext.includes(%q) ? { action: \"hold\" } : undefined\n"
	return must(javascript.Build(javascript.Source{
		Project:  domain.ScriptProject{Script: fmt.Sprintf(script, Word(n))},
		Manifest: fmt.Appendf(nil, `{"name": %q, "abi": "ticketing/1"}`, name),
	}))
}

// Conditions returns n builder rules, of which half have a regular expression. With 300 rules, their total size is
// close to the limit. Different values of seed give different words. Each rule holds the text ConditionText(seed, i).
func Conditions(seed, n int) conditions.Config {
	var config conditions.Config
	for i := range n {
		newcomer := conditions.Node{Field: "author.approved", Op: "lt", Value: 5 + i}
		config.Rules = append(config.Rules, conditions.Rule{
			Name:    fmt.Sprint("Rule ", i+1),
			Message: "Please read the rules of this community before you post.",
			When:    conditions.Node{All: []conditions.Node{search(seed, i), newcomer}},
		})
	}
	return config
}

// ConditionText returns a text that the i-th rule of Conditions matches.
func ConditionText(seed, i int) string {
	word := ruleWords(seed, i)[0]
	return fmt.Sprintf("Buy %s now at https://%s.example, or call 555-%04d.", word, word, i)
}

func ruleWords(seed, i int) []string {
	words := make([]string, 12)
	for k := range words {
		words[k] = Word(1_000 + (300*seed+i)*len(words) + k)
	}
	return words
}

// search returns the main condition of the i-th rule.
func search(seed, i int) conditions.Node {
	words := ruleWords(seed, i)
	matches := func(format string, args ...any) conditions.Node {
		return conditions.Node{Field: "content", Op: "matches", Value: fmt.Sprintf(format, args...)}
	}

	switch i % 10 {
	case 0, 1:
		return matches(`(?i)\b(%s)s?\b`, strings.Join(words, "|"))
	case 2:
		return matches(`(?i)\b(buy|sell|get)\b.{0,20}\b(%s)\b`, strings.Join(words[:3], "|"))
	case 3: // has no literal that is worth a search
		return matches(`(?i)%s`, strings.Join(strings.Split(words[0], ""), `\W*`))
	case 4:
		return matches(`\b\d{3}[-. ]?%04d\b`, i)
	case 5:
		return conditions.Node{Field: "links.domain", Op: "inDomains", Value: []string{words[0] + ".example"}}
	case 6:
		return conditions.Node{Field: "text", Op: "contains", Value: words[:4]}
	}
	return conditions.Node{Field: "content", Op: "containsWord", Value: words}
}

// Domains returns n different domains in canonical form. As in real blocklists, about one in 140 is internationalized,
// in one of several alphabets.
func Domains(n int) []string {
	r := rand.New(rand.NewPCG(1, 6))
	endings := strings.Fields("com com com ru net xyz org tk info co.uk")
	alphabets := [][2]rune{{'а', 'я'}, {'α', 'ρ'}, {'ก', 'ฮ'}, {'一', '龥'}, {'가', '힣'}}

	all := make([]string, n)
	for i := range all {
		name := fmt.Sprint(Word(r.IntN(900)), i)
		if i%140 == 0 {
			letters := alphabets[r.IntN(len(alphabets))]
			letter := func() rune { return letters[0] + r.Int32N(letters[1]-letters[0]) }
			name = must(idna.Lookup.ToASCII(fmt.Sprintf("%c%c%c%d", letter(), letter(), letter(), i)))
		}
		all[i] = name + "." + endings[r.IntN(len(endings))]
	}
	return all
}

// LinksIn returns a builder rule that rejects links to the domains of a named list.
func LinksIn(list string) conditions.Rule {
	return conditions.Rule{
		Name:   "Listed domains",
		Action: conditions.Reject,
		When:   conditions.Node{Field: "links.domain", Op: "inList", Value: list},
	}
}

// JSON encodes a configuration.
func JSON(config conditions.Config) []byte { return must(config.Marshal()) }

func must[T any](v T, err error) T {
	if err != nil {
		panic(err)
	}
	return v
}
