package node

import (
	"fmt"
	"testing"
	"time"

	"github.com/cockroachdb/pebble/v2/vfs"

	"ticketing/domain"
)

func TestAuthorsWhoUseTheSameExternalIDAreKeptApart(t *testing.T) {
	t.Parallel()
	f := newRaidedForum(t, openShards(t, vfs.NewMem(), 2))
	var texts []domain.JudgeText
	for i := 0; len(texts) < 2; i++ {
		text := domain.OutsideText{Key: "bio", Writer: fmt.Sprint(i), Text: fmt.Sprint("Player ", i, heldLink)}
		if text.Author().ID.Slot() == 0 {
			texts = append(texts, domain.JudgeText{Text: text, Rev: 1, Keep: true})
		}
	}
	for range 2 { // a retry finds the stored items
		verdicts, err := f.moderation.Judge(t.Context(), domain.Meta{At: time.Now()}, texts)
		f.check(err)
		for i, v := range verdicts {
			if kept, err := f.moderation.Kept(t.Context(), v.Decision); err != nil || kept.Text != texts[i].Text {
				t.Errorf("the evidence of text %d is %+v, %v", i, kept.Text, err)
			}
		}
		if f.expect(domain.Held); len(f.openTickets()) != len(texts) {
			t.Errorf("%d tickets for %d held texts", len(f.openTickets()), len(texts))
		}
	}
}

// The report is the only ticket of a copy that has left its raid, so closing it must open a held ticket.
func TestClosedReportLeavesNoCopyWithoutATicket(t *testing.T) {
	t.Parallel()
	f := newRaidedForum(t, openShards(t, vfs.NewMem(), 2))
	id := f.copies(0, 3)[0]
	author := f.writerOf(id).ID
	report, err := f.Services().Tickets.OpenTicket(t.Context(), domain.OpenTicket{Meta: meta(f.random),
		By: domain.Principal{ID: f.posts[2], Roles: domain.RoleUser}, ID: domain.NewID(author.Slot(), time.Now(), 1),
		Kind: domain.TicketReport, Item: domain.KindComment, Subject: id, Rev: 1, Author: author, Text: "Spam."})
	f.check(err)
	f.copies(3, 4)
	f.expect(domain.Held, id)
	f.check(f.decide(f.moderator, report.Ticket.ID, domain.OutcomeReject))
	f.expect(domain.Rejected, id)
	f.check(f.decide(f.moderator, f.onlyRaid(4).ID, domain.OutcomeReject))
	f.expect(domain.Rejected, id)
	f.undo(report.Ticket.ID)
	f.check(f.decide(f.moderator, report.Ticket.ID, domain.OutcomeAnswered))
	f.expect(domain.Held, id)
	open := f.openTickets()
	if len(open) != 1 || open[0].Subject != id {
		t.Fatalf("the open tickets are %+v", open)
	}

	f.undo(report.Ticket.ID)
	f.check(f.decide(f.moderator, report.Ticket.ID, domain.OutcomeAnswered))
	if f.expect(domain.Held, id); len(f.openTickets()) != 1 || f.openTickets()[0].ID != open[0].ID {
		t.Errorf("the held ticket was replaced by %+v", f.openTickets())
	}
}
