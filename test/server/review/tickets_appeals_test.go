package review_test

import (
	"net/http"
	"strings"
	"testing"

	"ticketing/client"
	"ticketing/domain"
	"ticketing/test/testutil/assert"
	"ticketing/test/testutil/testserver"
)

func TestStoryEachDecisionCanBeAppealedOnce(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t)
	thread := createThread(s)
	addWordRule(s, "harbour", "reject", "")
	ann := s.Member("Ann")
	bob := s.Member("Bob")
	mod := s.Moderator("Mona")

	comment := s.Comment(ann, thread, "We met at the harbour.").ID
	s.WantListedStatus(thread, comment, domain.Rejected)
	form := "/appeal?post=" + thread.String() + "&comment=" + comment.String()
	appealOnce := func(decision string) client.Ticket {
		t.Helper()
		s.Follow(ann.Token(), "GET", form, "").Want(200, "Why should this be published?")
		appeal, err := ann.Appeal(s.Ctx, domain.KindComment, comment, "Please look again.")
		if err != nil {
			t.Fatalf("%s: %v", decision, err)
		}
		_, err = ann.Appeal(s.Ctx, domain.KindComment, comment, "Again.")
		if testserver.StatusOf(nil, err) != http.StatusConflict {
			t.Errorf("%s, appealed twice: %v", decision, err)
		}
		return moderatorView(s, appeal)
	}

	wantDecisions := func(n int) (all []domain.Decision) {
		t.Helper()
		all = must(s.Operator.Decisions(s.Ctx, comment))
		if len(all) != n || listedComment(s, thread, comment, all[n-1].Status).Reason != all[n-1].Reason {
			t.Fatalf("the decisions are %+v, want %d of which the comment shows the last", all, n)
		}
		return all
	}

	closeTicket(s, appealOnce("the rule's rejection").ID, domain.OutcomeApprove)
	wantDecisions(2)
	etag := must(mod.Comment(s.Ctx, thread, comment)).ETag
	report := reportComment(s, bob, comment, "Rude.")
	must(mod.RemoveComment(s.Ctx, thread, comment, etag, "Off topic."))
	wantDecisions(3)
	closeTicket(s, appealOnce("the removal").ID, domain.OutcomeReject)
	all := wantDecisions(4)

	assert.Equal(t, "appealing a denied appeal",
		testserver.StatusOf(ann.Appeal(s.Ctx, domain.KindComment, comment, "Again.")), http.StatusConflict)
	s.Follow(ann.Token(), "GET", form, "").Want(200, "denied your appeal")
	first := must(ann.Statement(s.Ctx, all[0].ID))
	second := must(ann.Statement(s.Ctx, all[2].ID))
	if !first.Reversed || second.Reversed || !strings.Contains(second.Text.Redress, "upheld the decision") {
		t.Errorf("the statements are\n%+v\n%+v", first, second)
	}
	if closed := must(s.Operator.Ticket(s.Ctx, report.ID)); closed.State != domain.TicketClosed {
		t.Errorf("the report is %v", closed.State)
	}
}
