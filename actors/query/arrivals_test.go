package query

import (
	"slices"
	"testing"

	"ticketing/domain"
)

func TestArrivalsAreBackfilledOnce(t *testing.T) {
	p := openEmpty(t)
	held := domain.Content{Rev: 1, Moved: 2, Status: domain.Held, CreatedAt: began}
	post := domain.Post{ID: domain.NewID(1, began, 11), Author: bob, Content: held}
	comment := domain.Comment{ID: domain.NewID(1, began, 12), Post: post.ID, Author: bob, Content: held}
	push(t, p, fromUsers, &domain.UserSignedUp{User: domain.User{ID: bob.ID}},
		&domain.UserSignedUp{User: domain.User{ID: ann.ID, Verified: true}})
	push(t, p, fromPosts, &domain.PostCreated{Post: post})
	push(t, p, fromComments, &domain.CommentCreated{Comment: comment})
	all := []Arrival{{ID: bob.ID}, {ID: post.ID, Kind: domain.KindPost, Rev: 1},
		{ID: comment.ID, Kind: domain.KindComment, Rev: 1}}

	for _, want := range [][]Arrival{all, nil} {
		if err := p.ArrivalsScheduled(all); err != nil { // the first time, this imitates an earlier release
			t.Fatal(err)
		}
		got, err := p.Arrivals(t.Context(), domain.ID{}, 10)
		missing := slices.ContainsFunc(want, func(a Arrival) bool { return !slices.Contains(got, a) })
		if err != nil || missing || len(got) != len(want) {
			t.Errorf("got %v, %v; want %v", got, err, want)
		}
	}
}

func TestWorkOfALongListOfArrivals(t *testing.T) {
	p := openWithoutBackgroundReads(t)
	if _, err := p.Arrivals(t.Context(), domain.ID{}, 1); err != nil { // completes the backfill
		t.Fatal(err)
	}
	events := make([]domain.EventData, 20_000)
	for i := range events {
		events[i] = &domain.UserSignedUp{User: domain.User{ID: domain.NewID(1, began, uint64(i))}}
	}
	push(t, p, fromUsers, events...)

	var batch []Arrival
	next := func(from domain.ID, limit int) {
		var err error
		if batch, err = p.Arrivals(t.Context(), from, limit); err != nil || len(batch) != limit {
			t.Fatalf("%d arrivals: %v", len(batch), err)
		}
	}
	first := blocksRead(t, p, func() { next(domain.ID{}, 100) })

	next(domain.ID{}, len(events)-100)
	if err := p.ArrivalsScheduled(batch); err != nil {
		t.Fatal(err)
	}
	if last := blocksRead(t, p, func() { next(batch[len(batch)-1].ID, 100) }); last > 5*first {
		t.Errorf("the first batch reads %d blocks, and the last one %d", first, last)
	}
}
