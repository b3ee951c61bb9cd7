package conditions_test

import (
	"errors"
	"fmt"
	"reflect"
	"strings"
	"testing"

	"ticketing/domain"
	"ticketing/internal/rules/conditions"
)

const (
	leaf = `{"field":"length","op":"gt","value":9}`

	complete = `{"rules":[{"name":"<Bets>","action":"allow","priority":-2,"expires":"2027-01-31T18:00:00Z","disabled":true,` +
		`"note":"n","message":"{{match}}","label":"l","exempt":["spam"],"when":{"all":[` +
		`{"field":"text","op":"containsWord","value":["a","b"],"except":["a c"]},` +
		`{"any":[{"not":{"field":"isEdit","op":"is","value":false}},{"field":"reports","op":"eq","value":0}]},` +
		`{"field":"links.domain","op":"outsideList","value":"ours"}]},` +
		`"tests":[{"item":{"text":"a","author":{"ageHours":0.5,"emailVerified":false}},"match":true}]}],` +
		`"judge_staff":true,"any":[{"links":1}]}`
)

func when(node string) string { return `{"rules":[{"name":"r","when":` + node + `}]}` }

func with(properties string) string {
	return `{"rules":[{"name":"Bets","when":` + leaf + `,` + properties + `}]}`
}

func repeat(s string, n int) string { return strings.Repeat(s+",", n-1) + s }

func nested(levels int) string {
	return when(strings.Repeat(`{"not":`, levels-1) + leaf + strings.Repeat("}", levels-1))
}

func TestRoundTrip(t *testing.T) {
	c, err := conditions.Parse([]byte(complete))
	if err != nil {
		t.Fatal(err)
	}
	if got, err := c.Marshal(); string(got) != complete || err != nil {
		t.Errorf("got %s, %v", got, err)
	}
	want := []conditions.ListUse{{Path: "rules[0].when.all[2].value", Name: "ours", Domains: true}}
	if got := c.ListUses(); !reflect.DeepEqual(got, want) || c.CheckLists() == nil {
		t.Errorf("lists: %+v", got)
	}
	if !c.Rules[0].Uses(conditions.FieldReports) || c.Uses(conditions.FieldReports) {
		t.Error("only the disabled rule uses reports")
	}
}

