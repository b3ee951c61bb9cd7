package integrations_test

import (
	"strings"
	"testing"

	"ticketing/client"
	"ticketing/domain"
	"ticketing/test/testutil/assert"
	"ticketing/test/testutil/testserver"
)

// A bulk removal, and a decision about a raid that reached a later copy, stay automated decisions after a move.
func TestExportKeepsTheGroundsOfAutomatedDecisions(t *testing.T) {
	t.Parallel()
	from := testserver.Start(t)
	ann := from.Member("Ann")
	id := must(ann.CreatePost(from.Ctx, "", "Touring", "Which bicycle?")).ID
	wantStatus := func(status domain.Status) {
		t.Helper()
		from.Until("the post is "+status.String(), func() bool { return must(ann.Post(from.Ctx, id)).Status == status })
	}
	wantStatus(domain.Approved)

	must(from.Operator.StartBulkAction(from.Ctx, client.NewBulkAction{
		Action:              domain.BulkRemove,
		InvestigationFilter: client.InvestigationFilter{Words: "bicycle"},
	}))
	wantStatus(domain.Rejected)

	for _, ground := range []string{`"bulk":true`, `"unseen":true`} {
		to := testserver.Start(t)
		importExport(to, strings.Replace(exportOf(from, ""), `"bulk":true`, ground, 1))
		decisions := must(to.Operator.Decisions(to.Ctx, id))
		if len(decisions) != 2 {
			t.Fatalf("%d decisions were imported, want 2", len(decisions))
		}
		statement := must(to.Operator.Statement(to.Ctx, decisions[1].ID))
		if !statement.AutomatedDecision {
			t.Errorf("with %s, the statement says: %s", ground, statement.Text.Automation)
		}
		notReviewed := strings.Contains(statement.Text.Automation, "Nobody reviewed this content individually")
		assert.Equal(t, ground+": the statement says that nobody reviewed it", notReviewed, ground == `"bulk":true`)
		assert.Contains(t, "the export", exportOf(to, ""), ground)
	}
}
