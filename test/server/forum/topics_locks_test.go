package forum_test

import (
	"errors"
	"net/url"
	"strconv"
	"testing"

	"ticketing/client"
	"ticketing/domain"
	"ticketing/test/testutil/assert"
	"ticketing/test/testutil/testserver"
)

// isLocked reports whether a request was refused because of a lock. Any other error ends the test.
func isLocked(_ any, err error) bool {
	if e, ok := errors.AsType[*client.Error](err); ok && e.Status == 403 && e.Code == domain.CodeThreadLocked {
		return true
	}
	return must(false, err)
}

func TestStoryPinAndLock(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t, testserver.WithSpaces("chess"))
	ada := s.MemberOf("ada", "member", "chess")
	moe := s.MemberOf("moe", "moderator", "chess")
	hook := must(s.Operator.CreateWebhook(s.Ctx, client.NewWebhook{
		Space:  "chess",
		Events: &[]string{domain.HookThreadLocked, domain.HookThreadUnlocked, domain.HookThreadPinned},
	}))
	post := s.Post(ada, "chess", "A sharp opening")
	comment := s.Comment(ada, post.ID, "A sharp reply")
	newer := s.Post(ada, "chess", "A newer opening")

	assert.Equal(t, "a member locks", testserver.StatusOf(ada.LockPost(s.Ctx, post.ID)), 403)

	must(moe.PinPost(s.Ctx, post.ID))
	must(moe.LockPost(s.Ctx, post.ID))
	locked := must(moe.LockPost(s.Ctx, post.ID))
	assert.Equal(t, "the post is pinned", locked.Pinned, true)
	assert.Equal(t, "the post is locked", locked.Locked, true)
	assert.Equal(t, "the post's version", locked.Version, post.Version)
	assert.Equal(t, "a comment", isLocked(ada.CreateComment(s.Ctx, "", post.ID, domain.ID{}, "One more thing")), true)
	assert.Equal(t, "editing a comment", isLocked(ada.EditComment(s.Ctx, post.ID, comment.ID, "*", "Sharper")), true)
	assert.Equal(t, "editing the post", isLocked(ada.EditPost(s.Ctx, post.ID, "*", "Sharper", "Sharper")), true)
	s.Do(ada.Token(), "POST", "/posts/"+post.ID.String()+"/comments", "text=My+last+word").
		Want(403, "has locked this topic", "My last word")
	must(ada.LikeComment(s.Ctx, post.ID, comment.ID))
	must(moe.CreateComment(s.Ctx, "", post.ID, domain.ID{}, "Locked for a while."))
	must(moe.EditComment(s.Ctx, post.ID, comment.ID, "*", "A mild reply"))
	must(moe.EditPost(s.Ctx, post.ID, "*", "A mild opening", "A mild opening"))
	must(ada.DeleteComment(s.Ctx, post.ID, comment.ID, "*"))
	feed := must(s.In("chess", ada).Feed(s.Ctx, client.Page{Position: locked.Position})).Items
	assert.Equal(t, "the first post", feed[0].ID, newer.ID)
	assert.Equal(t, "the edited post's title", feed[1].Title, "A mild opening")
	assert.Equal(t, "the edited post is pinned", feed[1].Pinned, true)
	assert.Equal(t, "the edited post is locked", feed[1].Locked, true)

	must(moe.UnpinPost(s.Ctx, post.ID))
	open := must(moe.UnlockPost(s.Ctx, post.ID))
	assert.Equal(t, "the reopened post is pinned", open.Pinned, false)
	assert.Equal(t, "the reopened post is locked", open.Locked, false)

	must(ada.CreateComment(s.Ctx, "", post.ID, domain.ID{}, "Thank you"))
	var events []string
	for _, e := range must(s.Operator.WebhookEvents(s.Ctx, hook.ID, 0, client.Page{})).Items {
		events = append(events, e.Event.Type)
	}
	assert.Equal(t, "webhook events", events, []string{"thread.pinned", "thread.locked", "thread.unlocked"})
}

func TestLockByAge(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t, testserver.WithSpaces("chess"))
	ada := s.MemberOf("ada", "member", "chess")
	inSite := oldPost(s, ada, "")
	inChess := oldPost(s, ada, "chess")
	comment := s.Comment(ada, inSite, "Still open")

	wantLocked := func(what string, post domain.ID, space string, want bool) {
		t.Helper()
		feed := must(s.In(space, ada).Feed(s.Ctx, client.Page{})).Items
		assert.Equal(t, what, []bool{feed[0].Locked, must(ada.Post(s.Ctx, post)).Locked,
			must(ada.Thread(s.Ctx, post, client.Page{})).Post.Locked}, []bool{want, want, want})
		if want {
			assert.Equal(t, what, isLocked(ada.CreateComment(s.Ctx, "", post, domain.ID{}, what)), true)
		} else {
			s.Comment(ada, post, what)
		}
	}

	setSpace := func(form string) {
		s.Do(s.Operator.Token(), "POST", "/spaces/chess/settings", "name=Chess&"+form).WantRedirect()
	}

	wantLocked("off by default", inSite, "", false)
	must(ada.Feed(s.Ctx, client.Page{})) // fills the cache

	site := must(s.Operator.ChangeSite(s.Ctx, client.AnyVersion, client.SiteChange{AutoLockDays: new(9)}))
	wantLocked("the site's setting", inSite, "", true)
	assert.Equal(t, "editing a comment", isLocked(ada.EditComment(s.Ctx, inSite, comment.ID, "*", "Changed")), true)
	assert.Equal(t, "editing the post", isLocked(ada.EditPost(s.Ctx, inSite, "*", "Changed", "Changed")), true)
	wantLocked("inherited by a space", inChess, "chess", true)
	setSpace("autoLockDays=11")
	wantLocked("the space's own age", inChess, "chess", false)
	setSpace("autoLockDays=1&neverAutoLock=1")
	wantLocked("never in this space", inChess, "chess", false)

	must(s.Operator.UnlockPost(s.Ctx, inSite))
	wantLocked("unlocked by a moderator", inSite, "", false)

	form := url.Values{"version": {strconv.FormatUint(site.Version, 10)}, "autoLockDays": {"3651"}}
	s.Do(s.Operator.Token(), "POST", "/site", form.Encode()).Want(400, `value="3651"`)
	form.Set("autoLockDays", "30")
	s.Do(s.Operator.Token(), "POST", "/site", form.Encode())
	assert.Equal(t, "the site's form", must(s.Operator.Site(s.Ctx)).AutoLockDays, 30)
	assert.Equal(t, "a negative age",
		testserver.StatusOf(s.Operator.ChangeSpace(s.Ctx, "chess", domain.SpaceChange{AutoLockDays: new(-2)})), 400)
}
