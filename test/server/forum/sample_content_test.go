package forum_test

import (
	"fmt"
	"strings"
	"testing"

	"ticketing/client"
	"ticketing/domain"
	"ticketing/test/testutil/assert"
	"ticketing/test/testutil/testserver"
)

const (
	sampleScript     = "risky-payments"
	sampleScriptPage = "/plugins/" + sampleScript
	sampleEditor     = "/plugins/scripts/edit?plugin=" + sampleScript
)

// awaitTotals waits until the server has this many public posts, open tickets and accounts.
func awaitTotals(s *testserver.Site, posts, tickets, accounts int) {
	s.T.Helper()
	s.Until(fmt.Sprintf("there are %d posts, %d tickets and %d accounts", posts, tickets, accounts), func() bool {
		feed, feedErr := s.Operator.Feed(s.Ctx, client.Page{Limit: 100})
		people, peopleErr := s.Operator.People(s.Ctx, client.PeopleFilter{}, client.Page{Limit: 100})
		return feedErr == nil && peopleErr == nil &&
			len(feed.Items) == posts && len(s.OpenTickets()) == tickets && len(people.Items) == accounts
	})
}

func loadSample(s *testserver.Site) {
	s.T.Helper()
	s.Follow(s.Operator.Token(), "POST", "/sample", "").Want(200, "This community is fictional.", "Change the script")
}

func removeSample(s *testserver.Site) {
	s.T.Helper()
	s.Follow(s.Operator.Token(), "POST", "/sample/remove", "").Want(200).Lacks("Remove sample content")
}

func categoryNames(s *testserver.Site) string {
	var names []string
	for _, c := range must(s.Operator.Categories(s.Ctx)) {
		names = append(names, c.Name)
	}
	return strings.Join(names, ", ")
}

// activateVouchers makes the change that the sample's script asks for.
func activateVouchers(s *testserver.Site) {
	s.T.Helper()
	editor := s.OpenForm(s.Operator, sampleEditor, "script-form")
	script := strings.Replace(editor.Fields.Get("script"), `["deposit"`, `["voucher"`, 1)
	editor.Submit(sampleEditor, "script", script, "do", "backtest").
		WantText(200, "this would newly hold 4 and release 3.").
		LacksText("Moderators approved")
	editor.Save("/plugins/scripts/save", "script", script, "do", "save")

	for _, v := range must(s.Operator.Plugins(s.Ctx)) {
		if v.Name == sampleScript && v.Version == "v2" {
			etag := must(s.Operator.Rule(s.Ctx, sampleScript)).ETag
			must(s.Operator.SetRule(s.Ctx, sampleScript, etag, client.RuleChange{Active: v.Digest.String()}))
		}
	}
}

func TestSampleContentIsLoadedAndRemoved(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t)
	operator := s.Operator.Token()
	ann := s.Member("Ann")
	listing := client.Draft{Title: new("Blue city bike"), Text: "It has three gears.", Category: new("market")}

	s.Follow("", "GET", "/", "").Want(200, "Sign in to load sample content")
	for range 2 { // it can be loaded again after it was removed
		s.Follow(operator, "GET", "/", "").Want(200, "Load sample content")
		loadSample(s)
		loadSample(s) // a second click adds nothing
		awaitTotals(s, 28, 7, 32)
		s.Get("", "/").WantText(200, "Welcome to Larkford Cyclists", "are fictional", "Buy and sell").
			Lacks(`id="sample"`)
		assert.Equal(t, "the notes about a listing", len(must(ann.CheckDraft(s.Ctx, listing))), 1)
		if err := s.Client("", "").SignIn(s.Ctx, "maya.okafor@sample.invalid", "!sample"); err == nil {
			t.Fatal("somebody signed in to a sample account")
		}

		removeSample(s)
		awaitTotals(s, 0, 0, 2)
		s.Get("", "/").Want(200).Lacks("Larkford", "<img")
		s.Get(operator, "/moderation/rules").WantText(200, "No rules yet")
		assert.Equal(t, "the categories", categoryNames(s), "")
		assert.Equal(t, "the script's version", must(s.Operator.Rule(s.Ctx, sampleScript)).Active, "")
	}
}

