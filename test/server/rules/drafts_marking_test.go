package rules_test

import (
	"fmt"
	"net/http"
	"testing"

	"ticketing/client"
	"ticketing/test/testutil/assert"
	"ticketing/test/testutil/testserver"
)

func TestBuilderMarksRule(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t)
	ada := s.Member("Ada").Client
	notes := func() []string { return draftNotes(s, ada, client.Draft{Title: new("Bike"), Text: "Selling it."}) }
	edit := func() *testserver.FormPage { return s.OpenForm(s.Operator, forumEdit+"?rule=Sales", ruleForm) }

	p := s.OpenForm(s.Operator, forumEdit, ruleForm).WantText(http.StatusOK, "try out wordings").
		Submit(forumEdit, "name", "Sales", "c1-text", "selling", "then", "review", "beforeSending", "1", "state", "on").
		WantText(http.StatusBadRequest, "Enter the message")
	p.Submit(forumEdit, "message", "Use the market.", "state", "on").WantText(http.StatusOK, "Shown before sending")
	assert.Equal(t, "the notes", notes(), []string{"review: Use the market."})

	edit().Submit(forumEdit, "c1-field", "reports", "c1-op", "gte", "c1-number", "1").
		WantText(http.StatusBadRequest, "Clear this checkbox", "only staff may know")
	for _, do := range []string{"off", "on"} {
		s.OpenForm(s.Operator, forumList, ruleForm).Submit(forumList, "do", do, "name", "Sales").WantText(http.StatusOK)
	}
	edit().Submit(forumEdit, "then", "hold").WantText(http.StatusOK)
	assert.Equal(t, "the notes after other changes", notes(), []string{"hold: Use the market."})

	edit().Submit(forumEdit, "then", "allow").WantText(http.StatusOK).LacksText("Shown before sending")
	s.OpenForm(s.Operator, forumEdit+"?template=price", ruleForm).WantText(http.StatusOK, "no categories yet")
}

func TestPluginPageMarksRule(t *testing.T) {
	t.Parallel()
	for _, space := range []string{"", "chess"} {
		t.Run("in "+space, func(t *testing.T) {
			t.Parallel()
			s := testserver.Start(t, testserver.WithSpaces("chess"))
			ada := s.MemberOf("Ada", "member", "chess").Client
			url := func(page string) string { return "/plugins/personal-info" + page + "?space=" + space }
			open := func() *testserver.FormPage { return s.OpenForm(s.Operator, url(""), "before-sending") }
			notes := func() string {
				return fmt.Sprint(draftNotes(s, ada, client.Draft{Title: new("Hi"), Text: "Ask ada@example.org", Space: space}))
			}

			stale := open()
			open().WantText(http.StatusOK, "try out wordings", "Turn on and show this before sending").
				Submit(url("/switch"), "beforeSending", "on").WantText(http.StatusOK, "Stop showing")
			assert.Contains(t, "the notes", notes(), "email address")
			stale.Submit(url("/switch"), "beforeSending", "off").WantText(http.StatusPreconditionFailed)

			open().Submit(url("/switch"), "beforeSending", "off").WantText(http.StatusOK, "Show this before sending")
			assert.Equal(t, "the notes without the mark", notes(), "[]")

			history := must(s.Node.Services().RuleEditor.Revisions(s.Ctx, space, "personal-info"))
			s.OpenForm(s.Operator, url("/history"), "").WantText(http.StatusOK, "Show this before sending").
				Submit(url("/history"), "version", fmt.Sprint(history[0].Generation),
					"generation", fmt.Sprint(history[1].Generation)).WantText(http.StatusOK)
			assert.Contains(t, "the notes after restoring", notes(), "email address")
		})
	}
}

func TestPluginPageSaysWhyRuleCannotBeMarked(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t)
	s.OpenForm(s.Operator, "/plugins/spam", "").WantText(http.StatusOK, "spammers could test").
		LacksText("Show this before sending")

	activateScript(s, "patience", `export default item => ({ action: "hold", detail: "Wait." })`, "{}")
	s.OpenForm(s.Operator, "/plugins/patience", "before-sending").
		Submit("/plugins/patience/switch", "beforeSending", "on").WantText(http.StatusOK, "Stop showing")
	s.OpenForm(s.Operator, "/plugins", "").WantText(http.StatusOK, "Shown before sending")
}
