package export_test

import (
	"testing"

	"ticketing/client"
	"ticketing/domain"
)

func TestExportKeepsTheGroundsOfABulkRemoval(t *testing.T) {
	t.Parallel()
	from, to := newSite(t), newSite(t)
	ann := from.signUp("Ann")
	id := must(ann.CreatePost(from.ctx, "", "Touring", "Which bicycle?")).ID
	await := func(status domain.Status) {
		from.until("the decision", func() bool { return must(ann.Post(from.ctx, id)).Status == status })
	}
	await(domain.Approved)
	must(from.Operator.StartBulkAction(from.ctx, client.NewBulkAction{Action: domain.BulkRemove,
		InvestigationFilter: client.InvestigationFilter{Words: "bicycle"}}))
	await(domain.Rejected)

	to.restore(from.export(from.Operator, ""), nil)
	var decisions []domain.Decision
	to.until("the history is imported", func() bool {
		decisions, _ = to.Operator.Decisions(to.ctx, id)
		return len(decisions) == 2
	})
	statement := must(to.Operator.Statement(to.ctx, decisions[1].ID))
	wantText(t, statement.Text.Automation, true, "Nobody reviewed this content individually")
}
