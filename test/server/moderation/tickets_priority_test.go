package moderation_test

import (
	"net/http"
	"net/http/httptest"
	"net/url"
	"strings"
	"testing"
	"time"

	"ticketing/client"
	"ticketing/domain"
)

func expectDue(t *testing.T, got client.Ticket, priority domain.TicketPriority, cause domain.PriorityCause) {
	t.Helper()
	if got.Priority != priority || got.PriorityCause != cause {
		t.Errorf("got %+v, want %v because of %q", got.TicketDue, priority, cause)
	}
}

func TestReportedAddressIsAheadOfHeldSpam(t *testing.T) {
	t.Parallel()
	s := newQueueSite(t)
	report := s.spamAndDoxxing()
	queue := s.queue(29)
	if queue[0].ID != report.ID || queue[0].Priority != domain.PriorityUrgent || queue[1].Priority != domain.PriorityLow {
		t.Fatalf("the queue starts with %+v", queue[:2])
	}
	s.expect("/queue", "Urgent 1", "Urgent due in 4 h", "12 Elm Street", "Private information", "Low due in 3 d",
		"offer 0 ", "It looks like advertising.")
	if own := must(s.members["vera@example.org"].Ticket(s.ctx, report.ID)); own.Priority != 0 {
		t.Errorf("the reporter sees %+v", own.TicketDue)
	}
	next := func(after string, want domain.ID) {
		t.Helper()
		if path, _, _ := s.page("/queue/next?after="+after, nil); path != "/queue/"+want.String() {
			t.Errorf("after %q comes %s, want %v", after, path, want)
		}
	}
	next("", report.ID)
	next(report.ID.String(), queue[1].ID)
	next(queue[28].ID.String(), report.ID)
	next(queue[9].ID.String(), queue[10].ID)
	s.decide(queue[9].ID, domain.OutcomeReject)
	next(queue[9].ID.String(), report.ID)

	s.advance(5 * time.Hour)
	s.expect("/queue", "1 overdue", "Urgent overdue by", "12 Elm Street")
	if counts := must(s.Operator.CountTickets(s.ctx)); counts.Urgent != 1 || counts.Overdue != 1 {
		t.Errorf("got the counts %+v", counts)
	}
	metrics := httptest.NewRecorder()
	s.Node.Metrics().ServeHTTP(metrics, httptest.NewRequest(http.MethodGet, "/metrics", http.NoBody))
	for _, want := range []string{`overdue{priority="urgent"} 1`, `overdue{priority="low"} 0`, `open{priority="low"} 27`} {
		if !strings.Contains(metrics.Body.String(), "\nticketing_tickets_"+want+"\n") {
			t.Errorf("the metrics lack %s", want)
		}
	}
}

// trustedReporters returns three members who have a week-old account and three upheld reports.
func (s *queueSite) trustedReporters() []*client.Client {
	all := []*client.Client{s.member("Tara"), s.member("Tom"), s.member("Tess")}
	s.earnUpheldReports(all)
	s.advance(domain.NewcomerAge)
	return all
}

func (s *queueSite) earnUpheldReports(reporters []*client.Client) {
	for range 3 {
		comment, ticket := s.published(), client.Ticket{}
		for _, by := range reporters {
			ticket = s.report(by, comment, "Rude.")
		}
		s.decide(ticket.ID, domain.OutcomeReject)
	}
}

func TestOnlyTrustedReportsHideContent(t *testing.T) {
	t.Parallel()
	s := newQueueSite(t)
	trusted, author := s.trustedReporters(), s.member("Ada")
	group := []*client.Client{s.member("Gus"), s.member("Gia"), s.member("Gil")}
	s.earnUpheldReports(group)

	target := s.comment(author, "I think the new park is a good idea.", domain.Approved)
	for _, by := range group {
		s.report(by, target, "This could put somebody in danger.")
	}
	genuine := s.report(trusted[0], s.published(), "That is my home address.")
	if queue := s.queue(2); queue[0].ID != genuine.ID || !queue[1].Unverified {
		t.Errorf("the group's reports outrank the genuine one: %+v", queue)
	}
	s.report(trusted[0], target, "Rude.")
	s.report(trusted[1], target, "Rude.")
	s.decide(genuine.ID, domain.OutcomeReject)
	s.wantStatus(genuine.Subject, domain.Rejected)
	s.wantStatus(target, domain.Approved)

	ticket := s.report(trusted[2], target, "Rude.")
	hidden := s.wantStatus(target, domain.Held)
	if hidden.Reason != domain.HiddenByReportsReason || hidden.ShownRev != 0 {
		t.Errorf("the comment is %+v", hidden.Content)
	}
	notices := must(author.Notices(s.ctx, client.Page{})).Items
	if len(notices) != 1 || notices[0].Kind != "held" || notices[0].Reason != domain.HiddenByReportsReason {
		t.Errorf("the author's notifications are %+v", notices)
	}
	decision := must(s.Operator.Ticket(s.ctx, ticket.ID)).Decisions[0]
	if !must(s.Node.Services().Moderation.Replay(s.ctx, decision.ID)).Same {
		t.Error("the decision no longer replays")
	}
	s.decide(ticket.ID, domain.OutcomeApprove)
	s.wantStatus(target, domain.Approved)
	s.queue(0)

	edited := s.comment(author, "The old park was fine as it was.", domain.Approved)
	for _, by := range trusted {
		ticket = s.report(by, edited, "Rude.")
	}
	expectDue(t, ticket, domain.PriorityUrgent, domain.CauseReporters)
	s.wantStatus(edited, domain.Held)
	must(author.EditComment(s.ctx, s.thread, edited, "*", "The old park was fine, really."))
	s.queue(2)
	if m := s.wantStatus(edited, domain.Held); m.ShownRev != 0 {
		t.Errorf("an edit published hidden content: %+v", m.Content)
	}
}

