package node

import (
	"testing"
	"time"

	"github.com/cockroachdb/pebble/v2/vfs"

	"ticketing/domain"
	"ticketing/runtime/shard"
)

func (f *raidedForum) deleteAccount(user int) {
	f.t.Helper()
	f.check(second(f.Node.users.RemoveUser(f.t.Context(), domain.RemoveUser{Meta: meta(f.random),
		User: f.users[user].ID, PasswordHash: townHash()})))
	f.expect(domain.Approved)
}

func (f *raidedForum) openTicket(by domain.Principal, kind domain.TicketKind, comment domain.ID) domain.ID {
	f.t.Helper()
	c := f.stored(comment)
	opened, err := f.Services().Tickets.OpenTicket(f.t.Context(), domain.OpenTicket{Meta: meta(f.random), By: by,
		ID: domain.NewID(c.Author.ID.Slot(), time.Now(), f.random.Uint64()), Kind: kind, Item: domain.KindComment,
		Subject: comment, Rev: 1, Author: c.Author.ID, Text: "Please look."})
	f.check(err)
	return opened.Ticket.ID
}

func TestUnpublishedContentOfADeletedAccountStaysUnpublished(t *testing.T) {
	t.Parallel()
	f := newRaidedForum(t, openShards(t, vfs.NewMem(), 2))
	f.openThread(time.Hour, "A thread that no ban removes.")
	held := f.say(0, "More at"+heldLink, domain.Held)
	removed, kept := f.say(1, "Good morning", domain.Approved), f.say(1, "Good night", domain.Approved)
	removal := f.remove(f.moderator, removed).Removal.Ticket
	edited := f.say(2, "First thoughts", domain.Approved)
	f.edit(edited, "Second thoughts"+heldLink)
	report := f.openTicket(f.moderator, domain.TicketReport, edited)
	f.expect(domain.Approved)
	f.blockWord("apple")
	appealed := f.say(0, "An apple", domain.Rejected)
	f.openTicket(f.writerOf(appealed), domain.TicketAppeal, appealed)
	banned := f.say(3, "Nice weather", domain.Approved)
	ban := f.impose(domain.Sanction{Kind: domain.SanctionBan, Author: f.users[3].ID, ServerWide: true,
		Removal: domain.ContentRemoval{State: domain.ContentRemoving}})
	f.awaitRemoval(ban.ID, domain.ContentRemoved)
	raiders := append(f.copies(0, 3), f.say(4, raidCopy(3), domain.Held))
	f.expect(domain.Held, raiders...)

	for user := range 5 {
		f.deleteAccount(user)
	}
	f.check(f.decide(f.moderator, report, domain.OutcomeAnswered)) // readers still see the first revision
	f.expect(domain.Approved, kept)
	f.check(f.decide(f.moderator, f.onlyRaid(3).ID, domain.OutcomeApprove))
	f.blockWord("pear")
	f.recallBlocklist()
	f.undo(removal)
	f.undoBan(ban.ID)
	f.awaitRemoval(ban.ID, domain.ContentRestored)
	f.check(second(f.Services().Comments.EditComment(t.Context(), domain.EditComment{Meta: meta(f.random),
		By: f.moderator, ID: held, Text: "More later", IfMatch: domain.AnyMatch})))
	f.expect(domain.Approved, raiders[:3]...)
	f.expect(domain.Held, held, raiders[3])
	if f.expect(domain.Rejected, appealed, removed, banned); len(f.openTickets()) > 0 {
		t.Errorf("open tickets: %+v", f.openTickets())
	}

	removal = f.remove(f.moderator, kept).Removal.Ticket // it was public at the deletion
	f.expect(domain.Rejected, kept)
	f.undo(removal)
	f.expect(domain.Approved, kept)
}

func TestPublishedEditOfADeletedAccountStaysPublished(t *testing.T) {
	t.Parallel()
	f := newRaidedForum(t, openShards(t, vfs.NewMem(), 1))
	f.openThread(time.Hour, "A thread.")
	corrected := f.say(0, "More at"+heldLink, domain.Held)
	f.edit(corrected, "More later")
	f.expect(domain.Approved, corrected)
	f.deleteAccount(0)

	f.check(f.decide(f.moderator, f.openTicket(f.moderator, domain.TicketReport, corrected), domain.OutcomeAnswered))
	f.expect(domain.Approved, corrected)
	removal := f.remove(f.moderator, corrected).Removal.Ticket
	f.expect(domain.Rejected, corrected)
	f.undo(removal)
	if f.expect(domain.Approved, corrected); len(f.openTickets()) > 0 {
		t.Errorf("open tickets: %+v", f.openTickets())
	}
}

func TestDeletingAnAccountClosesTheReportOfAHiddenEdit(t *testing.T) {
	t.Parallel()
	f := newRaidedForum(t, openShards(t, vfs.NewMem(), 1))
	f.openThread(time.Hour, "A thread.")
	edited := f.say(0, "A pear", domain.Approved)
	f.edit(edited, "An apple")
	f.openTicket(f.moderator, domain.TicketReport, edited)
	f.expect(domain.Approved, edited)
	decisions, err := f.moderation.Decisions(t.Context(), f.users[0].ID, edited)
	f.check(err)
	hide := domain.BulkAction{ID: domain.ID{0, 0, 1}, By: f.moderator.ID, Action: domain.BulkReview}
	f.check(second(f.moderation.ApplyBulkAction(t.Context(), hide, []domain.ID{decisions[1].ID})))
	f.expect(domain.Held, edited)
	if f.deleteAccount(0); len(f.openTickets()) > 0 {
		t.Errorf("open tickets: %+v", f.openTickets())
	}
}

func TestTicketOfAnAccountThatWasDeletedBeforeFormat7(t *testing.T) {
	t.Parallel()
	fs := vfs.NewMem()
	f := newRaidedForum(t, openWithUserHandler(t, fs, func(tx *shard.Tx, u *domain.User) {
		const tableNames, keyRemoved = 'n', 2
		if u.Removed { // format 6 erased the names, and withdrew no ticket
			tx.Put(shard.KeyOf(tableNames, u.ID), map[int]bool{keyRemoved: true})
		}
	}))
	held := f.say(0, "More at"+heldLink, domain.Held)
	f.deleteAccount(0)
	f.restart(quietOptions(t, fs))
	id := f.openTickets()[0].ID
	f.check(f.decide(f.moderator, id, domain.OutcomeApprove))
	f.expect(domain.Held, held)
	if ticket, err := f.Services().Tickets.Ticket(t.Context(), id); ticket.Outcome != domain.OutcomeWithdrawn {
		t.Errorf("the ticket is %+v, %v", ticket, err)
	}
}
