package ruleconfig

import (
	"encoding/json"
	"fmt"
	"os"
	"slices"
	"strings"
	"testing"
)

func diffText(before, after string) string {
	var lines []string
	for _, c := range Diff([]byte(before), []byte(after), func(english string) string { return english }) {
		line := fmt.Sprintf("%s -%v +%v", strings.Join(c.Path, "/"), c.Removed, c.Added)
		if c.Reordered {
			line += " reordered"
		}
		lines = append(lines, line)
	}
	return strings.Join(lines, "; ")
}

const (
	casinoLeaf = `{"field":"text","op":"containsWord","value":["casino"]}`
	ageLeaf    = `{"field":"author.ageHours","op":"lt","value":24}`
)

func oneRule(when string) string { return `{"rules":[{"name":"Bets","when":` + when + `}]}` }

func TestDiff(t *testing.T) {
	for _, tc := range []struct{ name, before, after, want string }{
		{"formatting", `{"a":1,"b":[1]}`, `{ "b": [1], "a": 1.0 }`, ""},
		{"a setting", `{"points":{"link":20}}`, `{"points":{"link":30}}`, "points/link -[20] +[30]"},
		{"a new setting", ``, `{"hold":5}`, "hold -[] +[5]"},
		{"entries", `{"match":[{"label":"a","words":["x","y"]},{"label":"b"}]}`,
			`{"match":[{"label":"b"},{"label":"a","words":["y","z"]}]}`, "match/a/words -[x] +[z]"},
		{"order", `{"a":[1,2]}`, `{"a":[2,1]}`, "a -[] +[] reordered"},
		{"pins", `{"namedLists":{"a":{"digest":"1"}}}`, `{"namedLists":{"a":{"digest":"2"}}}`, ""},
		{"a new rule", `{}`, oneRule(`{"all":[` + casinoLeaf + `,{"not":` + casinoLeaf + `}]}`),
			" -[] +[Bets: Text contains the word “casino” and not (Text contains the word “casino”) → hold]"},
		{"a new word", oneRule(casinoLeaf), oneRule(strings.Replace(casinoLeaf, `"casino"`, `"casino","poker"`, 1)),
			"Bets/Text contains the word -[] +[poker]"},
		{"a removed condition", oneRule(`{"all":[` + ageLeaf + `,` + casinoLeaf + `]}`),
			oneRule(`{"all":[` + ageLeaf + `]}`),
			"Bets -[Text contains the word “casino”] +[]"},
		{"all becomes any", oneRule(`{"all":[` + casinoLeaf + `,` + casinoLeaf + `]}`),
			oneRule(`{"any":[` + casinoLeaf + `,` + casinoLeaf + `]}`),
			"Bets -[Text contains the word “casino” and Text contains the word “casino”] " +
				"+[Text contains the word “casino” or Text contains the word “casino”]"},
	} {
		if got := diffText(tc.before, tc.after); got != tc.want {
			t.Errorf("%s:\n got %s\nwant %s", tc.name, got, tc.want)
		}
	}
}

func TestDiffLimitsLongLists(t *testing.T) {
	long, _ := json.Marshal(map[string]any{"words": strings.Fields(strings.Repeat("w ", 1000))})
	got := Diff(nil, long, strings.Clone)
	if len(got) != 1 || len(got[0].Added) != maxShownValues || got[0].Omitted != 1000-maxShownValues {
		t.Errorf("%+v", got)
	}
}

// No configuration differs from itself, and pins change nothing else in it.
func FuzzDiffAndPins(f *testing.F) {
	f.Add(shipped, oneRule(`{"any":[`+ageLeaf+`,{"not":{"field":"text","op":"inList","value":"a"}}]}`))
	f.Add(`{"any":[{"links":2}],"namedLists":1}`, `{"rules":[null,{"when":{"all":[]}},{"when":{"not":null}}]}`)
	f.Fuzz(func(t *testing.T, a, b string) {
		diffText(a, b)
		ListRefs([]byte(b))
		pinned := WithPins([]byte(a), map[string]Pin{"list": {"digest"}})
		if got := diffText(a, string(pinned)); got != "" {
			t.Errorf("%s became %s: %s", a, pinned, got)
		}
		if string(pinned) != a && Pins(pinned)["list"].Digest != "digest" {
			t.Errorf("%s lacks its pin", pinned)
		}
	})
}

func TestNoConditions(t *testing.T) {
	for config, want := range map[string]bool{
		`{}`: true, `{"rules":[],"any":[],"judge_staff":true}`: true, oneRule(ageLeaf): false, `{"any":[{}]}`: false,
		`{"rulez":[]}`: false, `{"rules":1}`: false, `{"rules":[]`: false, `[]`: false,
	} {
		if NoConditions([]byte(config)) != want {
			t.Errorf("%s: want %v", config, want)
		}
	}
}

// Every list of the spam rule has a title of its own, by which it is found, as it is by its number.
func TestSpamListTitles(t *testing.T) {
	config, err := os.ReadFile("../../../plugins/rules/testdata/916abab/spam.json")
	if err != nil {
		t.Fatal(err)
	}
	var titles []string
	for _, l := range Lists(config) {
		if strings.ContainsAny(l.Title, "0123456789") || l.Title == l.Label || slices.Contains(titles, l.Title) {
			t.Errorf("list %d of %s has the title %q", l.Set+1, l.Kind, l.Title)
		}
		titles = append(titles, l.Title)
		for _, name := range []string{l.Title, fmt.Sprint(l.Set + 1)} {
			if found, err := Find(config, name, l.Kind); err != nil || found.Set != l.Set {
				t.Errorf("%q does not find list %d: %v", name, l.Set+1, err)
			}
		}
	}
	if len(titles) != len(spamTitles) {
		t.Errorf("%d lists for %d titles", len(titles), len(spamTitles))
	}
}

// A list of the spam rule is titled by its name, and is still found by its signal and its number.
func TestSpamListNames(t *testing.T) {
	config, err := os.ReadFile("../../../plugins/rules/spam/config.json")
	if err != nil {
		t.Fatal(err)
	}
	for _, l := range Lists(config) {
		if l.given == "" || l.Title != l.given {
			t.Errorf("list %d of %s has the name %q and the title %q", l.Set+1, l.Kind, l.given, l.Title)
		}
	}
	renamed := []byte(strings.Replace(string(config), `"Self-promotion"`, `"Channel ads"`, 1))
	for _, name := range []string{"Channel ads", "promotion", "2"} {
		if l, err := Find(renamed, name, Words); err != nil || l.Set != 1 || l.Title != "Channel ads" {
			t.Errorf("%q finds %+v: %v", name, l, err)
		}
	}
}
