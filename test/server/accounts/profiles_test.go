package accounts_test

import (
	"strings"
	"testing"

	"ticketing/api"
	"ticketing/domain"
	"ticketing/test/testutil/assert"
	"ticketing/test/testutil/browser"
	"ticketing/test/testutil/testserver"
)

// wantOwnHandle checks that a new member has got their name as their handle, and has a profile there.
func wantOwnHandle(s *testserver.Site, m testserver.Member) testserver.Member {
	s.T.Helper()
	me := must(m.Me(s.Ctx))
	assert.Equal(s.T, "the handle", me.Handle, me.Name)
	s.Get(m.Token(), "/api/profiles/"+me.Name).Want(200)
	return m
}

func setHandle(s *testserver.Site, u testserver.Member, handle string) browser.Response {
	return s.DoJSON(u.Token(), "PUT", "/api/users/me/handle", map[string]any{"handle": handle})
}

func readProfile(s *testserver.Site, reader testserver.Member, handle string) (p api.Profile) {
	s.T.Helper()
	s.Get(reader.Token(), "/api/profiles/"+handle).Want(200).Decode(&p)
	return p
}

func TestChoosingAHandle(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t, testserver.WithShards(2), testserver.WithEmail())
	signUp := map[string]any{"email": "tom@example.org", "password": testserver.Password, "name": "tom", "tokens": true}

	s.DoJSON("", "POST", "/api/users/signup", signUp).Want(201, `"handle":"tom"`)
	tom := wantOwnHandle(s, s.SignIn(credentials("tom@example.org", testserver.Password)))
	bob := wantOwnHandle(s, s.Member("bob"))

	for handle, code := range map[string]string{
		"T0rn":      "taken",
		"t_om":      "taken",
		"tоm":       "invalid",
		"Adm1n":     "reserved",
		"Betreiber": "reserved",
		"kys":       "invalid",
	} {
		setHandle(s, bob, handle).Want(400, `"field":"handle"`, `"code":"`+code+`"`)
		s.DoJSON("", "POST", "/api/users/signup", map[string]any{
			"email":    "cy@example.org",
			"password": testserver.Password,
			"handle":   handle,
			"tokens":   true,
		}).Want(400, `"field":"handle"`, `"code":"`+code+`"`)
	}

	s.DoJSON("", "POST", "/api/users/signup", map[string]any{
		"email":    "secret@example.org",
		"password": testserver.Password,
		"tokens":   true,
	}).Want(201, `"handle":"user_`)
	s.Do(bob.Token(), "POST", "/account/handle", "handle=%40T0M").Want(400, `value="@T0M"`, "already taken")

	post := wantPublic(s, s.Post(tom, "", "Gardens"))
	s.Get("", "/api/feed").Want(200, `"handle":"tom"`)
	setHandle(s, tom, "Thomas").Want(200)
	for _, path := range []string{"/api/feed", "/api/feed/" + post, "/api/posts/" + post, "/api/search?q=gardens",
		"/api/users/me", "/api/users/names?ids=" + tom.ID.String(), "/api/profiles/thomas"} {
		s.Get(tom.Token(), path).Want(200, `"handle":"Thomas"`)
	}

	s.DoJSON(tom.Token(), "POST", "/api/posts/"+post+"/comments", map[string]any{"text": "Hello"}).
		Want(201, `"handle":"Thomas"`)
	s.Get("", "/u/tom").Want(404)
	setHandle(s, bob, "tom").Want(400, "taken")
	setHandle(s, tom, "tom").Want(200)
	s.Do(tom.Token(), "POST", "/account/handle", "handle=%40tommy").WantRedirect()
	setHandle(s, tom, "tomas").Want(429)
	setHandle(s, bob, "tomas").Want(200)
}

