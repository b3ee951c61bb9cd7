package conditions_test

import (
	"fmt"
	"math/rand/v2"
	"regexp"
	"strings"
	"testing"

	"ticketing/internal/rules/conditions"
)

// is returns a leaf from "field op value", where the value is JSON.
func is(text string) string {
	parts := strings.SplitN(text, " ", 3)
	return fmt.Sprintf(`{"field":%q,"op":%q,"value":%s}`, parts[0], parts[1], parts[2])
}

func matches(field, pattern string) string { return is(fmt.Sprintf("%s matches %q", field, pattern)) }
func not(node string) string               { return `{"not":` + node + `}` }
func allOf(nodes ...string) string         { return `{"all":[` + strings.Join(nodes, ",") + `]}` }
func anyOf(nodes ...string) string         { return `{"any":[` + strings.Join(nodes, ",") + `]}` }

var environment = conditions.Environment{Plugins: []string{"spam", "toxicity"}, EmptyLists: []string{"empty"}}

func parsed(t *testing.T, config string) *conditions.Config {
	t.Helper()
	c, err := conditions.Parse([]byte(config))
	if err != nil {
		t.Fatalf("%s: %v", config, err)
	}
	return c
}

func expectFlaws(t *testing.T, cases map[string][]string) {
	t.Helper()
	for want, nodes := range cases {
		for _, node := range nodes {
			err := parsed(t, when(node)).NewFlaw(environment)
			if (err == nil) != (want == "") || err != nil && !strings.Contains(err.Error(), want) {
				t.Errorf("%.300s: got %v, want %q", node, err, want)
			}
		}
	}
}

func TestFlawedPatterns(t *testing.T) {
	cases := map[string][]string{
		"can never match": {matches("links.url", `^https?://x`), matches("links.url", `a b`),
			matches("links.domain", `Casino`), matches("links.domain", `a\.com/x`),
			matches("author.emailDomain", `@gmail`),
			matches("author.handle", `^@ann`), matches("links.url", `discord|https://chat`)},
		`write \b as \\b`: {is(`text matches "\bword\b"`)},
		"always matches":  {matches("title", `^.*$`), matches("links.url", `.*`), matches("author.name", `^.+$`)},
		"": {matches("title", `.`), matches("title", `^$`), matches("links.url", `.+`),
			matches("links.domain", `(?i)Casino`),
			matches("links.url", `^(https://)?a\.com`), matches("author.handle", `^@?ann`)},
	}
	for want, patterns := range map[string][]string{
		"always matches": {`casino|`, `|a`, `a||b`, `(a|)`, `\b(a|b|)\b`, `.*`, `x?`, `^`, `$`, `\b`, `(?#only)`,
			`a{0}`, `.`,
			`.+`, `\S`, `[\s\S]`, `(?s)^.*$`, `(?m)^.+$`, `\d|\D`, `.$`},
		"can never match": {`a^`, `$a`, `a$b`, `[^\s\S]`, `a\bb`, `\b\B`, `^$`, `\x00`, `ok|a^b`, `(?m)a^b`},
		"": {`(a|)s`, `^[^a-z]+$`, `^\S+$`, `^.{0,500}$`, `^.*$`, `^\P{Han}*$`, `[^x]`, `\w`, `(?m)^$`, `(?m)a$\n^b`,
			`^\s`, `\r`,
			`字\b字`, `[^\W\x00-\x7f]`, `a(?#[ or \w|)+`, `[(?#)]`, `\(?#a\)`},
	} {
		for _, p := range patterns {
			cases[want] = append(cases[want], matches("text", p))
		}
	}
	expectFlaws(t, cases)
}

