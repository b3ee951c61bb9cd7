package integrations_test

import (
	"strings"
	"testing"
	"time"

	"ticketing/api"
	"ticketing/domain"
	"ticketing/test/testutil/assert"
	"ticketing/test/testutil/testserver"
)

func TestReasonCodesMoveOnlyWhereTheTextMisleads(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t)
	at := time.Date(2020, 1, 2, 3, 4, 5, 0, time.UTC)
	store := func(r api.Record) domain.ID {
		return must(s.Operator.ImportRecords(s.Ctx, domain.ID{}, []api.Record{r}))[0].ID
	}

	ann := store(api.Record{Type: "user", ID: domain.NewID(7, at, 1), Name: "Ann"})
	for i, tc := range []struct {
		reason, code string
		denied       bool
	}{
		{"Your appeal was denied.", "", true},
		{"Reworded.", "appeal_denied", true},
		{"As before: Your appeal was denied.", "other", false},
		{"From a later release.", "unknown", false},
	} {
		post := store(api.Record{
			Type:      "post",
			ID:        domain.NewID(7, at, uint64(i+2)),
			Author:    ann,
			Title:     "Old",
			Status:    "rejected",
			Reason:    tc.reason,
			CreatedAt: at,
			Decisions: []api.RecordDecision{
				{Revision: 1, Status: domain.Rejected, Reason: tc.reason, ReasonCode: tc.code, By: ann, At: at},
			},
		})
		if got := must(s.Node.Services().Posts.Post(s.Ctx, post)).AppealDenied(); got != tc.denied {
			t.Errorf("%q with the code %q: AppealDenied is %v", tc.reason, tc.code, got)
		}
	}

	export := exportOf(s, "-")
	assert.Contains(t, "the export", export, `"reasonCode":"appeal_denied"`, `"reasonCode":"other"`)
	if strings.Count(export, "reasonCode") != 2 {
		t.Error(export)
	}
}
