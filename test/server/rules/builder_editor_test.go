package rules_test

import (
	"net/http"
	"strings"
	"testing"

	"ticketing/client"
	"ticketing/domain"
	"ticketing/test/testutil/assert"
	"ticketing/test/testutil/testserver"
)

func TestStoryBuildRuleWithoutJavaScript(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t, testserver.WithSpaces("chess"), largeCache)
	mona := s.MemberOf("mona", "moderator", "chess")
	verdicts := s.StoreTexts("chess", "Play at https://royal-casino.example/x",
		"History: https://casino-museum.example", "Hi")
	s.OpenForm(mona, chessList, ruleForm).WantText(http.StatusOK, "No rules of your own yet")

	p := s.OpenForm(mona, chessEdit, ruleForm).
		Submit(chessDraft, "c1-field", "links.domain", "c1-op", "contains", "c1-text", "casino", "do", "add:0")
	p.WantText(http.StatusOK, "Would have matched 2 of the last 3")
	p = p.Submit(chessDraft, "c2-field", "author.ageHours").Submit(chessEdit, "state", "on")
	p.WantText(http.StatusBadRequest, "Enter a name for the rule.", "Enter a value for this condition")

	p = p.Submit(chessDraft, "name", "Casino links", "c2-number", "2", "mark-"+verdicts[1].Decision.String(), "skip")
	p.WantText(http.StatusOK, "1 failing", "Should not match")
	p = p.Submit(chessEdit, "state", "on").WantText(http.StatusConflict, "fails some of its tests")
	p = p.Submit(chessDraft, "c1-except", "casino-museum").WantText(http.StatusOK, "matched 1 of", "passes")
	p = p.Submit(chessEdit, "state", "on").WantText(http.StatusConflict, "this would newly hold 1 and release 0")
	p.Answer("apply").
		WantText(http.StatusOK, "If A link's domain contains casino except in casino-museum",
			"and Account age is less than 2 days", "1 test")

	verdict := s.StoreTexts("chess", "Win at https://best-casino.example")[0]
	assert.Equal(t, "the rule is on", verdict.Action, "hold")
	if test := storedRules(s, "chess")[0].Tests[0]; test.Item.Text != "" || test.Item.Decision == "" || test.Match {
		t.Errorf("a test must refer to content without copying it: %+v", test)
	}

	p = s.OpenForm(mona, chessEdit+"&rule=Casino+links", ruleForm).
		Submit(chessDraft, "do", "untest:"+verdicts[1].Decision.String())
	p.Submit(chessEdit).WantText(http.StatusOK)
	assert.Equal(t, "the tests after the removal", storedRules(s, "chess")[0].Tests, nil)

	s.OpenForm(mona, chessList, ruleForm).Submit(chessList, "do", "off", "name", "Casino links").
		WantText(http.StatusOK, "turned off")
	verdict = s.StoreTexts("chess", "The film was shot in https://old-casino.example")[0]
	assert.Equal(t, "the rule is off", verdict.Action, "allow")

	s.OpenForm(mona, chessList, ruleForm).Submit(chessList, "do", "delete", "name", "Casino links").
		WantText(http.StatusOK, "No rules of your own yet")
}

func TestConcurrentEditsLoseNothing(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t, testserver.WithSpaces("chess"), largeCache)
	mona := s.MemberOf("mona", "moderator", "chess")
	max := s.MemberOf("max", "moderator", "chess")
	decision := s.StoreTexts("chess", "A horse")[0].Decision.String()
	createRule(s, mona, "Zebras", "zebra")

	hers := s.OpenForm(mona, chessEdit+"&rule=Zebras", ruleForm)
	createRule(s, max, "Okapis", "okapi")
	s.OpenForm(max, chessList, ruleForm).Submit(chessList, "do", "off", "name", "Zebras").WantText(http.StatusOK)
	s.OpenForm(max, chessList, ruleForm).Submit(chessList, "do", "test", "name", "Zebras", "decision", decision).
		WantText(http.StatusOK)
	hers.Submit(chessEdit, "c1-text", "zebra, quagga").
		WantText(http.StatusOK, "quagga", "Okapis", "turned off", "1 test")

	hers = s.OpenForm(mona, chessEdit+"&rule=Zebras", ruleForm)
	s.OpenForm(max, chessEdit+"&rule=Zebras", ruleForm).Submit(chessEdit, "c1-text", "his word").WantText(http.StatusOK)
	hers = hers.Submit(chessEdit, "c1-text", "her word").WantText(http.StatusConflict, "Another moderator", "his word")
	assert.Equal(t, "the rule after the conflict", storedRules(s, "chess")[0].When.All[0].Strings()[0], "his word")
	assert.Equal(t, "the form after the conflict", hers.Fields.Get("c1-text"), "her word")
	hers.Submit(chessEdit).WantText(http.StatusOK, "her word")
}

