package spaces_test

import (
	"errors"
	"net/url"
	"strconv"
	"strings"
	"testing"
	"time"

	"ticketing/client"
	"ticketing/domain"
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
	s := newSite(t)
	ada, moe := s.person("ada", "member", "chess"), s.person("moe", "moderator", "chess")
	hook := must(s.Operator.CreateWebhook(s.ctx, client.NewWebhook{Space: "chess",
		Events: &[]string{domain.HookThreadLocked, domain.HookThreadUnlocked, domain.HookThreadPinned}}))
	post := s.post(ada, "chess", "A sharp opening")
	comment, newer := s.comment(ada, post.ID, "A sharp reply"), s.post(ada, "chess", "A newer opening")
	s.equal("a member locks", statusOf(ada.LockPost(s.ctx, post.ID)), 403)

	must(moe.PinPost(s.ctx, post.ID))
	must(moe.LockPost(s.ctx, post.ID))
	locked := must(moe.LockPost(s.ctx, post.ID))
	s.equal("the post", []any{locked.Pinned, locked.Locked, locked.Version}, []any{true, true, post.Version})
	s.equal("a comment", isLocked(ada.CreateComment(s.ctx, "", post.ID, domain.ID{}, "One more thing")), true)
	s.equal("editing a comment", isLocked(ada.EditComment(s.ctx, post.ID, comment.ID, "*", "Sharper")), true)
	s.equal("editing the post", isLocked(ada.EditPost(s.ctx, post.ID, "*", "Sharper", "Sharper")), true)
	status, page := s.request(ada.Token(), "POST", "/posts/"+post.ID.String()+"/comments", "text=My+last+word")
	s.equal("the form", []any{status, strings.Contains(page, "has locked this topic"),
		strings.Contains(page, "My last word")}, []any{403, true, true})
	must(ada.LikeComment(s.ctx, post.ID, comment.ID))
	must(moe.CreateComment(s.ctx, "", post.ID, domain.ID{}, "Locked for a while."))
	must(moe.EditComment(s.ctx, post.ID, comment.ID, "*", "A mild reply"))
	must(moe.EditPost(s.ctx, post.ID, "*", "A mild opening", "A mild opening"))
	must(ada.DeleteComment(s.ctx, post.ID, comment.ID, "*"))
	feed := must(s.as(ada.Token(), "chess").Feed(s.ctx, client.Page{Position: locked.Position})).Items
	s.equal("the first post", feed[0].ID, newer.ID)
	s.equal("the edited post", []any{feed[1].Title, feed[1].Pinned, feed[1].Locked}, "[A mild opening true true]")

	must(moe.UnpinPost(s.ctx, post.ID))
	open := must(moe.UnlockPost(s.ctx, post.ID))
	s.equal("the reopened post", []any{open.Pinned, open.Locked}, []any{false, false})
	must(ada.CreateComment(s.ctx, "", post.ID, domain.ID{}, "Thank you"))
	var events []string
	for _, e := range must(s.Operator.WebhookEvents(s.ctx, hook.ID, 0, client.Page{})).Items {
		events = append(events, e.Event.Type)
	}
	s.equal("webhook events", events, []string{"thread.pinned", "thread.locked", "thread.unlocked"})
}

// oldPost adds a published post that is ten days old.
func (s *site) oldPost(by person, space string) domain.ID {
	at := time.Now().UTC().AddDate(0, 0, -10).Truncate(time.Millisecond)
	services := s.Node.Services()
	made := must(services.Posts.CreatePost(s.ctx, domain.CreatePost{ID: domain.NewID(1, at, uint64(len(space))),
		Author: domain.Author{ID: by.id, Name: "ada"}, Title: "Old news", Body: "Old news", Dated: at, Space: space,
		Standing: &domain.Standing{By: by.id, Status: domain.Approved}}))
	must(0, services.Query.Wait(s.ctx, made.Position))
	return made.ID
}

func TestLockByAge(t *testing.T) {
	t.Parallel()
	s := newSite(t)
	ada := s.person("ada", "member", "chess")
	inSite, inChess := s.oldPost(ada, ""), s.oldPost(ada, "chess")
	comment := s.comment(ada, inSite, "Still open")
	expect := func(what string, post domain.ID, space string, want bool) {
		t.Helper()
		feed := must(s.as(ada.Token(), space).Feed(s.ctx, client.Page{})).Items
		s.equal(what, []bool{feed[0].Locked, must(ada.Post(s.ctx, post)).Locked,
			must(ada.Thread(s.ctx, post, client.Page{})).Post.Locked}, []bool{want, want, want})
		if want {
			s.equal(what, isLocked(ada.CreateComment(s.ctx, "", post, domain.ID{}, what)), true)
		} else {
			s.comment(ada, post, what)
		}
	}
	setSpace := func(form string) {
		status, _ := s.request(s.Operator.Token(), "POST", "/spaces/chess/settings", "name=Chess&"+form)
		s.equal(form, status, 303)
	}
	expect("off by default", inSite, "", false)
	must(ada.Feed(s.ctx, client.Page{})) // fills the cache

	site := must(s.Operator.ChangeSite(s.ctx, client.AnyVersion, client.SiteChange{AutoLockDays: new(9)}))
	expect("the site's setting", inSite, "", true)
	s.equal("editing a comment", isLocked(ada.EditComment(s.ctx, inSite, comment.ID, "*", "Changed")), true)
	s.equal("editing the post", isLocked(ada.EditPost(s.ctx, inSite, "*", "Changed", "Changed")), true)
	expect("inherited by a space", inChess, "chess", true)
	setSpace("autoLockDays=11")
	expect("the space's own age", inChess, "chess", false)
	setSpace("autoLockDays=1&neverAutoLock=1")
	expect("never in this space", inChess, "chess", false)
	must(s.Operator.UnlockPost(s.ctx, inSite))
	expect("unlocked by a moderator", inSite, "", false)

	form := url.Values{"version": {strconv.FormatUint(site.Version, 10)}, "autoLockDays": {"3651"}}
	status, page := s.request(s.Operator.Token(), "POST", "/site", form.Encode())
	s.equal("too many days", []any{status, strings.Contains(page, `value="3651"`)}, []any{400, true})
	form.Set("autoLockDays", "30")
	s.request(s.Operator.Token(), "POST", "/site", form.Encode())
	s.equal("the site's form", must(s.Operator.Site(s.ctx)).AutoLockDays, 30)
	s.equal("a negative age",
		statusOf(s.Operator.ChangeSpace(s.ctx, "chess", domain.SpaceChange{AutoLockDays: new(-2)})), 400)
}
