package ruleitem

import (
	"encoding/json"
	"reflect"
	"strings"
	"testing"
	"time"

	"ticketing/domain"
)

const everyField = `{"kind": "post", "title": "For @bob", "text": "**Hi** [there](https://a.example), ann@b.example",
	"format": "markdown", "tags": ["bug-report"], "staffTags": ["bug-report"], "previousSource": "Hi @bob",
	"revision": 3, "isReply": true, "origin": "site", "locale": "pt-BR", "type": "listing", "attributes": {"by": "ann"},
	"images": [{"width": 2, "matches": [{"list": "scams", "distance": 3}]}], "altTexts": ["A cat"],
	"author": {"name": "Ann", "handle": "ann", "ageHours": 1.2345, "approved": 1, "rejected": 2, "held": 3,
		"reports": 4, "role": "moderator",
		"emailVerified": true, "emailDomain": "b.example", "attributes": {"plan": "free"},
		"challengePassed": false, "labels": ["watch"], "onProbation": true, "vouched": true},
	"unfamiliarScript": true, "unfamiliarTopic": true, "newDomains": 2,
	"reports": 5, "similarAuthors": 6, "domainAuthors": 7, "onTopicLink": true, "linked": {"networkBanned": 1},
	"model": {"verdict": "clean", "score": 1.5, "labels": {"spam": 2}, "embedding": [-1, 2]}}`

func parse(t *testing.T, text string) *domain.TestItem {
	t.Helper()
	var item domain.TestItem
	if err := json.Unmarshal([]byte(text), &item); err != nil {
		t.Fatal(err)
	}
	return &item
}

// A signal that is added for rules needs a property in test items.
func TestItemsCanSetEverySignal(t *testing.T) {
	built := Build(parse(t, everyField)).Signals
	external := Build(parse(t, `{"author": {"url": "https://ann.example/"}}`)).Signals // has no topic
	built.HasWebsite = external.HasWebsite

	signals := reflect.ValueOf(*built)
	for field, value := range signals.Fields() {
		// Rules cannot read HoldGuest and StaffInWidget, and see Established only through the author's age and counts.
		if value.IsZero() && field.Name != "HoldGuest" && field.Name != "StaffInWidget" && field.Name != "Established" {
			t.Errorf("Signals.%s is not set", field.Name)
		}
	}
}

func TestBothSpellingsBuildTheSameItem(t *testing.T) {
	flat := Build(parse(t, `{"author": "Ann", "authorAge": 7200000, "counts": {"held": 1}, "operator": true,
		"revision": 2}`))
	nested := Build(parse(t, `{"author": {"name": "Ann", "ageHours": 2, "held": 1, "role": "operator"},
		"isEdit": true}`))
	if !reflect.DeepEqual(flat, nested) {
		t.Errorf("%+v\n%+v", flat, nested)
	}
}

// Random numbers depend on the IDs, so the tests of stored modules need them to stay as they are.
func TestRepeatedItemsKeepTheirReleasedIDs(t *testing.T) {
	first := time.Date(2026, 1, 1, 12, 0, 0, 0, time.UTC)
	last := first.Add(2 * time.Second)
	item := Build(&domain.TestItem{Repeat: 3})
	if item.ID != domain.NewID(1, last, 4) || item.Author.ID != domain.NewID(1, first, 1) ||
		item.Post != domain.NewID(1, first, 0) || !item.At.Equal(last) || len(item.Scenario.Earlier) != 2 {
		t.Errorf("%+v", item)
	}
}

func TestEarlierItems(t *testing.T) {
	item := Build(parse(t, `{"author": "Ann",
		"earlier": [{"text": "a"}, {"text": "b", "secondsAgo": 60}, {"text": "c", "repeat": 2}]}`))
	var got []string
	for _, e := range item.Scenario.Earlier {
		got = append(got, e.Author.Name, e.Text, item.At.Sub(e.At).String())
	}
	if want := "Ann a 1m1s Ann b 1m0s Ann c 2s Ann c 1s"; strings.Join(got, " ") != want {
		t.Errorf("got %v, want %s", got, want)
	}
}

