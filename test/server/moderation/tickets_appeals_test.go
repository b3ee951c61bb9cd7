package moderation_test

import (
	"net/http"
	"strings"
	"testing"

	"ticketing/client"
	"ticketing/domain"
)

func TestStoryEachDecisionCanBeAppealedOnce(t *testing.T) {
	t.Parallel()
	s := newQueueSite(t)
	s.addRule("harbour", "reject", "")
	ann, bob, mod := s.member("Ann"), s.member("Bob"), s.moderator("Mona")
	comment := s.comment(ann, "We met at the harbour.", domain.Rejected)
	form := "/appeal?post=" + s.thread.String() + "&comment=" + comment.String()
	appealOnce := func(decision string) client.Ticket {
		t.Helper()
		if _, page := s.get(ann, form); !strings.Contains(page, "Why should this be published?") {
			t.Errorf("%s: the appeal form is not offered", decision)
		}
		appeal, err := ann.Appeal(s.ctx, domain.KindComment, comment, "Please look again.")
		if err != nil {
			t.Fatalf("%s: %v", decision, err)
		}
		_, err = ann.Appeal(s.ctx, domain.KindComment, comment, "Again.")
		if statusOf(nil, err) != http.StatusConflict {
			t.Errorf("%s, appealed twice: %v", decision, err)
		}
		return s.settled(appeal, nil)
	}
	wantDecisions := func(n int) (all []domain.Decision) {
		t.Helper()
		all = must(s.Operator.Decisions(s.ctx, comment))
		if len(all) != n || s.wantStatus(comment, all[n-1].Status).Reason != all[n-1].Reason {
			t.Fatalf("the decisions are %+v, want %d of which the comment shows the last", all, n)
		}
		return all
	}

	s.decide(appealOnce("the rule's rejection").ID, domain.OutcomeApprove)
	wantDecisions(2)
	etag := must(mod.Comment(s.ctx, s.thread, comment)).ETag
	report := s.report(bob, comment, "Rude.")
	must(mod.RemoveComment(s.ctx, s.thread, comment, etag, "Off topic."))
	wantDecisions(3)
	s.decide(appealOnce("the removal").ID, domain.OutcomeReject)
	all := wantDecisions(4)

	if _, err := ann.Appeal(s.ctx, domain.KindComment, comment, "Again."); statusOf(nil, err) != http.StatusConflict {
		t.Errorf("appealing a denied appeal: %v", err)
	}
	if status, page := s.get(ann, form); status != http.StatusOK || !strings.Contains(page, "denied your appeal") {
		t.Errorf("the form does not lead to the denied appeal: %d", status)
	}
	first, second := must(ann.Statement(s.ctx, all[0].ID)), must(ann.Statement(s.ctx, all[2].ID))
	if !first.Reversed || second.Reversed || !strings.Contains(second.Text.Redress, "upheld the decision") {
		t.Errorf("the statements are\n%+v\n%+v", first, second)
	}
	if closed := must(s.Operator.Ticket(s.ctx, report.ID)); closed.State != domain.TicketClosed {
		t.Errorf("the report is %v", closed.State)
	}
}
