package query

import (
	"testing"

	"ticketing/domain"
)

func TestBookmarksAreErasedWithTheirAccount(t *testing.T) {
	p, saved := openEmpty(t), domain.Bookmarks{{Post: postID, Item: comID, At: began}}
	push(t, p, fromUsers, &domain.BookmarksChanged{User: ann.ID, Bookmarks: saved},
		&domain.BookmarksChanged{User: bob.ID, Bookmarks: saved})
	push(t, p, fromUsers, &domain.UserChanged{User: domain.User{ID: bob.ID, Removed: true}})
	for user, want := range map[domain.Author]bool{ann: true, bob: false} {
		if got, err := p.Bookmarks(t.Context(), user.ID); err != nil || got.Has(comID) != want {
			t.Errorf("%s has the bookmarks %v: %v", user.Name, got, err)
		}
	}
}
