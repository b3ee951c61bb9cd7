package node

import (
	"slices"
	"testing"

	"github.com/cockroachdb/pebble/v2/vfs"

	"ticketing/domain"
)

func TestSeparatedCopyIsNotDecidedWithItsRaid(t *testing.T) {
	t.Parallel()
	f := newRaidedForum(t, openShards(t, vfs.NewMem(), 4))
	ids := f.copies(0, 5)
	f.expect(domain.Held, ids...)
	raid, innocent := f.onlyRaid(5), ids[0]
	separate := func(by domain.Principal) error {
		_, err := f.Services().Tickets.SeparateCopy(t.Context(), meta(f.random), by, raid.ID, innocent)
		return err
	}
	if err := separate(f.writerOf(innocent)); domain.KindOf(err) != domain.Forbidden {
		t.Errorf("by its author: %v", err)
	}
	f.check(separate(f.moderator))
	if err := separate(f.moderator); domain.KindOf(err) != domain.Conflict {
		t.Errorf("a second time: %v", err)
	}
	ids = append(ids[1:], f.copies(5, 6)...) // a later copy does not bring it back
	f.expect(domain.Held, ids...)
	f.check(f.decide(f.moderator, raid.ID, domain.OutcomeReject))
	f.expect(domain.Rejected, ids...)
	f.expect(domain.Held, innocent)
	if open := f.openTickets(); len(open) != 1 || open[0].Subject != innocent || slices.ContainsFunc(open, isRaid) {
		t.Fatalf("open tickets: %+v", open)
	}
	f.review(innocent, domain.OutcomeApprove, domain.Approved)
	f.undo(raid.ID)
	f.expect(domain.Held, ids...)
	f.expect(domain.Approved, innocent)
	f.onlyRaid(5)
}
