package query

import (
	"errors"
	"testing"

	"github.com/cockroachdb/pebble/v2"
	"github.com/cockroachdb/pebble/v2/vfs"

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

// onlyModerator is a user who moderates every space.
type onlyModerator domain.ID

func (m onlyModerator) Moderates(_ string, user domain.ID) bool { return user == domain.ID(m) }
func (onlyModerator) RolesVersion() uint64                      { return 0 }

func TestOldReadModelShowsSpaceModerators(t *testing.T) {
	db := openDB(t, vfs.NewMem())
	p, post := openOn(t, db), thePost("Welcome", content(1, 1, domain.Approved, 1))
	post.Space = "chess"
	push(t, p, fromPosts, &domain.PostCreated{Post: post})
	if err := errors.Join(p.Close(), db.Set(metaKey("format"), []byte{variantsFormat}, pebble.NoSync)); err != nil {
		t.Fatal(err)
	}
	old, err := OpenOlder(db, WithSpaceRoles(onlyModerator(post.Author.ID)))
	if err != nil {
		t.Fatal(err)
	}
	defer old.Close()
	page, err := old.Topics(t.Context(), domain.Scope{Spaces: []domain.SpaceAccess{{Slug: "chess"}}}, domain.Page{})
	if err != nil || len(page.Topics) != 1 || !page.Topics[0].Post.Author.Moderator {
		t.Errorf("%+v, error %v", page, err)
	}
}
