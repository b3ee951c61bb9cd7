package rules_test

import (
	"fmt"
	"strings"
	"testing"

	"ticketing/client"
	"ticketing/domain"
	"ticketing/plugins/authoring"
	"ticketing/test/testutil/assert"
	"ticketing/test/testutil/testserver"
)

func TestLongListOfRulesHasASearch(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t, testserver.WithSpaces("app"))
	operator := s.Operator.Token()
	moderator := s.Moderator("Mo").Token()
	s.Get(operator, "/plugins").WantText(200, "New script", "Upload a plugin").
		Lacks(`id="rule-search"`, `<details class="advanced"`)

	var rules []string
	for i := range 13 {
		rules = append(rules, fmt.Sprintf(`{"name": "Vegetable %c", "action": "hold",
			"when": {"field": "content", "op": "contains", "value": ["turnip%d", "Größe"]}}`, 'A'+i, i))
	}
	s.SetRules("", rules...)
	activateScript(s, "leeks", "export default () => {}", "{}")

	all := s.Get(operator, "/plugins").Want(200, `id="rule-search"`, "/plugins/scripts/edit?plugin=leeks").Body
	if strings.Index(all, `id="rule-leeks"`) > strings.Index(all, `id="rule-blocklist"`) {
		t.Error("the script is listed after the built-in rules")
	}

	for _, page := range []struct{ token, path, entry string }{
		{operator, "/plugins?", ">%s</a></h3>"},
		{operator, "/spaces/app/rules?space=app&", ">%s</a></h3>"},
		{moderator, "/moderation/rules?", `aria-label="%s"`},
	} {
		s.Get(page.token, page.path+"q=GR%C3%96%C3%9FE+turnip12").WantText(200, "Showing 1 of").
			Want(200, fmt.Sprintf(page.entry, "Vegetable M")).
			Lacks(fmt.Sprintf(page.entry, "Vegetable A"), `id="rule-spam"`)
		s.Get(page.token, page.path+"q=%3Cb%3E").WantText(200, "No rule matches").Lacks(`value="<b>"`, "No rules yet")
	}
	s.Get(operator, "/plugins?q=leek").Want(200, `id="rule-leeks"`).Lacks(`value="Vegetable A"`)
}

func TestFailedUploadIsExplainedOnce(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t)
	operator := s.Operator.Token()
	module := must(authoring.BuildScript(domain.ScriptProject{
		Script:   "export default () => {}",
		Manifest: `{"name": "idle", "abi": "ticketing/1"}`,
		Tests:    `[{"name": "labels a scam", "item": {"text": "a scam"}, "want": {"labels": ["scam"]}}]`,
	}))

	for range 2 {
		page := followFlash(s, operator, s.Upload(operator, "/plugins", "idle.wasm", module, "name", "idle"))
		page.WantText(200, "v1 was rejected", "got labels []").Lacks(`class="notice"`)
		assert.Equal(t, "the mentions of the test", strings.Count(page.Text(), "labels a scam"), 1)
	}
	assert.Equal(t, "on a later visit", strings.Count(s.Get(operator, "/plugins/idle").Text(), "labels a scam"), 1)
}

func TestUndescribedMatchSetsLinkToTheirLists(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t)
	starter := must(s.Node.Services().Scripts.Templates())[0].Project
	digest := uploadPlugin(s, "my-rule", must(authoring.BuildScript(starter)))
	must(s.Operator.SetRule(s.Ctx, "my-rule", "", client.RuleChange{Active: digest, Config: []byte(starter.Config)}))

	page := s.Get(s.Operator.Token(), "/plugins/my-rule").WantText(200, "Edit list (needs-review: ").Lacks("Edit as JSON")
	s.Get(s.Operator.Token(), page.Link("/my-rule/lists")).WantText(200, "miracle cure")
}

func TestBacktestCountsNoImportAsAModeratorsApproval(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t)
	must(s.Operator.Import(s.Ctx, []client.Row{
		{Type: "user", Key: "ann", Name: "Ann"},
		{Type: "post", Key: "garden", Author: "ann", Title: "My garden", Body: "A radish grows.", Status: "approved"},
	}))
	backtest := func() *testserver.FormPage {
		return s.OpenForm(s.Operator, "/plugins", "choices").Submit(basicsPath, "words", "radish", "backtest", "only")
	}
	backtest().WantText(200, "reject 1 and").LacksText("Moderators approved")

	s.SetRules("", testserver.WordRule("turnip", "hold"))
	s.Decide(s.Post(s.Member("Bob"), "", "A radish and a turnip").ID, "approve", "")
	backtest().WantText(200, "reject 2 and", "Moderators approved 1 of these.")
}
