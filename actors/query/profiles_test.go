package query

import (
	"testing"

	"ticketing/domain"
)

// A node that missed the events of a deletion reloads the shard, whose state has the account but no mute list.
func TestReloadErasesTheMutesOfADeletedAccount(t *testing.T) {
	p := openEmpty(t)
	push(t, p, fromUsers, &domain.UserSignedUp{User: domain.User{ID: bob.ID}},
		&domain.MutesChanged{User: bob.ID, Mutes: domain.Mutes{ann.ID}})
	deleted := &domain.UserSignedUp{User: domain.User{ID: bob.ID, Name: domain.RemovedName, Removed: true}}
	if err := p.Load(fromUsers, []domain.Event{{Data: deleted}}); err != nil {
		t.Fatal(err)
	}
	if muted, err := p.Mutes(t.Context(), bob.ID); err != nil || len(muted) > 0 {
		t.Errorf("mutes %v, error %v", muted, err)
	}
}
