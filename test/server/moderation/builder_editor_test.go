package moderation_test

import (
	"net/http"
	"strings"
	"testing"

	"ticketing/client"
	"ticketing/domain"
)

const (
	list  = "/moderation/rules?space=chess"
	edit  = "/moderation/rules/edit?space=chess"
	draft = "/moderation/rules/draft?space=chess"
)

// create saves a rule that holds content with a word.
func (s *site) create(by *client.Client, name, word string) {
	s.t.Helper()
	s.open(by, edit).submit(edit, "name", name, "c1-text", word, "state", "on").expect(http.StatusOK, name)
}

func TestStoryBuildRuleWithoutJavaScript(t *testing.T) {
	t.Parallel()
	s := newSite(t, 1)
	mona := s.user("mona", "chess", "moderator")
	verdicts := s.store("chess", "Play at https://royal-casino.example/x", "History: https://casino-museum.example", "Hi")
	s.open(mona, list).expect(http.StatusOK, "No rules of your own yet")

	p := s.open(mona, edit).submit(draft, "c1-field", "links.domain", "c1-op", "contains", "c1-text", "casino",
		"do", "add:0")
	p.expect(http.StatusOK, "Would have matched 2 of the last 3")
	p = p.submit(draft, "c2-field", "author.ageHours").submit(edit, "state", "on")
	p.expect(http.StatusBadRequest, "Enter a name for the rule.", "Enter a value for this condition")
	p = p.submit(draft, "name", "Casino links", "c2-number", "2", "mark-"+verdicts[1].Decision.String(), "skip")
	p.expect(http.StatusOK, "1 failing", "Should not match")
	p = p.submit(edit, "state", "on").expect(http.StatusConflict, "fails some of its tests")
	p = p.submit(draft, "c1-except", "casino-museum").expect(http.StatusOK, "matched 1 of", "passes")
	p.submit(edit, "state", "on").expect(http.StatusOK, "If A link's domain contains casino except in casino-museum",
		"and Account age is less than 2 days", "1 test")

	if got := s.store("chess", "Win at https://best-casino.example")[0].Action; got != "hold" {
		t.Errorf("the rule is on, and the action is %s", got)
	}
	if test := s.rules("chess")[0].Tests[0]; test.Item.Text != "" || test.Item.Decision == "" || test.Match {
		t.Errorf("a test must refer to content without copying it: %+v", test)
	}
	p = s.open(mona, edit+"&rule=Casino+links").submit(draft, "do", "untest:"+verdicts[1].Decision.String())
	if p.submit(edit).expect(http.StatusOK); len(s.rules("chess")[0].Tests) != 0 {
		t.Error("the test was not removed")
	}
	s.open(mona, list).submit(list, "do", "off", "name", "Casino links").expect(http.StatusOK, "turned off")
	if got := s.store("chess", "The film was shot in https://old-casino.example")[0].Action; got != "allow" {
		t.Errorf("the rule is off, and the action is %s", got)
	}
	s.open(mona, list).submit(list, "do", "delete", "name", "Casino links").expect(http.StatusOK, "No rules of your own yet")
}

func TestConcurrentEditsLoseNothing(t *testing.T) {
	t.Parallel()
	s := newSite(t, 1)
	mona, max := s.user("mona", "chess", "moderator"), s.user("max", "chess", "moderator")
	decision := s.store("chess", "A horse")[0].Decision.String()
	s.create(mona, "Zebras", "zebra")

	hers := s.open(mona, edit+"&rule=Zebras")
	s.create(max, "Okapis", "okapi")
	s.open(max, list).submit(list, "do", "off", "name", "Zebras").expect(http.StatusOK)
	s.open(max, list).submit(list, "do", "test", "name", "Zebras", "decision", decision).expect(http.StatusOK)
	hers.submit(edit, "c1-text", "zebra, quagga").expect(http.StatusOK, "quagga", "Okapis", "turned off", "1 test")

	hers = s.open(mona, edit+"&rule=Zebras")
	s.open(max, edit+"&rule=Zebras").submit(edit, "c1-text", "his word").expect(http.StatusOK)
	hers = hers.submit(edit, "c1-text", "her word").expect(http.StatusConflict, "Another moderator", "his word")
	if got := s.rules("chess")[0].When.All[0].Strings(); got[0] != "his word" || hers.form.Get("c1-text") != "her word" {
		t.Fatalf("after the conflict, the rule has %q and the form has %v", got, hers.form)
	}
	hers.submit(edit).expect(http.StatusOK, "her word")
}

