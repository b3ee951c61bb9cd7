package query

import (
	"math/rand/v2"
	"slices"
	"testing"

	"ticketing/domain"
	"ticketing/test/testutil/shortrun"
)

func liked(item, user domain.ID, count uint32) *domain.LikeChanged {
	return &domain.LikeChanged{Like: domain.Like{Post: postID, Item: item, User: user, At: began}, Liked: true,
		Likes: count}
}

// allLikes reads a list to its end, in small pages.
func allLikes(t *testing.T, read func(domain.Page) (domain.LikePage, error)) (all []domain.Like) {
	t.Helper()
	for at := (domain.Page{Limit: 2}); ; {
		page, err := read(at)
		if err != nil {
			t.Fatal(err)
		}
		if all = append(all, page.Likes...); page.Next == "" {
			return all
		}
		at.After = page.Next
	}
}

func likedThread(t *testing.T, p *Projection) domain.ThreadPage {
	t.Helper()
	thread, err := p.Thread(t.Context(), domain.Viewer{Moderates: true}, postID, domain.Page{})
	if err != nil {
		t.Fatal(err)
	}
	return thread
}

func TestLikeHintsAreCoalesced(t *testing.T) {
	p := withPost(t)
	push(t, p, fromComments, created("text", 1), judged(1, 2, domain.Approved))
	author := watching(t, p, domain.Interest{Viewer: domain.Viewer{ID: bob.ID}, Post: postID}, "")
	elsewhere, version := watching(t, p, domain.Interest{}, ""), p.FeedVersion()
	for n := range uint32(1000) {
		push(t, p, fromComments, liked(comID, domain.NewID(1, began, uint64(n)), n+1))
	}
	want := []domain.Hint{{Kind: domain.HintLike, ID: comID, Post: postID, Likes: 1000}}
	if got := changes(t, author).Hints; !slices.Equal(got, want) || p.FeedVersion() != version {
		t.Errorf("hints %+v, want %+v; feed version %d, was %d", got, want, p.FeedVersion(), version)
	}
	push(t, p, fromComments, liked(postID, bob.ID, 1))
	if got, other := kinds(changes(t, author)), kinds(changes(t, elsewhere)); got != "like" || other != "" {
		t.Errorf("a like of the post: %q, and %q for other watchers", got, other)
	}
	push(t, p, fromComments, liked(comID, ann.ID, 1001), judged(1, 3, domain.Held))
	if got := kinds(changes(t, author)); got != "comment feed item" {
		t.Errorf("a comment that is liked and then held: %q", got)
	}
	push(t, p, fromComments, liked(postID, ann.ID, 2),
		&domain.ThreadChanged{Post: postID, State: domain.ThreadState{Lock: domain.LockManual}})
	if got := kinds(changes(t, author)); got != "feed like" {
		t.Errorf("a post that is liked and locked: %q", got)
	}
}

// The services' logs are independent, so every interleaving must give the same counts and the same orphans.
func TestLikesInAnyOrder(t *testing.T) {
	state := domain.ThreadState{PinnedAt: began, Lock: domain.LockManual}
	for seed := range uint64(shortrun.Size(24, 3)) {
		logs := map[Source][]domain.EventData{
			fromPosts: {&domain.PostCreated{Post: thePost("title", content(1, 1, domain.Approved, 1))},
				&domain.PostEdited{Post: thePost("edited", content(2, 2, domain.Approved, 2))}},
			fromUsers: {&domain.UserChanged{User: domain.User{ID: bob.ID, Removed: true}}},
			fromComments: {created("text", 1), liked(comID, ann.ID, 1), liked(postID, ann.ID, 1),
				&domain.ThreadChanged{Post: postID, State: state}, liked(postID, bob.ID, 2),
				edited("new", "", 2, 2, 0)},
		}
		p, r := openEmpty(t), rand.New(rand.NewPCG(seed, 0))
		for left := []Source{fromPosts, fromUsers, fromComments}; len(left) > 0; {
			s := left[r.IntN(len(left))]
			n := 1 + r.IntN(len(logs[s]))
			push(t, p, s, logs[s][:n]...)
			logs[s] = logs[s][n:]
			left = slices.DeleteFunc(left, func(s Source) bool { return len(logs[s]) == 0 })
		}
		orphans := func() []domain.Like {
			return allLikes(t, func(at domain.Page) (domain.LikePage, error) {
				return p.OrphanedLikes(t.Context(), at)
			})
		}
		thread := likedThread(t, p)
		if post := thread.Post.Post; post.Likes != 2 || !post.Pinned() || !post.Locked() ||
			thread.Comments[0].Likes != 1 || len(orphans()) != 1 || orphans()[0].User != bob.ID {
			t.Fatalf("seed %d: %+v, orphans %+v", seed, thread, orphans())
		}
		push(t, p, fromComments, deleted(3), &domain.LikeChanged{Like: orphans()[0], Likes: 1})
		if got := orphans(); len(got) != 1 || got[0].Item != comID {
			t.Fatalf("seed %d: after deleting the comment, the orphans are %+v", seed, got)
		}
	}
}

// A read model that fell behind the log loads a snapshot over what it has.
func TestSnapshotDropsRemovedLikes(t *testing.T) {
	p := withPost(t)
	third := domain.NewID(3, began, 9)
	push(t, p, fromComments, created("text", 1), liked(comID, ann.ID, 1), liked(comID, bob.ID, 2),
		liked(comID, third, 3), liked(postID, bob.ID, 1))
	likes := func() []domain.Like {
		return allLikes(t, func(at domain.Page) (domain.LikePage, error) {
			return p.ThreadLikes(t.Context(), postID, at)
		})
	}
	if len(likes()) != 4 {
		t.Fatalf("likes %+v", likes())
	}
	err := p.Load(fromComments, []domain.Event{{Data: created("text", 1)},
		{Data: &domain.LikesReset{Post: postID, Item: postID}},
		{Data: &domain.LikesReset{Post: postID, Item: comID}}, {Data: liked(comID, ann.ID, 1)}})
	if err != nil {
		t.Fatal(err)
	}
	thread := likedThread(t, p)
	bobs, err := p.LikedItems(t.Context(), bob.ID, postID)
	if thread.Post.Post.Likes != 0 || thread.Comments[0].Likes != 1 || len(likes()) != 1 ||
		len(bobs) != 0 || err != nil {
		t.Errorf("%+v has likes %+v; Bob likes %v, %v", thread, likes(), bobs, err)
	}
}

// A rebuild can get a post's likes before the post.
func TestLikeNotificationOfALatePost(t *testing.T) {
	p, like := openEmpty(t), liked(postID, bob.ID, 1)
	like.Like.Notifies = true
	push(t, p, fromComments, like, liked(postID, comID, 2))
	push(t, p, fromPosts, &domain.PostCreated{Post: thePost("title", content(1, 1, domain.Approved, 1))})
	page, err := p.Notices(t.Context(), ann.ID, began, domain.Page{})
	if err != nil || len(page.Notices) != 1 || page.Notices[0].Liker.ID != bob.ID || page.Notices[0].Likes != 2 {
		t.Fatalf("%+v, %v", page, err)
	}
	push(t, p, fromComments, &domain.LikeChanged{Like: like.Like, Likes: 1})
	if n, err := p.Unread(t.Context(), ann.ID, began); n != 0 || err != nil {
		t.Errorf("a like from before format 8 notifies: %d, %v", n, err)
	}
}
