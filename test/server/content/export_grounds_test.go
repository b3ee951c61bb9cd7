package content_test

import (
	"strings"
	"testing"

	"ticketing/client"
	"ticketing/domain"
)

// A bulk removal, and a decision about a raid that reached a later copy, stay automated decisions after a move.
func TestExportKeepsTheGroundsOfAutomatedDecisions(t *testing.T) {
	t.Parallel()
	from := newExportSite(t)
	ann := from.signUp("Ann")
	id := must(ann.CreatePost(from.ctx, "", "Touring", "Which bicycle?")).ID
	await := func(status domain.Status) {
		from.until("the decision", func() bool { return must(ann.Post(from.ctx, id)).Status == status })
	}
	await(domain.Approved)
	must(from.Operator.StartBulkAction(from.ctx, client.NewBulkAction{Action: domain.BulkRemove,
		InvestigationFilter: client.InvestigationFilter{Words: "bicycle"}}))
	await(domain.Rejected)

	for _, ground := range []string{`"bulk":true`, `"unseen":true`} {
		to := newExportSite(t)
		to.restore(strings.Replace(from.export(from.Operator, ""), `"bulk":true`, ground, 1), nil)
		var decisions []domain.Decision
		to.until("the history is imported", func() bool {
			decisions, _ = to.Operator.Decisions(to.ctx, id)
			return len(decisions) == 2
		})
		statement := must(to.Operator.Statement(to.ctx, decisions[1].ID))
		if !statement.AutomatedDecision {
			t.Errorf("with %s, the statement says: %s", ground, statement.Text.Automation)
		}
		wantText(t, statement.Text.Automation, ground == `"bulk":true`, "Nobody reviewed this content individually")
		wantText(t, to.export(to.Operator, ""), true, ground)
	}
}
