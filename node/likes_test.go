package node

import (
	"testing"

	"github.com/cockroachdb/pebble/v2/vfs"

	"ticketing/domain"
	"ticketing/test/testutil/shortrun"
)

// A restore rebuilds the read model from the shards' state, so this also covers a rebuild.
func TestLikesAndLocksSurviveResharding(t *testing.T) {
	shortrun.Skip(t, "restores a backup with another shard count")
	t.Parallel()
	f := newRaidedForum(t, openShards(t, vfs.NewMem(), 4))
	comment := f.say(0, "A remark about gardens", domain.Approved)
	post, err := f.Services().Posts.Post(t.Context(), f.thread)
	f.check(err)
	for _, u := range f.users {
		for _, item := range []domain.ID{f.thread, comment} {
			f.check(second(f.Services().ThreadState.SetLike(t.Context(), domain.SetLike{Liked: true, Import: true,
				Like: domain.Like{Post: f.thread, Item: item, User: u.ID}})))
		}
	}
	for _, action := range []domain.ThreadAction{domain.PinThread, domain.LockThread} {
		f.check(second(f.Services().ThreadState.ChangeThread(t.Context(),
			domain.ChangeThread{By: f.moderator, Post: post.Ref(), Action: action})))
	}
	for i, shards := range []int{2, 8} {
		f.check(second(f.Services().Users.RemoveUser(t.Context(),
			domain.RemoveUser{User: f.users[i].ID, PasswordHash: townHash()})))
		f.reshard(shards) // the erasure may or may not be in the backup
		want := len(f.users) - i - 1
		eventually(t, "the remaining likes, the pin and the lock are back", func() bool {
			thread, _ := f.query.Thread(t.Context(), domain.Viewer{}, f.thread, domain.Page{})
			likes, err := f.query.ThreadLikes(t.Context(), f.thread, domain.Page{})
			f.check(err)
			p := thread.Post.Post
			return p.Pinned() && p.Locked() && int(p.Likes) == want && len(likes.Likes) == 2*want &&
				len(thread.Comments) == 1 && int(thread.Comments[0].Likes) == want
		})
		_, err := f.Services().Comments.CreateComment(t.Context(), f.draft("Too late"))
		if domain.KindOf(err) != domain.Forbidden {
			t.Errorf("%d shards: a comment in the locked thread gets %v", shards, err)
		}
	}
}
