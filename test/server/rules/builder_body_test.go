package rules_test

import (
	"encoding/json"
	"fmt"
	"net/http"
	"testing"

	"ticketing/client"
	"ticketing/domain"
	"ticketing/internal/rules/conditions"
	"ticketing/test/testutil/assert"
	"ticketing/test/testutil/testserver"
)

// A bodyCase is a rule that rejects, and content that it misjudges if it counts the appended text.
type bodyCase struct {
	name   string
	when   string
	form   []string // the same condition in the editor
	tags   []string
	body   string
	author string // the website of an external author; without one, the content is a post
	want   domain.Status
}

var bodyCases = []bodyCase{
	{
		name: "question with a tag",
		when: `{"not":{"field":"text","op":"endsWith","value":"?"}}`,
		form: []string{"c1-field", "text", "c1-op", "not:endsWith", "c1-text", "?"},
		body: "How do I do that?",
		tags: []string{"help"},
		want: domain.Approved,
	},
	{
		name: "question with a link",
		when: `{"not":{"field":"text","op":"endsWith","value":"?"}}`,
		form: []string{"c1-field", "text", "c1-op", "not:endsWith", "c1-text", "?"},
		body: "Is [this guide](https://example.org/guide) current?",
		want: domain.Approved,
	},
	{
		name: "short post with a tag",
		when: `{"field":"length","op":"lt","value":20}`,
		form: []string{"c1-field", "length", "c1-op", "lt", "c1-number", "20"},
		body: "help",
		tags: []string{"bug-report"},
		want: domain.Rejected,
	},
	{
		name:   "+1 with a website",
		when:   `{"field":"text","op":"equals","value":"+1"}`,
		form:   []string{"c1-field", "text", "c1-op", "equals", "c1-text", "+1"},
		body:   "+1",
		author: "https://kim.example/",
		want:   domain.Rejected,
	},
}

// submit sends the case's content, and returns the decision's ID and status. Only external content has an itemID.
func (c *bodyCase) submit(s *testserver.Site, author *client.Client, itemID string) (domain.ID, domain.Status) {
	if c.author == "" {
		d := s.LastDecision(must(author.CreatePost(s.Ctx, "", "A title", c.body, client.WithTags(c.tags...))).ID)
		return d.ID, d.Status
	}

	item := client.JudgedText{ID: itemID, Text: c.body, Keep: true}
	item.Author.ID = "kim"
	item.Author.URL = c.author
	v := must(s.Operator.Judge(s.Ctx, "app", item))
	return v.Decision, map[string]domain.Status{"allow": domain.Approved, "reject": domain.Rejected}[v.Action]
}

func (c *bodyCase) rule() string {
	return `{"name":"Rule","action":"reject","when":` + c.when + `}`
}

func TestNewRulesReadTheBody(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t, testserver.WithSpaces("app"))
	retireBuiltinRules(s)
	ann := inMarkdown(s, s.Member("ann"))
	for i, c := range bodyCases {
		s.SetRules("", c.rule())
		_, status := c.submit(s, ann, fmt.Sprint("api-", i))
		assert.Equal(t, c.name+", through the API", status, c.want)

		s.SetRules("")
		s.OpenForm(s.Operator, forumEdit, ruleForm).
			Save(forumEdit, append(c.form, "name", "Rule", "then", "reject")...).
			WantText(http.StatusOK)
		_, status = c.submit(s, ann, fmt.Sprint("form-", i))
		assert.Equal(t, c.name+", through the form", status, c.want)
		s.SetRules("")
	}
}

// saveAsEarlierRelease stores a builder rule without bodyOnly. The route for plugins stores a configuration as it is.
func saveAsEarlierRelease(s *testserver.Site, rule string) {
	s.T.Helper()
	version := must(s.Operator.Versions(s.Ctx, conditions.Plugin))[0]
	must(s.Operator.SetRule(s.Ctx, conditions.Plugin, "*",
		client.RuleChange{Active: version.Digest.String(), Config: json.RawMessage(`{"rules":[` + rule + `]}`)}))
	if got := storedRules(s, "")[0].BodyOnly; got != nil {
		s.T.Fatalf("bodyOnly was set to %v", *got)
	}
}

func TestSavedRulesKeepTheirMeaningUntilCorrected(t *testing.T) {
	t.Parallel()
	const offer = "This rule counts tags and link addresses as part of the text"
	s := testserver.Start(t, testserver.WithSpaces("app"))
	retireBuiltinRules(s)
	ann := inMarkdown(s, s.Member("ann"))

	var decisions []domain.ID
	for i, c := range bodyCases {
		check := func(when string, correct bool) {
			t.Helper()
			id, status := c.submit(s, ann, fmt.Sprint(len(decisions)))
			decisions = append(decisions, id)
			assert.Equal(t, c.name+" is judged correctly "+when, status == c.want, correct)
		}

		saveAsEarlierRelease(s, c.rule())
		check("at first", false)
		s.SetRules("", c.rule())
		check("after the same rule was sent again", false)

		p := s.OpenForm(s.Operator, forumEdit+"?rule=Rule", ruleForm).WantText(http.StatusOK, offer)
		p = p.Submit(forumDraft, "name", "Renamed", "do", "add:0").
			Submit(forumEdit, "c2-field", "reports", "c2-op", "lt", "c2-number", "9")
		p.WantText(http.StatusOK, "Renamed", offer)
		check("after an edit", false)

		if i%2 == 0 {
			p.Save(forumList, "do", "body", "name", "Renamed").WantText(http.StatusOK)
		} else {
			s.OpenForm(s.Operator, forumEdit+"?rule=Renamed", ruleForm).Submit(forumDraft, "do", "body").
				WantText(http.StatusOK, "After you save").Save(forumEdit).WantText(http.StatusOK)
		}
		s.OpenForm(s.Operator, forumList, ruleForm).LacksText(offer)
		check("after the correction", true)
	}

	for _, id := range decisions {
		if r := must(s.Operator.Replay(s.Ctx, id)); !r.Same || !r.SameFuel {
			t.Errorf("the decision %s does not replay: %+v", id, r)
		}
	}
}

func TestPreviewAgreesWithSaving(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t)
	retireBuiltinRules(s)
	c := bodyCases[2]
	decision, _ := c.submit(s, inMarkdown(s, s.Member("ann")), "")
	saveAsEarlierRelease(s, c.rule())

	old := s.OpenForm(s.Operator, forumEdit+"?rule=Rule", ruleForm).Submit(forumDraft, "c1-number", "19",
		"mark-"+decision.String(), "match")
	old.WantText(http.StatusOK, "matched 0 of the last 1", "1 failing")
	old.Submit(forumDraft, "do", "body").WantText(http.StatusOK, "matched 1 of the last 1", "passes")

	// A new rule reads the body, even if a saved rule has the same condition.
	p := s.OpenForm(s.Operator, forumEdit, ruleForm).Submit(forumDraft, c.form...).
		WantText(http.StatusOK, "matched 1 of the last 1")
	p.Submit(forumEdit, "name", "New").WantText(http.StatusOK)
	assert.Equal(t, "the new rule reads the body", storedRules(s, "")[1].ReadsBody(), true)
}
