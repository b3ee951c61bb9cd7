package review_test

import (
	"testing"

	"ticketing/client"
	"ticketing/domain"
	"ticketing/test/testutil/assert"
	"ticketing/test/testutil/testserver"
)

const crisisStatement = "I can't go on. I am going to kill myself tonight."

func TestStoryCrisisOpensAnUrgentTicket(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t)
	thread := createThread(s)
	author := s.Member("Ada")

	comment := s.Comment(author, thread, crisisStatement).ID
	s.WantListedStatus(thread, comment, domain.Approved)
	ticket := wantQueue(s, 1)[0]
	wantPriority(t, ticket, domain.PriorityUrgent, domain.CauseCrisis)
	path := "/queue/" + ticket.ID.String()
	assert.ContainsInOrder(t, "the ticket", s.Get(s.Operator.Token(), path).Text(), "Member may be in crisis",
		"How to respond", "Close ticket")

	reporter := s.Member("Bea")
	wantPriority(t, reportComment(s, reporter, comment, "I am worried."), domain.PriorityUrgent, domain.CauseCrisis)
	s.Follow(s.Operator.Token(), "POST", path+"/decide", "outcome="+domain.OutcomeAnswered)
	wantQueue(s, 0)
	s.WantListedStatus(thread, comment, domain.Approved)
	if _, err := author.Ticket(s.Ctx, ticket.ID); err == nil {
		t.Error("the author can read the ticket")
	}
	for _, page := range []string{"/dashboard", "/tickets", "/tickets/" + ticket.ID.String()} {
		s.Follow(reporter.Token(), "GET", page, "").Want(200).Lacks("crisis", "harm themselves")
	}
}

func TestCrisisIsNoStrike(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t)
	thread := createThread(s)
	addWordRule(s, "hidden", "hold", "")
	addWordRule(s, "forbidden", "reject", "")
	author := s.Member("Ada")

	strikesAfterRejecting := func(ticket client.Ticket) int {
		must(s.Operator.RejectViolation(s.Ctx, ticket.ID, "", "danger", ""))
		return len(must(s.Operator.Strikes(s.Ctx, ticket.Author)))
	}

	for word, status := range map[string]domain.Status{
		"Sorry":     domain.Approved,
		"Hidden":    domain.Held,
		"Forbidden": domain.Rejected,
	} {
		s.WantListedStatus(thread, s.Comment(author, thread, word+". "+crisisStatement).ID, status)
		ticket := wantQueue(s, 1)[0]
		wantPriority(t, ticket, domain.PriorityUrgent, domain.CauseCrisis)
		if strikesAfterRejecting(ticket) != 0 {
			t.Errorf("rejecting content that was %v is a strike", status)
		}
	}
	s.WantListedStatus(thread, s.Comment(author, thread, "I will kill you.").ID, domain.Held)
	if strikesAfterRejecting(wantQueue(s, 1)[0]) != 1 {
		t.Error("a threat is no strike")
	}
}

func TestCrisisInExternalContent(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t)
	must(s.Operator.CreateSpace(s.Ctx, "game", "Game"))
	items := []client.JudgedText{{ID: "1", Text: crisisStatement}, {ID: "2", Text: crisisStatement, Keep: true}}
	items[0].Author.ID = "kim"
	items[1].Author.ID = "lee"
	for _, v := range must(s.Operator.JudgeMany(s.Ctx, "game", items)) {
		if v.Action != "allow" {
			t.Errorf("the verdict is %+v", v)
		}
	}

	wantPriority(t, wantQueue(s, 1)[0], domain.PriorityUrgent, domain.CauseCrisis)
}

func TestCrisisTicketOutlastsItsText(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t)
	thread := createThread(s)
	addWordRule(s, "hidden", "hold", "")
	author := s.Member("Ada")

	comment := s.Comment(author, thread, "Hidden. "+crisisStatement).ID
	s.WantListedStatus(thread, comment, domain.Held)
	must(author.EditComment(s.Ctx, thread, comment, "*", "Never mind. Goodbye all."))
	wantPriority(t, wantQueue(s, 1)[0], domain.PriorityUrgent, domain.CauseCrisis)
	must(author.DeleteComment(s.Ctx, thread, comment, "*"))
	ticket := wantQueue(s, 1)[0]
	wantPriority(t, ticket, domain.PriorityUrgent, domain.CauseCrisis)
	path := "/queue/" + ticket.ID.String()
	assert.ContainsInOrder(t, "the ticket", s.Get(s.Operator.Token(), path).Text(), "has since been deleted",
		"How to respond")
	s.Follow(s.Operator.Token(), "POST", path+"/decide", "outcome="+domain.OutcomeAnswered)
	wantQueue(s, 0)
}

const neutralReason = "A moderator will check it first."

func TestThreatBesideACrisisIsHeldAndUrgent(t *testing.T) {
	t.Parallel()
	const text = `"I will kill you." I want to die.`
	s := testserver.Start(t)
	thread := createThread(s)
	s.CreateSpace("game")
	key := s.Key("game", "judge", "events").Key
	input := map[string]any{"input": text}
	s.DoJSON(key, "POST", "/v1/moderations", input).
		Want(200, `"flagged":true`, `"violence":true`, `"self-harm/intent":true`, neutralReason)

	s.WantListedStatus(thread, s.Comment(s.Member("Ada"), thread, text).ID, domain.Held)
	ticket := wantQueue(s, 1)[0]
	wantPriority(t, ticket, domain.PriorityUrgent, domain.CauseCrisis)
	assert.ContainsInOrder(t, "the ticket", s.Get(s.Operator.Token(), "/queue/"+ticket.ID.String()).Text(),
		"It reads as threatening", "How to respond")

	must(s.Operator.RejectViolation(s.Ctx, ticket.ID, "", "danger", ""))
	if len(must(s.Operator.Strikes(s.Ctx, ticket.Author))) != 1 {
		t.Error("the threat is no strike")
	}
}

func TestHeldMentionOfOwnDeathIsNotLowOrAccused(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t)
	thread := createThread(s)
	addWordRule(s, "hidden", "hold", "low")

	s.WantListedStatus(thread, s.Comment(s.Member("Bea"), thread, "When I die, the garden goes to my niece.").ID,
		domain.Approved)
	id := s.Comment(s.Member("Ada"), thread, "Hidden. Nobody will come to my funeral.").ID
	s.WantListedStatus(thread, id, domain.Held)

	ticket := wantQueue(s, 1)[0]
	wantPriority(t, ticket, domain.PriorityNormal, domain.CauseRule)
	s.Get(s.Operator.Token(), "/queue/"+ticket.ID.String()).WantText(200, "It looks like hidden.")
	if got := listedComment(s, thread, id, domain.Held).Reason; got != neutralReason {
		t.Errorf("the author reads %q", got)
	}
}