func TestErrors(t *testing.T) {
	field := func(name, op, value string) string {
		return when(fmt.Sprintf(`{"field":%q,"op":%q,"value":%s}`, name, op, value))
	}
	for _, tc := range [][2]string{
		{when(`{"all":[` + leaf + `,{"field":"author.age","op":"lt","value":1}]}`),
			`rules[0].when.all[1].field: unknown field "author.age"; did you mean "author.ageHours"?`},
		{field("txet", "contains", `"a"`), `did you mean "text"?`},
		{field("body", "contains", `"a"`), `did you mean "text"?`},
		{field("zzzzzz", "contains", `"a"`), `unknown field "zzzzzz"; use content, text, title`},
		{field("text", "contains_word", `"a"`), `when.op: unknown operator "contains_word"; did you mean "containsWord"?`},
		{field("length", "<", `1`), `did you mean "lt"?`},
		{field("length", "contains", `"a"`), `use lt, lte, gte, gt or eq`},
		{field("length", "lt", `"1"`), `when.value: must be a number`},
		{field("length", "lt", `1.5`), `must be a whole number`},
		{field("score.toxicity", "gt", `101`), `must be from 0 to 100`},
		{field("score.", "gt", `1`), `followed by the plugin's name`},
		{field("kind", "is", `"coment"`), `did you mean "comment"?`},
		{field("language", "is", `"German"`), `not a language code`},
		{field("text", "contains", `[]`), `the list is empty`},
		{field("text", "contains", `["a",1]`), `must be a string or a list of strings`},
		{field("text", "containsWord", `["a","*"]`), `when.value[1]: "*" has no characters to match`},
		{field("links.domain", "inDomains", `"casino"`), `has no dot`},
		{field("text", "matches", `"a(?!b)"`), `use "except" or "not"`},
		{field("text", "matches", `"(?<!a)b"`), `personal-info for phone numbers`},
		{field("text", "matches", `"(?<=a)b"`), `or a script`},
		{field("category", "equals", `"help"`), `did you mean "is"?`},
		{field("category", "is", `"Flea market"`), `is not the slug`},
		{field("topic.tags", "includes", `"two words"`), `is not a tag`},
		{field("topic.id", "equals", `"17"`), `is not the ID of a topic`},
		{field("topic.id", "equals", `"https://a.example/posts/04t038g89hy40b75xy2asam56g#c"`),
			`use its ID "04t038g89hy40b75xy2asam56g"`},
		{field("text", "matches", `"(a?){1000}(b?){1000}(c?){1000}(d?){333}"`), `total size of 30005`},
		{field("text", "matches", `"caf\\u00e9"`), `write a code point as \x{00e9}`},
		{field("text", "matches", `"20\\°"`), `write this character without a backslash`},
		{field("text", "matches", `[`+repeat(`"a"`, conditions.MaxPatterns+1)+`]`),
			`value[640]: the rules have more than 640`},
		{when(`{"field":"text","op":"matches","value":"a","except":"b"}`), `when.except: the operator "matches" takes no`},
		{when(`{"any":[]}`), `the group is empty`},
		{when(`{"all":[null]}`), `when.all[0]: a condition needs exactly one of`},
		{when(`{"not":` + leaf + `,"field":"text"}`), `exactly one of`},
		{when(`{"nto":` + leaf + `}`), `rules[0].when: unknown property "nto"; did you mean "not"?`},
		{when(`{"all":` + leaf + `}`), `rules[0].when.all: must be a list`},
		{nested(conditions.MaxDepth + 1), `more than 8 levels`},
		{nested(5000), `more than 8 levels`},
		{when(`{"all":[` + repeat(leaf, conditions.MaxLeaves+1) + `]}`),
			`all[1200]: the rules have more than 1200 conditions`},
		{when(`{"all":[` + repeat(`{"not":`+leaf+`}`, conditions.MaxGroups) + `]}`), `more than 1200 groups`},
		{`{"rules":[` + repeat(`{}`, conditions.MaxRules+1) + `]}`, `rules: there are 301 rules`},
		{`{"rules":[` + repeat(`{"disabled":true}`, conditions.MaxRules+1) + `]}`, `rules: there are 301 disabled rules`},
		{`{"rules":[` + repeat(`{"name":"a","when":`+leaf+`}`, 2) + `]}`, `rules[1].name: rules[0] already has`},
		{`{"rules":[{"when":` + leaf + `}]}`, `a rule needs a name`},
		{with(`"action":"hodl"`), `did you mean "hold"?`},
		{with(`"expires":"tomorrow"`), `rules[0].expires: must be a time`},
		{with(`"priority":1e99`), `priority: must be a whole number`},
		{with(`"label":"a\nb"`), `must not contain line breaks`},
		{with(`"message":"{{mach}}"`), `did you mean "{{match}}"?`},
		{with(`"exempt":"spam"`), `only a rule with the action "allow"`},
		{with(`"action":"allow","exempt":["Bet"]`), `exempt[0]: unknown rule "Bet"; did you mean "Bets"?`},
		{with(`"tests":[{"item":{"author":{"age":1}}}]`), `tests[0].item.author: unknown property "age"`},
		{`{"rules":[{"name":"r","when":` + leaf + `}],"regex":[{"patterns":["(a?){1000}(b?){1000}(c?){1000}(d?){333}"]}]}`,
			`regex[0].patterns[0]: the`},
		{`[]`, `not a JSON object`},
	} {
		_, err := conditions.Parse([]byte(tc[0]))
		if e := new(conditions.Error); !errors.As(err, &e) || !strings.Contains(e.Error(), tc[1]) {
			t.Errorf("%.100s: got %.200v, want %s", tc[0], err, tc[1])
		}
	}
	if _, err := conditions.Parse([]byte(nested(conditions.MaxDepth))); err != nil {
		t.Error(err)
	}
}