func TestInvalidDraftsKeepTheirInput(t *testing.T) {
	t.Parallel()
	s := newSite(t, 1)
	s.create(s.Operator, "Taken", "zebra")
	for _, c := range []struct {
		changes []string
		want    string
	}{
		{[]string{"name", "Taken"}, "Another rule already has this name."},
		{[]string{"c1-op", "not:matches", "c1-text", "<b>("}, "invalid regular expression"},
		{[]string{"c1-field", "length", "c1-op", "lt", "c1-number", "many"}, "must be a number"},
		{[]string{"message", "See {{rul}}"}, "{{rule}}"},
		{[]string{"then", "notify"}, "Enter the message that the author should get."},
		{[]string{"then", "notify", "message", strings.Repeat("é", 513)}, "more than 1024 bytes"},
		{[]string{"authorLabel", "Watch list"}, "Use up to 40 lowercase letters"},
		{[]string{"authorLabel", "watch", "labelDays", "91"}, "from 1 to 90"},
		{[]string{"c1-field", "author.labels", "c1-text", "watch", "authorLabel", "watch"}, "renew it forever"},
		{[]string{"c1-field", "attributes.", "c1-param", "a b"}, "no attribute can have the name"},
		{[]string{"priority", "5000"}, "from -1000 to 1000"},
		{[]string{"expires", "soon"}, "Enter a date and a time"},
	} {
		p := s.open(s.Operator, edit).submit(draft, "name", "New", "c1-text", "okapi").submit(edit, c.changes...)
		p.expect(http.StatusBadRequest, c.want)
		if field, value := c.changes[len(c.changes)-2], c.changes[len(c.changes)-1]; p.form.Get(field) != value {
			t.Errorf("%s lost its value %q: %v", field, value, p.form)
		}
	}
	if rules := s.rules("chess"); len(rules) != 1 {
		t.Errorf("an invalid draft was saved: %+v", rules)
	}
}

func TestTemplatesAndExemptions(t *testing.T) {
	t.Parallel()
	s := newSite(t, 1)
	for _, id := range []string{"new-links", "gambling", "reports", "first-post"} {
		s.open(s.Operator, edit+"&template="+id).submit(edit).expect(http.StatusOK)
	}
	s.open(s.Operator, edit).submit(edit, "name", "Blocked words", "c1-text", "zebra").expect(http.StatusOK)
	s.open(s.Operator, edit+"&template=trusted").submit(edit, "exempt", "Blocked words").expect(http.StatusOK)
	s.open(s.Operator, edit+"&rule=Blocked+words").submit(edit, "name", "Zebras").
		expect(http.StatusOK, "Exempts from Zebras")
	s.open(s.Operator, list).submit(list, "do", "delete", "name", "Zebras").expect(http.StatusConflict, "Trusted members")
}

func TestRuleFromTicket(t *testing.T) {
	t.Parallel()
	s := newSite(t, 1)
	mona, gus := s.user("mona", "chess", "moderator"), s.user("gus", "golf", "moderator")
	decision := s.store("chess", "See https://www.Lucky.example/a or"+heldLink)[0].Decision.String()
	ticket := s.ticket("chess").ID.String()
	s.open(mona, "/queue/"+ticket).expect(http.StatusOK, "Create a rule from this")
	p := s.open(mona, edit+"&ticket="+ticket).submit(draft).expect(http.StatusOK, "matched 1 of", "passes")
	if p.form.Get("c1-text") != "lucky.example, bit.ly" || p.form.Get("c2-number") != "1" {
		t.Errorf("the suggestion is %v", p.form)
	}

	// A moderator of another space gets at the content neither through the ticket nor through a test.
	golf := func(path string) string { return strings.Replace(path, "chess", "golf", 1) }
	s.open(gus, golf(edit)+"&ticket="+ticket).expect(http.StatusNotFound)
	p = s.open(gus, golf(edit)).submit(golf(draft), "c1-text", "see", "mark-"+decision, "match")
	if strings.Contains(p.expect(http.StatusOK).text, "Lucky") {
		t.Errorf("the test shows another space's content: %s", p.text)
	}
}

func TestOldConfigAppearsAsRules(t *testing.T) {
	t.Parallel()
	s := newSite(t, 1)
	services := s.Node.Services()
	must(services.RuleEditor.SaveConditions(s.ctx, domain.SaveConditions{IfMatch: domain.AnyMatch,
		By:     domain.Principal{Roles: domain.RoleOperator},
		Config: []byte(`{"match":[{"label":"games","words":["poker"],"action":"reject"}],"any":[{"links":9}]}`)}))
	p := s.open(s.Operator, "/plugins/conditions/conditions")
	p.expect(http.StatusOK, "games Reject If Title or text contains the word poker", "Number of links is at least 9")
	p.submit("/moderation/rules", "do", "off", "name", "Rule 2").expect(http.StatusOK, "turned off")
	if got := s.store("chess", "Who plays poker?")[0].Action; got != "reject" {
		t.Errorf("after the conversion, the action is %s", got)
	}
}

func TestNamedListInEditor(t *testing.T) {
	t.Parallel()
	s := newSite(t, 1)
	animals := client.NamedListChange{Kind: domain.ListWords, Entries: []string{"zebra"}}
	must(s.Operator.SaveNamedList(s.ctx, "animals", "", animals))
	s.store("chess", "A zebra", "A chair")
	p := s.open(s.Operator, edit).submit(draft, "name", "Animals", "c1-op", "inList").expect(http.StatusOK, "animals")
	p = p.submit(draft, "c1-wordList", "animals").expect(http.StatusOK, "matched 1 of the last 2")
	p.submit(edit).expect(http.StatusOK, "contains a word from the list animals")
}
