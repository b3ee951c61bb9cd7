package integrations_test

import (
	"slices"
	"testing"

	"ticketing/domain"
	"ticketing/test/testutil/assert"
	"ticketing/test/testutil/testserver"
)

func TestHeldContentOfADeletedAccountGetsNoTicket(t *testing.T) {
	t.Parallel()
	from := testserver.Start(t)
	to := testserver.Start(t)
	ann := from.Member("Ann")
	bob := from.Member("Bob")
	must(ann.CreatePost(from.Ctx, "", "A link", "There is more at bit.ly/abc"))
	kept := must(bob.CreatePost(from.Ctx, "", "Another link", "See bit.ly/def for the rest"))
	assert.Equal(t, "open tickets", len(from.OpenTickets()), 2)

	must(0, ann.RemoveMe(from.Ctx, testserver.Password))

	importExport(to, exportOf(from, ""))
	// The server has one shard, so this post's ticket comes after those of the import.
	last := must(to.Member("Cyd").CreatePost(to.Ctx, "", "A third link", "It is all at bit.ly/ghi"))

	var subjects []domain.ID
	for _, ticket := range to.OpenTickets() {
		subjects = append(subjects, ticket.Subject)
	}
	if len(subjects) != 2 || !slices.Contains(subjects, kept.ID) || !slices.Contains(subjects, last.ID) {
		t.Errorf("tickets about %v, want only %v and %v", subjects, kept.ID, last.ID)
	}
}
