package moderation_test

import (
	"encoding/json"
	"fmt"
	"net/http"
	"testing"

	"ticketing/client"
	"ticketing/domain"
	"ticketing/internal/rules/conditions"
)

// The rule builder of the main forum.
const (
	forumList  = "/moderation/rules"
	forumEdit  = "/moderation/rules/edit"
	forumDraft = "/moderation/rules/draft"
)

// startBareSite starts a server without the built-in rules, so that only a test's own rules decide.
func startBareSite(t *testing.T) *site {
	s := startSite(t)
	for _, r := range must(s.Operator.Rules(s.ctx)) {
		if r.Name != conditions.Plugin {
			must(s.Operator.Retire(s.ctx, r.Name, "*", ""))
		}
	}
	return s
}

// putRules replaces the server's builder rules through PUT /api/conditions.
func (s *site) putRules(config string) {
	s.t.Helper()
	if _, err := s.Operator.SaveConditions(s.ctx, "*", client.ConditionsChange{Config: []byte(config)}); err != nil {
		s.t.Fatal(err)
	}
}

// markdownAuthor signs up a member who writes Markdown.
func (s *site) markdownAuthor(name string) *client.Client {
	token := s.Member(s.t, name, "").Token()
	return must(client.New(s.URL, client.Options{Token: token, Format: domain.Markdown}))
}

// lastDecision returns the decision that counts for a post or comment.
func (s *site) lastDecision(subject domain.ID) domain.Decision {
	all := must(s.Operator.Decisions(s.ctx, subject))
	return all[len(all)-1]
}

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
	{name: "question with a tag", when: `{"not":{"field":"text","op":"endsWith","value":"?"}}`,
		form: []string{"c1-field", "text", "c1-op", "not:endsWith", "c1-text", "?"},
		body: "How do I do that?", tags: []string{"help"}, want: domain.Approved},
	{name: "question with a link", when: `{"not":{"field":"text","op":"endsWith","value":"?"}}`,
		form: []string{"c1-field", "text", "c1-op", "not:endsWith", "c1-text", "?"},
		body: "Is [this guide](https://example.org/guide) current?", want: domain.Approved},
	{name: "short post with a tag", when: `{"field":"length","op":"lt","value":20}`,
		form: []string{"c1-field", "length", "c1-op", "lt", "c1-number", "20"},
		body: "help", tags: []string{"bug-report"}, want: domain.Rejected},
	{name: "+1 with a website", when: `{"field":"text","op":"equals","value":"+1"}`,
		form: []string{"c1-field", "text", "c1-op", "equals", "c1-text", "+1"},
		body: "+1", author: "https://kim.example/", want: domain.Rejected},
}

// submit sends the case's content, and returns the decision's ID and status.
func (c *bodyCase) submit(s *site, author *client.Client) (domain.ID, domain.Status) {
	if c.author == "" {
		d := s.lastDecision(must(author.CreateTaggedPost(s.ctx, "", "A title", c.body, c.tags...)).ID)
		return d.ID, d.Status
	}

	s.stored++
	item := client.JudgedText{ID: fmt.Sprint(s.stored), Text: c.body, Keep: true}
	item.Author.ID = "kim"
	item.Author.URL = c.author
	v := must(s.Operator.Judge(s.ctx, "app", item))
	return v.Decision, map[string]domain.Status{"allow": domain.Approved, "reject": domain.Rejected}[v.Action]
}

func (c *bodyCase) config() string {
	return `{"rules":[{"name":"Rule","action":"reject","when":` + c.when + `}]}`
}

func TestNewRulesReadTheBody(t *testing.T) {
	t.Parallel()
	s := startBareSite(t)
	must(s.Operator.CreateSpace(s.ctx, "app", "App"))
	ann := s.markdownAuthor("ann")
	for _, c := range bodyCases {
		s.putRules(c.config())
		_, status := c.submit(s, ann)
		s.equal(c.name+", through the API", status, c.want)

		s.putRules(`{"rules":[]}`)
		s.open(s.Operator, forumEdit).submit(forumEdit, append(c.form, "name", "Rule", "then", "reject")...).
			expect(http.StatusOK)
		_, status = c.submit(s, ann)
		s.equal(c.name+", through the form", status, c.want)
		s.putRules(`{"rules":[]}`)
	}
}

// saveAsEarlierRelease stores builder rules without bodyOnly. The route for plugins stores a configuration as it is.
func (s *site) saveAsEarlierRelease(config string) {
	s.t.Helper()
	version := must(s.Operator.Versions(s.ctx, conditions.Plugin))[0]
	must(s.Operator.SetRule(s.ctx, conditions.Plugin, "*",
		client.RuleChange{Active: version.Digest.String(), Config: json.RawMessage(config)}))
	if got := s.rules("")[0].BodyOnly; got != nil {
		s.t.Fatalf("bodyOnly was set to %v", *got)
	}
}

func TestSavedRulesKeepTheirMeaningUntilCorrected(t *testing.T) {
	t.Parallel()
	const offer = "This rule counts tags and link addresses as part of the text"
	s := startBareSite(t)
	must(s.Operator.CreateSpace(s.ctx, "app", "App"))
	ann := s.markdownAuthor("ann")

	var decisions []domain.ID
	for i, c := range bodyCases {
		check := func(when string, correct bool) {
			t.Helper()
			id, status := c.submit(s, ann)
			decisions = append(decisions, id)
			s.equal(c.name+" is judged correctly "+when, status == c.want, correct)
		}

		s.saveAsEarlierRelease(c.config())
		check("at first", false)
		s.putRules(c.config())
		check("after the same rule was sent again", false)

		p := s.open(s.Operator, forumEdit+"?rule=Rule").expect(http.StatusOK, offer)
		p = p.submit(forumDraft, "name", "Renamed", "do", "add:0").submit(forumEdit, "c2-field", "reports", "c2-op", "lt",
			"c2-number", "9")
		p.expect(http.StatusOK, "Renamed", offer)
		check("after an edit", false)

		if i%2 == 0 {
			p.submit(forumList, "do", "body", "name", "Renamed").expect(http.StatusOK)
		} else {
			s.open(s.Operator, forumEdit+"?rule=Renamed").submit(forumDraft, "do", "body").
				expect(http.StatusOK, "After you save").submit(forumEdit).expect(http.StatusOK)
		}
		s.open(s.Operator, forumList).lacks(offer)
		check("after the correction", true)
	}

	for _, id := range decisions {
		if r := must(s.Operator.Replay(s.ctx, id)); !r.Same || !r.SameFuel {
			t.Errorf("the decision %s does not replay: %+v", id, r)
		}
	}
}

func TestPreviewAgreesWithSaving(t *testing.T) {
	t.Parallel()
	s := startBareSite(t)
	c := bodyCases[2]
	decision, _ := c.submit(s, s.markdownAuthor("ann"))
	s.saveAsEarlierRelease(c.config())

	old := s.open(s.Operator, forumEdit+"?rule=Rule").submit(forumDraft, "c1-number", "19",
		"mark-"+decision.String(), "match")
	old.expect(http.StatusOK, "matched 0 of the last 1", "1 failing")
	old.submit(forumDraft, "do", "body").expect(http.StatusOK, "matched 1 of the last 1", "passes")

	// A new rule reads the body, even if a saved rule has the same condition.
	p := s.open(s.Operator, forumEdit).submit(forumDraft, c.form...).expect(http.StatusOK, "matched 1 of the last 1")
	p.submit(forumEdit, "name", "New").expect(http.StatusOK)
	s.equal("the new rule reads the body", s.rules("")[1].ReadsBody(), true)
}
