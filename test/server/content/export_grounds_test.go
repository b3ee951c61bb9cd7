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
	wantStatus := func(status domain.Status) {
		t.Helper()
		from.until("the post is "+status.String(), func() bool { return must(ann.Post(from.ctx, id)).Status == status })
	}
	wantStatus(domain.Approved)
	must(from.Operator.StartBulkAction(from.ctx, client.NewBulkAction{Action: domain.BulkRemove,
		InvestigationFilter: client.InvestigationFilter{Words: "bicycle"}}))
	wantStatus(domain.Rejected)

	for _, ground := range []string{`"bulk":true`, `"unseen":true`} {
		to := newExportSite(t)
		to.restore(strings.Replace(from.export(from.Operator, ""), `"bulk":true`, ground, 1), nil)
		decisions := must(to.Operator.Decisions(to.ctx, id))
		if len(decisions) != 2 {
			t.Fatalf("%d decisions were imported, want 2", len(decisions))
		}
		statement := must(to.Operator.Statement(to.ctx, decisions[1].ID))
		if !statement.AutomatedDecision {
			t.Errorf("with %s, the statement says: %s", ground, statement.Text.Automation)
		}
		wantText(t, statement.Text.Automation, ground == `"bulk":true`, "Nobody reviewed this content individually")
		wantText(t, to.export(to.Operator, ""), true, ground)
	}
}