func TestSentences(t *testing.T) {
	for node, want := range map[string]string{
		`"text","op":"contains","value":["a","b","c","d","e","f"],"except":"g"`: "Text contains “a”, “b”, “c”, “d” or 2 more, except in “g”",
		`"author.ageHours","op":"lt","value":48`:                                "Account age is less than 48 hours",
		`"author.attributes.plan","op":"equals","value":"free"`:                 "Author's attribute “plan” is exactly “free”",
		`"isReply","op":"is","value":false`:                                     "It is not a reply to a comment",
		`"reports","op":"gte","value":1000000`:                                  "Number of reports is at least 1000000",
	} {
		c, err := conditions.Parse([]byte(when(`{"field":` + node + `}`)))
		if err != nil {
			t.Fatal(err)
		}
		if got := c.Rules[0].When.Sentence(); got != want {
			t.Errorf("got %s, want %s", got, want)
		}
	}
}

func TestUpgradeKeepsWhatItCannotConvert(t *testing.T) {
	const kept = `{"words":"sha256:00"},{"words":[]},{"domains":["nodot"]}`
	c, _ := conditions.Parse([]byte(`{"match":[{"label":"x","words":["a"]},` + kept + `],"any":[{"label":"x","links":2},{}]}`))
	c.Upgrade()
	var names []string
	for _, r := range c.Rules {
		names = append(names, r.Name)
	}
	if got := strings.Join(names, ","); got != "x,x 2,Rule 3" || string(c.Match) != "["+kept+"]" || c.Any != nil {
		t.Errorf("rules %s, match %s, any %s", got, c.Match, c.Any)
	}
}

func TestNewerPropertiesOfTests(t *testing.T) {
	for item, want := range map[string]bool{
		`{"tags": ["a"], "author": {"name": "Ann"}, "images": [{}], "linked": {}}`: false,

		`{"author": "Ann"}`:                                        true,
		`{"format": "markdown", "earlier": [{}]}`:                  true,
		`{"ids": {"item": "04t038g89hy40b75xy2asam56g"}}`:          true,
		`{"state": {"counters": [{"namespace": 4000000000}]}}`:     true,
		`{"images": [{"pdq": "` + strings.Repeat("a", 64) + `"}]}`: true,
	} {
		c, err := conditions.Parse([]byte(with(`"tests": [{"item": ` + item + `}]`)))
		if err != nil || c.Rules[0].Tests[0].HasNewerProperties() != want {
			t.Errorf("%s: want %v; error %v", item, want, err)
		}
	}
}

// A configuration is refused with an Error, or it can be described, converted, written and read again.
func FuzzParse(f *testing.F) {
	for _, config := range []string{complete, nested(3), with(`"exempt":null`), `{"regex":[{"patterns":["a"]}],"match":7}`} {
		f.Add([]byte(config))
	}
	f.Fuzz(func(t *testing.T, config []byte) {
		c, err := conditions.Parse(config)
		if e := new(conditions.Error); errors.As(err, &e) {
			return
		} else if err != nil {
			t.Fatalf("an error without a path: %v", err)
		}
		if err := c.NewFlaw(conditions.Environment{}); err != nil && !errors.As(err, new(*conditions.Error)) {
			t.Fatalf("a flaw without a path: %v", err)
		}
		c.Upgrade()
		for path, leaf := range c.Leaves() {
			if leaf.Sentence() == "" {
				t.Errorf("%s has no sentence", path)
			}
		}
		written, err := c.Marshal()
		if err == nil && len(written) <= domain.MaxRuleConfig {
			_, err = conditions.Parse(written)
		}
		if err != nil {
			t.Errorf("%s became %s: %v", config, written, err)
		}
	})
}
