package javascript_test

import (
	"reflect"
	"strings"
	"testing"

	"ticketing/domain"
	"ticketing/plugins/javascript"
)

func TestScriptReadsDeclaredFields(t *testing.T) {
	r := start(t, domain.ScriptProject{Script: `export default item => ({ detail: JSON.stringify([item.source, item.body,
		item.previousSource, item.addedLines, item.type, item.tags, item.staffTags, item.itemAttributes,
		item.authorLabels, item.links, item.origin, item.linkedAuthors, item.challengePassed]) })`})

	edit := comment("")
	edit.Kind = domain.KindPost
	edit.Rev = 2
	edit.Type = "listing"
	edit.Signals = &domain.Signals{
		PreviousSource: new("# Bike"),
		Tags:           &domain.PostTags{All: "sale solved", ByStaff: "solved"},
		ItemAttributes: map[string]string{"price": "40"},
		AuthorLabels:   []string{"watch"},
		Links:          domain.LinkCounts{Counted: true, MailboxBanned: 2},
		Challenge:      domain.Yes,
	}
	edit.SetPublicFields(domain.PublicFields{Text: "Bike\nhere\nhttps://Shop.example/a?b", Tags: "sale"})
	edit.SetBody("Bike\nhere", "# Bike\n[here](x)")

	fresh := comment("hello")
	fresh.SetBody("hello", "hello")

	for name, c := range map[string]struct {
		item *domain.Item
		want string
	}{
		"an edit": {edit, `["# Bike\n[here](x)","Bike\nhere","# Bike","[here](x)","listing",["sale","solved"],["solved"],` +
			`{"price":"40"},["watch"],[{"host":"shop.example","path":"/a?b"}],"forum",` +
			`{"keyBanned":0,"mailboxBanned":2},true]`},
		"a new comment": {fresh, `["hello","hello",null,"hello","",null,null,{},[],[],"forum",{},null]`},
		// JSON has null for undefined. An unknown list must not look like an empty one.
		"older evidence": {comment("hello"), `[null,"hello",null,null,"",null,null,{},null,[],"forum",{},null]`},
	} {
		if o := r.evaluate(c.item); o.Detail != c.want {
			t.Errorf("%s:\n got %s\nwant %s\n%s", name, o.Detail, c.want, r.log())
		}
	}
}

func TestScriptSearchesTheSource(t *testing.T) {
	r := start(t, domain.ScriptProject{Config: `{"match": [["größe"]], "regex": [["^#"]]}`,
		Script: `import { findWord, findPattern } from "ticketing"
			export default () => ({ detail: findWord(0, "source")?.index + " " + !!findPattern(0, "source") })`})

	for source, want := range map[string]string{"# Ä GRÖẞE": "4 true", "size": "undefined false", "": "undefined false"} {
		item := comment("size")
		if source != "" {
			item.SetBody("size", source)
		}
		if o := r.evaluate(item); o.Detail != want {
			t.Errorf("%q: got %q, want %q; %s", source, o.Detail, want, r.log())
		}
	}
}

func TestOnlyScriptsThatReadTheItemsTypeSeeEvents(t *testing.T) {
	event := comment("")
	event.Type = "follow"
	event.Event = true
	for script, sees := range map[string]bool{
		`export default item => item.type === "follow" && { action: "hold" }`:                   true,
		`export default ({ type }) => type === "follow" && { action: "hold" }`:                  true,
		`const token = { type: 1, source: 2 }; export default () => token.type && { score: 1 }`: false,
	} {
		r := start(t, domain.ScriptProject{Script: script})
		if outcomes := r.judge.Judge(event, r.state).Outcomes; (len(outcomes) == 1) != sees {
			t.Errorf("%s: outcomes %+v", script, outcomes)
		}
	}
}

func TestEffectsNeedTheCapability(t *testing.T) {
	with := start(t, domain.ScriptProject{Script: `import { tellAuthor, labelAuthor } from "ticketing"
		export default item => {
			tellAuthor("Please add a version.")
			labelAuthor(item.text, 7)
			return { labels: ["seen"] }
		}`})

	o := with.run("watch")
	want := &domain.RuleEffects{
		Messages: []domain.AuthorMessage{{Text: "Please add a version."}},
		Labels:   []domain.LabelRequest{{Name: "watch", Days: 7}},
	}
	if !reflect.DeepEqual(o.Effects, want) || !reflect.DeepEqual(o.Labels, []string{"seen"}) {
		t.Errorf("effects %+v, labels %q; %s", o.Effects, o.Labels, with.log())
	}
	if o := with.run("Not a name"); !strings.Contains(o.Failure, "author label") || o.Effects != nil {
		t.Errorf("an invalid name: failure %q, effects %+v", o.Failure, o.Effects)
	}

	without := start(t, domain.ScriptProject{
		Script: `export default () => ({ detail: "Hi", labels: ["notify:author", "author:watch:7d", "author:x"] })`})
	if o := without.run("a"); o.Effects != nil || len(o.Labels) != 3 {
		t.Errorf("without the capability: effects %+v, labels %q, failure %q", o.Effects, o.Labels, o.Failure)
	}
}

func TestCounterPerTopicGetsAWarning(t *testing.T) {
	for options, want := range map[string]int{`{ per: "post" }`: 1, `{ per: 'text' }`: 1, `{ per: "author" }`: 0} {
		module := build(t, domain.ScriptProject{
			Script: `import { increment } from "ticketing"; export default () => void increment("n", 60, ` + options + `)`})
		if got := javascript.Warnings(module); len(got) != want {
			t.Errorf("%s: %q", options, got)
		}
	}
}