func TestTrackRecordAndEscalation(t *testing.T) {
	t.Parallel()
	s := newQueueSite(t)
	crier := s.member("Cora")
	var last client.Ticket
	for range 3 {
		last = s.report(crier, s.published(), "A threat!")
		expectDue(t, last, domain.PriorityUrgent, domain.CauseDanger)
		s.decide(last.ID, domain.OutcomeApprove)
	}
	doubted := s.report(crier, s.published(), "A threat!")
	expectDue(t, doubted, domain.PriorityNormal, domain.CauseDanger)
	s.settled(s.Operator.Undo(s.ctx, last.ID))
	expectDue(t, s.report(crier, s.published(), "A threat!"), domain.PriorityUrgent, domain.CauseDanger)

	s.advance(23*time.Hour + 30*time.Minute)
	escalated := s.settled(s.Operator.Escalate(s.ctx, doubted.ID, "Please check."))
	if expectDue(t, escalated, domain.PriorityUrgent, domain.CauseEscalated); !escalated.DueAt.Equal(doubted.DueAt) {
		t.Errorf("a higher priority moved the due time from %v to %v", doubted.DueAt, escalated.DueAt)
	}
}

func TestExternalReportersEarnTrustPerSpace(t *testing.T) {
	t.Parallel()
	s := newQueueSite(t)
	report := func(space, item, reason string, reporters ...string) (ticket client.Ticket) {
		for _, id := range reporters {
			r := client.ExternalReport{ID: item, Text: "Chat line " + item, Reason: reason}
			r.Author.ID, r.Reporter.ID = "kim", id
			opened := must(s.Operator.ReportExternal(s.ctx, space, r))
			ticket = must(s.Operator.Ticket(s.ctx, opened.ID)).Ticket
		}
		return ticket
	}
	must(s.Operator.CreateSpace(s.ctx, "game", "Game"))
	must(s.Operator.CreateSpace(s.ctx, "other", "Other"))
	for _, item := range []string{"1", "2", "3"} {
		s.decide(report("game", item, "Rude.", "a", "b", "c").ID, domain.OutcomeReject)
	}
	expectDue(t, report("game", "4", "Rude.", "a", "b", "c"), domain.PriorityNormal, "")
	s.advance(domain.NewcomerAge + time.Hour)
	expectDue(t, report("other", "5", "Rude.", "a", "b", "c"), domain.PriorityNormal, "")
	expectDue(t, report("game", "1", "privacy", "a"), domain.PriorityNormal, domain.CausePolicy) // already removed

	hidden := report("game", "6", "Rude.", "a", "b", "c")
	wantAction := func(action string) {
		t.Helper()
		if got := must(s.Operator.ExternalItem(s.ctx, "game", "kim", "6")).Action; got != action {
			t.Fatalf("the item's action is %s, want %s", got, action)
		}
	}
	wantAction("hold")
	s.decide(hidden.ID, domain.OutcomeApprove)
	wantAction("allow")
}

func TestRulesSetThePriority(t *testing.T) {
	t.Parallel()
	s := newQueueSite(t)
	s.addRule("gardening", "review", "low")
	s.addRule("weapons", "hold", "urgent")
	s.expect("/moderation/rules", "Low queue priority", "Urgent queue priority")
	author := s.member("Ada")
	s.comment(author, "I wrote about gardening today.", domain.Approved)
	s.comment(author, "There is a museum of old weapons.", domain.Held)
	queue := s.queue(2)
	expectDue(t, queue[0], domain.PriorityUrgent, domain.CauseRule)
	expectDue(t, queue[1], domain.PriorityLow, domain.CauseRule)
	expectDue(t, s.report(s.member("Bea"), queue[1].Subject, "Off topic."), domain.PriorityNormal, "")
}

func TestQueueSettings(t *testing.T) {
	t.Parallel()
	s := newQueueSite(t)
	question := s.settled(s.member("Ada").Ask(s.ctx, "How do I change my name?"))
	change := client.SiteChange{Queue: &domain.QueueSettingsChange{NormalMinutes: new(90)}}
	site := must(s.Operator.ChangeSite(s.ctx, client.AnyVersion, change))
	if want := (domain.QueueSettings{UrgentMinutes: 60, NormalMinutes: 90, LowMinutes: 4320,
		HideAfterReports: 3}); site.Queue != want {
		t.Errorf("got %+v, want %+v", site.Queue, want)
	}
	if got := s.queue(1)[0].DueAt.Sub(question.CreatedAt).Round(time.Minute); got != 90*time.Minute {
		t.Errorf("the open ticket is due after %v", got)
	}
	for value, want := range map[string]string{"soon": "Enter a whole number.", "0": "from 1 minute to 30 days",
		"80": "must not be shorter"} {
		_, status, text := s.page("/site", url.Values{"version": {"1"}, "queue.lowMinutes": {value}})
		if status != http.StatusBadRequest || !strings.Contains(text, want) {
			t.Errorf("%q: got %d, want 400 with %q:\n%s", value, status, want, text)
		}
	}
}