func TestFlawedEntries(t *testing.T) {
	except := func(leaf, exception string) string {
		return strings.TrimSuffix(is(leaf), "}") + `,"except":"` + exception + `"}`
	}
	expectFlaws(t, map[string][]string{
		`use "chat.example/"`: {is(`links.url contains "https://chat.example/"`),
			is(`links.url contains "chat.example:443/"`)},
		`use "chat.example"`: {is(`links.domain contains "HTTP://chat.example/"`),
			is(`author.emailDomain contains "@chat.example"`),
			is(`author.emailDomain inDomains "chat.example/x"`), is(`links.domain outsideDomains "chat.example:8080"`)},
		"value[1]: \"a.com/x\" can never match": {is(`links.domain contains ["ok","a.com/x"]`)},
		"spaces around": {is(`text contains " art "`), is(`title startsWith "re "`), is(`text endsWith " ok"`),
			is(`text containsWord "* art"`), is(`author.id equals "7 "`), is(`labels includes " spam"`)},
		"stars around":      {is(`text contains "f***"`), is(`text contains "***"`), is(`text equals "buy*"`)},
		"matching ignores":  {is(`text contains "\u064e"`)},
		"control character": {is(`text contains "a\u0007"`)},
		"never detected":    {is(`language is "jp"`), is(`language is ["de","eng"]`)},
		"covers it": {except(`text containsWord "casino"`, "Casino"),
			except(`text contains "ass"`, "*ass*")},
		"has no entry":          {is(`links.domain outsideList "empty"`)},
		"no attribute can":      {`{"field":"author.attributes.my plan","op":"equals","value":"x"}`},
		"its own plugin":        {is(`score.conditions gt 1`)},
		`did you mean "spam"?`:  {is(`score.spma gt 1`)},
		"not part of a handle;": {is(`author.handle equals "@"`)},
		"": {is(`text containsWord " art "`), is(`text equals " ok "`), is(`text contains "*art*"`),
			is(`text contains "f*ck"`),
			is(`text startsWith "buy*"`), is(`links.url contains "Chat.example/A?b=c"`),
			is(`links.domain contains "Bücher"`),
			is(`links.domain inDomains "https://a.example:8080/x"`),
			is(`links.domain outsideDomains ["https://a.example/x",".edu"]`),
			is(`language is ["en","zh","ja","ko","ar"]`), is(`text inList "empty"`),
			is(`author.handle equals "@Ann"`),
			except(`text contains "ass"`, "ass"), except(`text containsWord "casino*"`, "casino")},
	})
}

func TestFlawedLogic(t *testing.T) {
	x, edit := is(`text containsWord "x"`), is(`isEdit is true`)
	many := make([]string, 60)
	for i := range many {
		many[i] = anyOf(is(fmt.Sprintf(`text contains "a%d"`, i)), is(fmt.Sprintf(`title contains "b%d"`, i)))
	}
	expectFlaws(t, map[string][]string{
		"can never be true; the value is": {is(`links.count lt 0`), is(`score.spam gt 100`), is(`length gt 20000`),
			is(`images.count gt 4`), is(`raid.similarAuthors gte 65`), is(`author.ageHours lt 0`)},
		"is always true; ": {is(`length gte 0`), is(`length lt 50000`), is(`reports gte 0`), is(`model.score lte 100`),
			is(`author.role is ["member","moderator","operator"]`), allOf(x, is(`score.spam gte 0`)),
			anyOf(x, not(x)), anyOf(edit, is(`isEdit is false`)), anyOf(is(`reports lt 3`), x, is(`reports gt 2`)),
			anyOf(not(is(`language is "de"`)), not(is(`language is "en"`))),
			anyOf(is(`kind is "post"`), is(`kind is "comment"`))},
		"can never be true together": {allOf(x, not(x)), allOf(is(`reports gt 2`), is(`reports lt 3`)),
			allOf(is(`reports gte 1`), is(`reports lte 1`), not(is(`reports eq 1`))), not(allOf(edit, not(edit))),
			allOf(is(`kind is "post"`), allOf(x, is(`kind is "comment"`))),
			allOf(is(`language is "de"`), is(`language is "en"`)),
			allOf(x, not(is(`content contains ["X","y"]`))), allOf(is(`text equals "a"`), is(`text equals "ab"`)),
			allOf(is(`text startsWith "a"`), is(`text startsWith "b"`)),
			allOf(is(`links.count eq 0`), is(`links.url contains "a"`)),
			allOf(is(`author.emailDomain inDomains "a.com"`), is(`author.emailDomain inDomains "ba.com"`)),
			allOf(is(`author.emailDomain inDomains "x.a.com"`), is(`author.emailDomain outsideDomains "a.com"`)),
			allOf(is(`author.handle equals "ann"`), is(`author.handle equals "bo"`)),
			allOf(anyOf(x, edit), not(x), not(edit)),
			allOf(append(many, anyOf(is(`reports lt 2`), is(`reports eq 3`)), is(`reports gt 5`))...)},
		"when: ‘Number of reports is more than 5’ and ‘Number of reports is less than 2’ can": {
			allOf(x, is(`reports gt 5`), edit, is(`reports lt 2`))},
		"can never be true; remove it": {not(is(`kind is ["post","comment"]`))},
		"judge_staff": {is(`author.role is "moderator"`),
			allOf(x, not(is(`author.role is "member"`)))},
		"": {is(`kind is ["post","comment"]`), allOf(x, is(`kind is ["comment","post"]`)), is(`labelScore.hate gte 0`),
			is(`author.attributes.level gte 0`), is(`author.role is "member"`), allOf(many...),
			allOf(is(`author.ageHours gt 2`), is(`author.ageHours lt 3`)), allOf(is(`text contains "x"`), not(x)),
			allOf(is(`content equals "a"`), is(`content equals "b"`)),
			allOf(is(`text equals "a b"`), is(`text endsWith "B"`)),
			allOf(is(`links.domain inDomains "a.com"`), is(`links.domain outsideDomains "a.com"`)),
			allOf(is(`author.id equals "a"`), not(is(`author.id equals "A"`))),
			allOf(is(`score.spam gt 9`), is(`score.toxicity lt 1`))},
	})
}

