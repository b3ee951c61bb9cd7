package accounts_test

import (
	"testing"
	"time"

	"ticketing/api"
	"ticketing/client"
	"ticketing/domain"
	"ticketing/test/testutil/testserver"
)

// The server that exported a reply has emailed about it, however recently it was published there.
func TestImportedChangesSendNoEmail(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t, testserver.WithEmail())
	f := newNotificationFixture(s)
	reply := api.Record{
		Type:      api.RecordComment,
		ID:        domain.NewID(f.post.Slot(), s.Now(), 1),
		Post:      f.post,
		Author:    f.bob.ID,
		Text:      "A folding one.",
		CreatedAt: s.Now(),
	}

	for i, status := range []domain.Status{domain.Held, domain.Approved} {
		reply.Status = status.String()
		reply.Origin = &api.RecordOrigin{
			Version:    api.ExportVersion,
			ExportedAt: s.Now().Add(time.Duration(i) * time.Second),
		}
		must(s.Operator.ImportRecords(s.Ctx, domain.ID{}, []api.Record{reply}))
		s.WantListedStatus(f.post, reply.ID, status)
	}
	f.wantEmails()
}

// An export has the labels of a rule's outcome, but not their scores.
func TestImportedHoldsAlertNobody(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t, testserver.WithEmail())
	f := newNotificationFixture(s)
	moderator := s.Verify(s.Moderator("Mo"))
	setEmailSettings(s, moderator, client.EmailSettings{Held: "immediate"})

	outcome := api.RecordOutcome{
		Rule:   "toxicity",
		Action: domain.ActionHold,
		Labels: []string{"profanity", domain.LabelSelfHarmIntent},
	}
	held := api.Record{
		Type:      api.RecordComment,
		ID:        domain.NewID(f.post.Slot(), s.Now(), 1),
		Post:      f.post,
		Author:    f.ann.ID,
		Text:      "This is fucking great.",
		Status:    domain.Held.String(),
		CreatedAt: s.Now(),
		Origin:    &api.RecordOrigin{Version: api.ExportVersion, ExportedAt: s.Now()},
		Decisions: []api.RecordDecision{
			{Revision: 1, Status: domain.Held, At: s.Now(), Rules: []api.RecordOutcome{outcome}},
		},
	}
	must(s.Operator.ImportRecords(s.Ctx, domain.ID{}, []api.Record{held}))

	s.Get(moderator.Token(), "/queue").Want(200, "fucking great").Lacks("crisis")
	f.wantEmails()
}

func TestImportsSendNothing(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t, testserver.WithEmail())
	f := newNotificationFixture(s)
	results := must(s.Operator.Import(s.Ctx, []client.Row{
		{Type: "user", Key: "u", Name: "Old", Email: "old@example.org"},
		{Type: "comment", Key: "c", Author: "u", PostID: f.post, Text: "Imported, @bob."},
	}))

	s.WantListedStatus(f.post, results[1].ID, domain.Approved)
	f.wantEmails()
	wantNotifications(s, f.bob)
	if u := must(s.Node.Services().Users.User(s.Ctx, results[0].ID)); u.Emails.Enabled() != 0 {
		t.Errorf("an imported account has the settings %+v", u.Emails)
	}
}
