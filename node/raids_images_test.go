package node

import (
	"strings"
	"testing"

	"github.com/cockroachdb/pebble/v2/vfs"

	"ticketing/domain"
)

func TestImageRaidGetsOneTicket(t *testing.T) {
	t.Parallel()
	f := newRaidedForum(t, openShards(t, vfs.NewMem(), 4))
	var hash domain.PDQ
	copy(hash[:], strings.Repeat("\xa5\x3c\x69", 11))
	post := func(n int) domain.ID {
		c := f.draft("")
		img := domain.Image{Upload: c.ID, PDQ: hash, Quality: 100}
		img.PDQ[n] ^= 0xff
		c.Images = domain.NewImages([]domain.Image{img})
		return f.send(c)
	}
	var ids []domain.ID
	for n := range domain.RaidTextAuthors - 1 {
		ids = append(ids, post(n))
	}
	if f.expect(domain.Held, ids...); len(f.openTickets()) != len(ids) {
		t.Fatalf("below the threshold: %+v", f.openTickets())
	}
	ids = append(ids, post(10), post(11))
	f.expect(domain.Held, ids...)
	ticket := f.onlyRaid(len(ids))
	if !strings.Contains(ticket.Text, "same image") {
		t.Errorf("the ticket says %q", ticket.Text)
	}

	// Approving a raid does not publish later copies: they are still newcomers' images.
	f.check(f.decide(f.moderator, ticket.ID, domain.OutcomeApprove))
	f.expect(domain.Approved, ids...)
	if f.expect(domain.Held, post(12)); len(f.openTickets()) != 1 || f.openTickets()[0].Raid != nil {
		t.Errorf("a later copy: %+v", f.openTickets())
	}
}