func TestCheckNamesTheProperty(t *testing.T) {
	for text, want := range map[string]string{
		`{"format": "md"}`:                                    "format",
		`{"tags": ["Bug"]}`:                                   "tags",
		`{"category": "Flea market"}`:                         "category",
		`{"category": "help", "origin": "site"}`:              "category",
		`{"topic": {"byAuthor": true}, "origin": "api"}`:      "topic",
		`{"topic": {"unknown": true}, "category": "help"}`:    "topic.unknown",
		`{"topic": {"tags": ["Bug"]}}`:                        "topic.tags",
		`{"topic": {"ageHours": -1}}`:                         "topic.ageHours",
		`{"body": "Hello"}`:                                   "body",
		`{"altTexts": ["a"]}`:                                 "altTexts",
		`{"decision": "x"}`:                                   "decision",
		`{"pluginLabels": {"spam": {"a": 101}}}`:              "pluginLabels",
		`{"state": {"values": {"a": "hex:1"}}}`:               "state.values",
		`{"earlier": [{}, {"author": "Bob"}]}`:                "earlier[1].author",
		`{"earlier": [{"earlier": [{}]}]}`:                    "earlier[0].earlier",
		`{"earlier": [{"repeat": 1000}]}`:                     "earlier",
		`{"earlier": [{"secondsAgo": 5}, {"secondsAgo": 6}]}`: "earlier[0].secondsAgo",
	} {
		if p := Check(parse(t, text)); p == nil || p.Path != want {
			t.Errorf("%s: got %+v, want a problem at %s", text, p, want)
		}
	}
}

func TestIdentifiersAreReplacedInACopy(t *testing.T) {
	original := Describe(Build(parse(t, everyField)))
	before, _ := json.Marshal(original)
	replaced := original
	for _, identifier := range Identifiers() {
		identifier.Replace(&replaced)
	}

	text, _ := json.Marshal(replaced)
	for _, personal := range []string{"Ann", `"ann`, "ann@", "bob", "b.example", "ids", "2026", "1.23", "embedding"} {
		if strings.Contains(string(text), personal) {
			t.Errorf("%s remains in %s", personal, text)
		}
	}
	if after, _ := json.Marshal(original); string(after) != string(before) {
		t.Errorf("the original changed to %s", after)
	}
}

// Rules read the same in an item and in the item that is built from its description.
func FuzzDescribe(f *testing.F) {
	for _, seed := range []string{everyField, `{}`, `{"text": "a b", "body": "a", "source": "> q\n\na"}`,
		`{"text": "<a href=//a.example>x</a>", "format": "html", "author": {"url": "b.example", "ageUnknown": true}}`,
		`{"category": "help", "topic": {"id": "04t038g89hy40b75xy2asam56g", "byAuthor": true, "tags": ["a"]}}`,
		`{"topic": {"id": "04t038g89hy40b75xy2asam56g"}, "ids": {"post": "04t038g89hy40b75xy2asam570"}}`,
		`{"kind": "post", "tags": ["a"], "topic": {"id": "04t038g89hy40b75xy2asam56g"}}`,
		`{"kind": "post", "tags": ["a"], "topic": {"byAuthor": false}}`,
		`{"topic": {"unknown": true}}`,
		`{"text": "a.com and b.com", "topic": {"ageHours": 30.5}}`,
		`{"type": "follow", "author": {"id": "7"}, "moderator": true, "operator": true, "earlier": [{}]}`} {
		f.Add(seed)
	}
	f.Fuzz(func(t *testing.T, text string) {
		var test domain.TestItem
		if json.Unmarshal([]byte(text), &test) != nil || Check(&test) != nil {
			return
		}
		test.AuthorAge = 0 // a real age is neither negative nor centuries long

		item := Build(&test)
		again := Build(new(Describe(item)))
		for _, it := range []*domain.Item{item, again} {
			it.Signals.Tags = new(it.CurrentTags())
			it.Tags = ""
			it.Space = OriginOf(it)
			it.At = it.At.UTC()
			it.Scenario = nil
			it.Signals.Images = domain.ImagesOf(domain.RuleImagesOf(it.Images()))
		}
		if !reflect.DeepEqual(item, again) {
			t.Errorf("got  %+v %+v\nwant %+v %+v", again, again.Signals, item, item.Signals)
		}
	})
}
