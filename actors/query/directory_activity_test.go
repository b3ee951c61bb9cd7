package query

import (
	"testing"

	"github.com/cockroachdb/pebble/v2"

	"ticketing/domain"
)

// BenchmarkPeopleByActivity sorts 20,000 accounts that have written about a million comments.
func BenchmarkPeopleByActivity(b *testing.B) {
	p := openEmpty(b)
	for i := range 20_000 {
		u := domain.User{ID: domain.NewID(domain.Slot(i), began, uint64(i)), CreatedAt: began, Name: "Member"}
		apply(b, p, Source{"users", 0}, []domain.Event{{Seq: uint64(i + 1), Data: &domain.UserSignedUp{User: u}}})
		for n := range i % 101 {
			key := appendOwnKey(nil, u.ID, domain.KindComment, place{int64(n), u.ID})
			if err := p.db.Set(key, u.ID[:], pebble.NoSync); err != nil {
				b.Fatal(err)
			}
		}
	}

	list := func(b *testing.B) {
		f := domain.PeopleFilter{Order: domain.PeopleMostActive, WithActivity: true}
		if _, err := p.People(b.Context(), f, domain.Page{}); err != nil {
			b.Fatal(err)
		}
	}
	b.Run("first", func(b *testing.B) {
		for b.Loop() {
			p.people = directory{}
			list(b)
		}
	})
	b.Run("again", func(b *testing.B) {
		for b.Loop() {
			list(b)
		}
	})
}