func TestSampleScriptIsChangedAndRolledBack(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t)
	operator := s.Operator.Token()
	loadSample(s)

	s.OpenForm(s.Operator, sampleEditor, "script-form").
		Submit(sampleEditor, "script", `export default () => ({ action: "hold" })`, "do", "backtest").
		WantText(200, "1 of 1 failed", "Accept this result")

	activateVouchers(s)
	step := s.Get(operator, sampleScriptPage).WantText(200, "Write a comment", "Pay me with a voucher", "Roll back")
	topic := must(domain.ParseID(strings.TrimPrefix(step.Link("/posts/"), "/posts/")))
	assert.Equal(t, "the new version", s.Comment(s.Operator, topic, "Pay me with a voucher").Status, domain.Held)

	must(s.Operator.Rollback(s.Ctx, sampleScript, ""))
	s.Get(operator, sampleScriptPage).WantText(200, "The original script is active again.")
	s.Get(operator, sampleEditor).WantText(200, "Based on v2. The active version is v1.")
	assert.Equal(t, "the original", s.Comment(s.Operator, topic, "I got a voucher").Status, domain.Approved)

	rule := must(s.Operator.Rule(s.Ctx, sampleScript))
	must(s.Operator.SetRule(s.Ctx, sampleScript, rule.ETag, client.RuleChange{Active: rule.Active, OnFailure: "allow"}))
	removeSample(s)
	rule = must(s.Operator.Rule(s.Ctx, sampleScript))
	assert.Equal(t, "the script's version", rule.Active, "")
	assert.Equal(t, "the owner's failure policy", fmt.Sprint(rule.OnFailure), "allow")
	s.Get(operator, sampleScriptPage).Want(200).Lacks("sample-step")
	awaitTotals(s, 1, 1, 1)
	s.Get("", "/posts/"+topic.String()).WantText(200, "[deleted]", "I got a voucher", "1 comment")
	loadSample(s)
}

func TestRemovingTheSampleKeepsTheOwnersSettings(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t)
	changeSite := func(change client.SiteChange) {
		must(s.Operator.ChangeSite(s.Ctx, must(s.Operator.Site(s.Ctx)).Version, change))
	}

	changeSite(client.SiteChange{Name: new("Elbe Cyclists")})
	must(s.Operator.CreateCategory(s.Ctx, client.CategoryChange{Name: new("Announcements")}))
	s.SetRules("", testserver.WordRule("turnip", "hold"))
	loadSample(s)
	assert.Equal(t, "the name beside the sample", must(s.Operator.Site(s.Ctx)).Name, "Elbe Cyclists")

	changeSite(client.SiteChange{Description: new("Our own words.")})
	must(s.Operator.ChangeCategory(s.Ctx, "workshop", client.CategoryChange{Color: new("#123456")}))
	must(s.Operator.CreatePost(s.Ctx, "", "Along the dike", "It is flat all the way.", client.WithCategory("routes")))
	activateVouchers(s)
	removeSample(s)

	site := must(s.Operator.Site(s.Ctx))
	assert.Equal(t, "the name", site.Name, "Elbe Cyclists")
	assert.Equal(t, "the description", site.Description, "Our own words.")
	assert.Equal(t, "the categories", categoryNames(s), "Announcements, Workshop, Routes and commuting")
	assert.Equal(t, "the script's version", must(s.Operator.Rule(s.Ctx, sampleScript)).Version, "v2")
	s.Get(s.Operator.Token(), "/moderation/rules").WantText(200, "turnip").Lacks("Listings need a price")
	awaitTotals(s, 1, 0, 1)

	s.Get(s.Operator.Token(), "/admin/imports").Want(200, `action="/sample"`)
	loadSample(s)
	assert.Equal(t, "the version in the next copy", must(s.Operator.Rule(s.Ctx, sampleScript)).Version, "v2")
}

func TestRemovingTheSampleKeepsAnEditedRuleAndItsCategory(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t)
	loadSample(s)

	s.OpenForm(s.Operator, "/moderation/rules/edit?rule=Listings+need+a+price", "rule-form").
		Save("/moderation/rules/edit", "message", "What does it cost?")
	removeSample(s)

	s.Get(s.Operator.Token(), "/moderation/rules").WantText(200, "What does it cost?").Lacks("Check this rule")
	assert.Equal(t, "the categories", categoryNames(s), "Buy and sell")
}