func TestInvalidDraftsKeepTheirInput(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t, testserver.WithSpaces("chess"), largeCache)
	createRule(s, s.Operator, "Taken", "zebra")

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
		p := s.OpenForm(s.Operator, chessEdit, ruleForm).Submit(chessDraft, "name", "New", "c1-text", "okapi").
			Submit(chessEdit, c.changes...)
		p.WantText(http.StatusBadRequest, c.want)
		if field, value := c.changes[len(c.changes)-2], c.changes[len(c.changes)-1]; p.Fields.Get(field) != value {
			t.Errorf("%s lost its value %q: %v", field, value, p.Fields)
		}
	}
	if rules := storedRules(s, "chess"); len(rules) != 1 {
		t.Errorf("an invalid draft was saved: %+v", rules)
	}
}

func TestTemplatesAndExemptions(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t, testserver.WithSpaces("chess"), largeCache)
	for _, id := range []string{"new-links", "gambling", "reports", "first-post"} {
		s.OpenForm(s.Operator, chessEdit+"&template="+id, ruleForm).Submit(chessEdit).WantText(http.StatusOK)
	}

	s.OpenForm(s.Operator, chessEdit, ruleForm).Submit(chessEdit, "name", "Blocked words", "c1-text", "zebra").
		WantText(http.StatusOK)
	s.OpenForm(s.Operator, chessEdit+"&template=trusted", ruleForm).Submit(chessEdit, "exempt", "Blocked words").
		WantText(http.StatusOK)
	s.OpenForm(s.Operator, chessEdit+"&rule=Blocked+words", ruleForm).Submit(chessEdit, "name", "Zebras").
		WantText(http.StatusOK, "Exempts from Zebras")
	s.OpenForm(s.Operator, chessList, ruleForm).Submit(chessList, "do", "delete", "name", "Zebras").
		WantText(http.StatusConflict, "Trusted members")
}

func TestRuleFromTicket(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t, testserver.WithSpaces("chess", "golf"), largeCache)
	mona := s.MemberOf("mona", "moderator", "chess")
	gus := s.MemberOf("gus", "moderator", "golf")
	decision := s.StoreTexts("chess", "See https://www.Lucky.example/a or"+heldLink)[0].Decision.String()
	ticket := s.WantOpenTickets(s.In("chess", s.Operator), 1)[0].ID.String()

	s.Get(mona.Token(), "/queue/"+ticket).WantText(http.StatusOK, "Create a rule from this")
	p := s.OpenForm(mona, chessEdit+"&ticket="+ticket, ruleForm).Submit(chessDraft).
		WantText(http.StatusOK, "matched 1 of", "passes")
	assert.Equal(t, "the suggested domains", p.Fields.Get("c1-text"), "lucky.example, bit.ly")
	assert.Equal(t, "the suggested number", p.Fields.Get("c2-number"), "1")

	// A moderator of another space can read the content neither through the ticket nor through a test.
	golf := func(path string) string { return strings.Replace(path, "chess", "golf", 1) }
	s.OpenForm(gus, golf(chessEdit)+"&ticket="+ticket, ruleForm).WantText(http.StatusNotFound)
	p = s.OpenForm(gus, golf(chessEdit), ruleForm).Submit(golf(chessDraft), "c1-text", "see", "mark-"+decision, "match")
	p.WantText(http.StatusOK).LacksText("Lucky")
}

func TestOldConfigAppearsAsRules(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t, testserver.WithSpaces("chess"), largeCache)
	services := s.Node.Services()
	must(services.RuleEditor.SaveConditions(s.Ctx, domain.SaveConditions{
		IfMatch: domain.AnyMatch,
		By:      domain.Principal{Roles: domain.RoleOperator},
		Config:  []byte(`{"match":[{"label":"games","words":["poker"],"action":"reject"}],"any":[{"links":9}]}`),
	}))

	p := s.OpenForm(s.Operator, "/plugins/conditions/conditions", ruleForm)
	p.WantText(http.StatusOK, "games Reject If Title or text contains the word poker", "Number of links is at least 9")
	p.Submit("/moderation/rules", "do", "off", "name", "Rule 2").WantText(http.StatusOK, "turned off")
	verdict := s.StoreTexts("chess", "Who plays poker?")[0]
	assert.Equal(t, "after the conversion", verdict.Action, "reject")
}

func TestNamedListInEditor(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t, testserver.WithSpaces("chess"), largeCache)
	animals := client.NamedListChange{Kind: domain.ListWords, Entries: []string{"zebra"}}
	must(s.Operator.SaveNamedList(s.Ctx, "animals", "", animals))
	s.StoreTexts("chess", "A zebra", "A chair")

	p := s.OpenForm(s.Operator, chessEdit, ruleForm).Submit(chessDraft, "name", "Animals", "c1-op", "inList").
		WantText(http.StatusOK, "animals")
	p = p.Submit(chessDraft, "c1-wordList", "animals").WantText(http.StatusOK, "matched 1 of the last 2")
	p.Save(chessEdit).WantText(http.StatusOK, "contains a word from the list animals")
}