func TestModeratorResetsHandleWithName(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t, testserver.WithShards(2), testserver.WithEmail())
	u := wantOwnHandle(s, s.Member("rude"))
	s.DoJSON(s.Operator.Token(), "POST", "/api/users/"+u.ID.String()+"/name", map[string]any{}).
		Want(200, `"handle":"user_`)
	setHandle(s, u, "rude").Want(400, "after a moderator has approved")
}

func TestSSOAccountGetsAHandle(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t, testserver.WithShards(2), testserver.WithEmail())
	app := s.App("Garden Club")
	handles := map[string]bool{}

	for _, subject := range []string{"1", "2", "1"} {
		u := s.SignIn(s.Assertion(app, subject, map[string]any{"name": "Иван"}))
		handles[s.Get(u.Token(), "/api/users/me").Want(200, `"handle":"ivan`).Field("handle")] = true
	}
	if len(handles) != 2 {
		t.Errorf("two accounts have the handles %v", handles)
	}
}

func TestProfileShowsOnlyReadableContent(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t, testserver.WithShards(2), testserver.WithEmail())
	ann := wantOwnHandle(s, s.Member("ann"))
	spy := wantOwnHandle(s, s.Member("spy"))
	lurker := wantOwnHandle(s, s.Member("lurker"))
	outsider := wantOwnHandle(s, s.Member("outsider"))
	s.CreateSpace("chess")
	s.Join(s.Verify(ann), "moderator", "chess")
	s.Join(s.Verify(spy), "member", "chess")
	s.Join(s.Verify(lurker), "member", "chess")

	public := wantPublic(s, s.Post(ann, "", "Gardens"))
	s.DoJSON(ann.Token(), "POST", "/api/posts/"+public+"/comments", map[string]any{"text": "See bit.ly/x"}).Want(201)
	s.DoJSON(ann.Token(), "POST", "/api/posts/"+public+"/comments", map[string]any{"text": "Roses"}).Want(201)
	for _, u := range []testserver.Member{ann, spy} {
		private := map[string]any{"title": "Zugzwang", "body": u.Email, "space": "chess"}
		s.DoJSON(u.Token(), "POST", "/api/posts", private).Want(201)
	}

	assert.Equal(t, "ann's posts", readProfile(s, lurker, "ann").PostCount, 2)
	assert.Equal(t, "ann's comments", readProfile(s, lurker, "ann").CommentCount, 1)
	assert.Equal(t, "the spy's posts", readProfile(s, lurker, "spy").PostCount, 1)
	s.Get(ann.Token(), "/api/users/me/comments").Want(200, `"held"`)
	s.Get(lurker.Token(), "/u/ann").Want(200, "Zugzwang", "Moderator of").Lacks("bit.ly")
	s.Do(spy.Token(), "POST", "/api/spaces/chess/leave", "")

	for _, reader := range []testserver.Caller{s.Client("", ""), outsider} {
		s.Get(reader.Token(), "/u/ANN").Want(200, "Gardens", "Roses").Lacks("Zugzwang", "chess", "bit.ly")
		s.Get(reader.Token(), "/api/profiles/ann").Want(200, `"postCount":1,"commentCount":1`).
			Lacks("chess", "moderat", "example.org")
		unknown := s.Get(reader.Token(), "/api/profiles/nobody").Want(404).Field("detail")
		for _, hidden := range []string{"spy", "lurker"} {
			s.Get(reader.Token(), "/api/profiles/"+hidden).Want(404, unknown)
			s.Get(reader.Token(), "/u/"+hidden).Want(404)
		}
	}

	s.Do(outsider.Token(), "PUT", "/api/users/me/mutes/"+lurker.ID.String(), "").Want(404)
	readProfile(s, ann, "lurker")

	s.Do(ann.Token(), "DELETE", "/api/posts/"+public, "", "If-Match", "*")
	assert.Equal(t, "comments after the post's deletion", readProfile(s, ann, "ann").CommentCount, 0)
}

