package rules_test

import (
	"fmt"
	"net/http"

	"ticketing/client"
	"ticketing/domain"
	"ticketing/internal/rules/conditions"
	"ticketing/test/testutil/testserver"
)

// The rule builder's pages for the main forum and for the space chess, and the ID of its editor's form.
const (
	forumList  = "/moderation/rules"
	forumEdit  = "/moderation/rules/edit"
	forumDraft = "/moderation/rules/draft"

	chessList  = forumList + "?space=chess"
	chessEdit  = forumEdit + "?space=chess"
	chessDraft = forumDraft + "?space=chess"

	ruleForm = "rule-form"
)

// heldLink makes the built-in rules hold a text.
const heldLink = " at bit.ly/abc"

// retireBuiltinRules leaves only the builder's rules active.
func retireBuiltinRules(s *testserver.Site) {
	for _, r := range must(s.Operator.Rules(s.Ctx)) {
		if r.Name != conditions.Plugin {
			must(s.Operator.Retire(s.Ctx, r.Name, "*", ""))
		}
	}
}

// storedRules returns the builder rules of a space, or of the server if the space is empty.
func storedRules(s *testserver.Site, space string) []conditions.Rule {
	stored := must(s.Node.Services().RuleEditor.Conditions(s.Ctx, space))
	return must(conditions.Parse(stored.Config)).Rules
}

// inMarkdown returns a client that sends a member's content as Markdown.
func inMarkdown(s *testserver.Site, m testserver.Member) *client.Client {
	return must(client.New(s.URL, client.Options{Token: m.Token(), Format: domain.Markdown}))
}

// holding is a conditions configuration that holds content for which one condition on the text is true.
func holding(op, value string) client.ConditionsChange {
	const config = `{"rules":[{"name":"Bets","when":{"all":[{"field":"text","op":%q,"value":%q}]}}]}`
	return client.ConditionsChange{Config: fmt.Appendf(nil, config, op, value)}
}

// createRule saves a rule that holds content with a word.
func createRule(s *testserver.Site, by testserver.Caller, name, word string) {
	s.T.Helper()
	s.OpenForm(by, chessEdit, ruleForm).Submit(chessEdit, "name", name, "c1-text", word, "state", "on").
		WantText(http.StatusOK, name)
}

// saveConditions replaces the whole builder configuration of a client's space.
func saveConditions(s *testserver.Site, c *client.Client, config string) error {
	_, err := c.SaveConditions(s.Ctx, must(c.Conditions(s.Ctx)).ETag, client.ConditionsChange{Config: []byte(config)})
	return err
}