func TestEarlierFlawsBlockNothing(t *testing.T) {
	flawed := func(name, when string) string { return fmt.Sprintf(`{"name":%q,"when":%s}`, name, when) }
	rules := func(rules ...string) string { return `{"rules":[` + strings.Join(rules, ",") + `]}` }
	old, legacy := flawed("old", is(`text contains " art "`)), `{"regex":[{"patterns":["a|"]}]}`
	converted := parsed(t, legacy)
	converted.Upgrade()
	convertedText, _ := converted.Marshal()
	for config, refused := range map[string]bool{
		rules(flawed("new", leaf), old):                                false,
		rules(flawed("renamed", allOf(is(`text contains [" art "]`)))): false,
		legacy:                false,
		string(convertedText): false,
		rules(old, flawed("copy", is(`text contains " art "`))): true,
		rules(flawed("old", is(`text contains " arts "`))):      true,
		`{"regex":[{"patterns":["a|","b|"]}]}`:                  true,
	} {
		err := parsed(t, config).NewFlaw(environment, parsed(t, rules(old)), parsed(t, legacy))
		if (err != nil) != refused {
			t.Errorf("%s: %v", config, err)
		}
	}
}

// checkPatternVerdict compares what is said about a pattern with package regexp, on all short texts.
func checkPatternVerdict(t *testing.T, pattern string) (refused bool) {
	c := &conditions.Config{Rules: []conditions.Rule{{Name: "r",
		When: conditions.Node{Field: "text", Op: "matches", Value: pattern}}}}
	re, err := regexp.Compile(pattern)
	if c.Validate() != nil || err != nil {
		return false
	}
	flaw := fmt.Sprint(c.NewFlaw(environment))
	never := strings.Contains(flaw, `" can never match`) && !strings.Contains(flaw, "the alternative")
	always := strings.Contains(flaw, "always matches; make")
	for texts := []string{""}; len(texts[0]) < 3; texts = texts[1:] {
		for _, next := range "ab. \n" {
			text := texts[0] + string(next)
			texts = append(texts, text)
			if got := re.MatchString(text); never && got || always && !got && text == strings.TrimSpace(text) {
				t.Fatalf("%q on %q: %v, but %s", pattern, text, got, flaw)
			}
		}
	}
	return never || always
}

func TestPatternVerdictsAgreeWithRegexp(t *testing.T) {
	r, refused := rand.New(rand.NewPCG(1, 2)), 0
	pieces := strings.Fields(`a b . \s \S [^a] ^ $ \b \B \n (?m) (?s) | * + ? (a|\.) (.|\n)`)
	for range 3000 {
		pattern := ""
		for range 1 + r.IntN(5) {
			pattern += pieces[r.IntN(len(pieces))]
		}
		if checkPatternVerdict(t, pattern) {
			refused++
		}
	}
	if refused < 200 {
		t.Errorf("only %d patterns were refused", refused)
	}
}

func FuzzPatternVerdicts(f *testing.F) {
	f.Add(`(?m)^a$\b|.`)
	f.Fuzz(func(t *testing.T, pattern string) { checkPatternVerdict(t, pattern) })
}