func TestModeratorBadgeIsCurrent(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t, testserver.WithShards(2), testserver.WithEmail())
	ann := wantOwnHandle(s, s.Member("ann"))
	s.CreateSpace("chess")
	s.Join(s.Verify(ann), "member", "chess")

	wantPublic(s, s.Post(ann, "", "Gardens"))
	s.Do(ann.Token(), "POST", "/api/posts", `{"title":"Zugzwang","body":"?","space":"chess"}`).Want(201)
	wantBadges := func(inDefault, inChess bool) {
		t.Helper()
		for path, badge := range map[string]bool{"/api/feed": inDefault, "/api/feed?space=chess": inChess} {
			feed := s.Get(ann.Token(), path).Want(200, `"approved"`)
			assert.Equal(t, "the badge in "+path, strings.Contains(feed.Body, `"moderator":true`), badge)
		}
	}

	wantBadges(false, false)
	for _, role := range []string{"moderator", "member"} {
		s.Join(ann, role, "chess")
		wantBadges(false, role == "moderator")
	}

	s.DoJSON(s.Operator.Token(), "POST", "/api/users/"+ann.ID.String()+"/roles",
		map[string]any{"roles": []string{"moderator"}}).Want(200)
	wantBadges(true, true)
}

func TestMutes(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t, testserver.WithShards(2), testserver.WithEmail())
	ann := wantOwnHandle(s, s.Member("ann"))
	bob := wantOwnHandle(s, s.Member("bob"))
	mutes := func() int {
		s.WaitIdle()
		return len(must(s.Node.Services().Profiles.Mutes(s.Ctx, ann.ID)))
	}

	s.Do(ann.Token(), "PUT", "/api/users/me/mutes/"+ann.ID.String(), "").Want(409)
	s.Do(ann.Token(), "PUT", "/api/users/me/mutes/"+bob.ID.String(), "").Want(204)
	s.Do(ann.Token(), "POST", "/account/mutes", "muted=1&next=/u/bob&user="+bob.ID.String()).WantRedirect()
	assert.Equal(t, "mutes after muting twice", mutes(), 1)
	for _, path := range []string{"/api/users/me/mutes", "/api/users/me/export", "/account"} {
		s.Get(ann.Token(), path).Want(200, bob.ID.String())
		s.Get(bob.Token(), path).Want(200).Lacks(ann.ID.String())
	}

	s.Get(ann.Token(), "/u/bob").Want(200, "Stop ignoring")
	if !readProfile(s, ann, "bob").Muted || readProfile(s, bob, "bob").Muted {
		t.Error("the profile does not show the mute to ann alone")
	}

	s.Do(ann.Token(), "DELETE", "/api/users/me/mutes/"+bob.ID.String(), "").Want(204)
	assert.Equal(t, "mutes after unmuting", mutes(), 0)
	s.Do(ann.Token(), "PUT", "/api/users/me/mutes/"+bob.ID.String(), "").Want(204)
	assert.Equal(t, "mutes after muting again", mutes(), 1)

	post := wantPublic(s, s.Post(ann, "", "Gardens"))
	s.DoJSON(ann.Token(), "DELETE", "/api/users/me", passwordProof).Want(200)
	assert.Equal(t, "mutes of a deleted account", mutes(), 0)
	s.Get("", "/api/feed/"+post).Want(200).Lacks("handle")
	s.Get("", "/u/ann").Want(404)
	setHandle(s, bob, "ann").Want(400, "taken")
}

func TestAvatarImage(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t, testserver.WithShards(2), testserver.WithEmail())
	path := "/avatars/" + domain.ID{0, 1}.String() + ".svg?name="
	r := s.Get("", path+"%3C%C3%A9").Want(200, ">É</text>")
	assert.Equal(t, "the type", r.Header.Get("Content-Type"), "image/svg+xml")
	assert.Contains(t, "Cache-Control", r.Header.Get("Cache-Control"), "immutable")
	assert.Equal(t, "the resource policy", r.Header.Get("Cross-Origin-Resource-Policy"), "cross-origin")

	s.Get("", "/avatars/ann.svg").Want(404)
}
