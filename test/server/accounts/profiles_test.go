package accounts_test

import (
	"encoding/json"
	"strings"
	"testing"

	"ticketing/api"
	"ticketing/client"
	"ticketing/domain"
)

func (r response) has(texts ...string) response {
	r.t.Helper()
	for _, text := range texts {
		if absent, ok := strings.CutPrefix(text, "!"); strings.Contains(r.Body, absent) == ok {
			r.t.Errorf("want %q in: %.2000s", text, r.Body)
		}
	}
	return r
}

// named signs up a user whose name and handle are the given word.
func (s *server) named(name string) user {
	s.t.Helper()
	email := name + "@example.org"
	s.do("", "POST", "/api/users/signup", object{"email": email, "password": password, "name": name,
		"tokens": true}).want(201).has(`"handle":"` + name + `"`)
	u := s.signIn(object{"email": email, "password": password})
	s.do(u.token, "GET", "/api/profiles/"+name, nil).want(200)
	return u
}

func (s *server) setHandle(u user, handle string) response {
	return s.do(u.token, "PUT", "/api/users/me/handle", object{"handle": handle})
}

func (s *server) profile(reader user, handle string) (p api.Profile) {
	s.t.Helper()
	must(0, json.Unmarshal([]byte(s.do(reader.token, "GET", "/api/profiles/"+handle, nil).want(200).Body), &p))
	return p
}

func TestChoosingAHandle(t *testing.T) {
	s := newServer(t)
	tom, bob := s.named("tom"), s.named("bob")
	for handle, code := range map[string]string{"T0rn": "taken", "t_om": "taken", "tоm": "invalid", "Adm1n": "reserved",
		"Betreiber": "reserved", "kys": "invalid"} {
		s.setHandle(bob, handle).want(400).has(`"field":"handle"`, `"code":"`+code+`"`)
		s.do("", "POST", "/api/users/signup", object{"email": "cy@example.org", "password": password,
			"handle": handle, "tokens": true}).want(400).has(`"field":"handle"`, `"code":"`+code+`"`)
	}
	s.do("", "POST", "/api/users/signup", object{"email": "secret@example.org", "password": password,
		"tokens": true}).want(201).has(`"handle":"user_`)
	s.do(bob.token, "POST", "/account/handle", "handle=%40T0M").want(400).has(`value="@T0M"`, "already taken")

	post := s.publish(tom, "Gardens")
	s.do("", "GET", "/api/feed", nil).has(`"handle":"tom"`)
	s.setHandle(tom, "Thomas").want(200)
	for _, path := range []string{"/api/feed", "/api/feed/" + post, "/api/posts/" + post, "/api/search?q=gardens",
		"/api/users/me", "/api/users/names?ids=" + tom.id, "/api/profiles/thomas"} {
		s.do(tom.token, "GET", path, nil).want(200).has(`"handle":"Thomas"`)
	}
	s.do(tom.token, "POST", "/api/posts/"+post+"/comments", object{"text": "Hello"}).want(201).has(`"handle":"Thomas"`)
	s.do("", "GET", "/u/tom", nil).want(404)
	s.setHandle(bob, "tom").want(400).has("taken")
	s.setHandle(tom, "tom").want(200)
	s.do(tom.token, "POST", "/account/handle", "handle=%40tommy").want(303)
	s.setHandle(tom, "tomas").want(429)
	s.setHandle(bob, "tomas").want(200)
}

func TestModeratorResetsHandleWithName(t *testing.T) {
	s := newServer(t)
	u := s.named("rude")
	s.do(s.Operator.Token(), "POST", "/api/users/"+u.id+"/name", object{}).want(200).has(`"handle":"user_`)
	s.setHandle(u, "rude").want(400).has("after a moderator has approved")
}

func TestSSOAccountGetsAHandle(t *testing.T) {
	s := newServer(t)
	handles := map[string]bool{}
	for _, subject := range []string{"1", "2", "1"} {
		u := s.signIn(s.assertion(subject, object{"name": "Иван"}))
		handles[s.do(u.token, "GET", "/api/users/me", nil).has(`"handle":"ivan`).Field("handle")] = true
	}
	if len(handles) != 2 {
		t.Errorf("two accounts have the handles %v", handles)
	}
}

func TestProfileShowsOnlyReadableContent(t *testing.T) {
	s := newServer(t)
	ann, spy, lurker, outsider := s.named("ann"), s.named("spy"), s.named("lurker"), s.named("outsider")
	s.join("chess", ann, spy, lurker)
	must(s.Operator.SetSpaceMember(t.Context(), "chess", client.NewSpaceMember{Email: ann.email, Role: "moderator"}))
	public := s.publish(ann, "Gardens")
	s.do(ann.token, "POST", "/api/posts/"+public+"/comments", object{"text": "See bit.ly/x"}).want(201)
	s.do(ann.token, "POST", "/api/posts/"+public+"/comments", object{"text": "Roses"}).want(201)
	for _, u := range []user{ann, spy} {
		s.do(u.token, "POST", "/api/posts", object{"title": "Zugzwang", "body": u.email, "space": "chess"}).want(201)
	}
	s.equal("ann's posts", s.profile(lurker, "ann").PostCount, 2)
	s.equal("ann's comments", s.profile(lurker, "ann").CommentCount, 1)
	s.equal("the spy's posts", s.profile(lurker, "spy").PostCount, 1)
	s.do(ann.token, "GET", "/api/users/me/comments", nil).has(`"held"`)
	s.do(lurker.token, "GET", "/u/ann", nil).want(200).has("Zugzwang", "Moderator of", "!bit.ly")
	s.do(spy.token, "POST", "/api/spaces/chess/leave", nil)

	for _, reader := range []user{{}, outsider} {
		s.do(reader.token, "GET", "/u/ANN", nil).want(200).has("Gardens", "Roses", "!Zugzwang", "!chess", "!bit.ly")
		s.do(reader.token, "GET", "/api/profiles/ann", nil).has(`"postCount":1,"commentCount":1`, "!chess", "!moderat",
			"!example.org")
		unknown := s.do(reader.token, "GET", "/api/profiles/nobody", nil).want(404).Field("detail")
		for _, hidden := range []string{"spy", "lurker"} {
			s.do(reader.token, "GET", "/api/profiles/"+hidden, nil).want(404).has(unknown)
			s.do(reader.token, "GET", "/u/"+hidden, nil).want(404)
		}
	}
	s.do(outsider.token, "PUT", "/api/users/me/mutes/"+lurker.id, nil).want(404)
	s.profile(ann, "lurker")

	s.do(ann.token, "DELETE", "/api/posts/"+public, nil, "If-Match", "*")
	s.equal("comments after the post's deletion", s.profile(ann, "ann").CommentCount, 0)
}

func TestModeratorBadgeIsCurrent(t *testing.T) {
	s := newServer(t)
	ann := s.named("ann")
	s.join("chess", ann)
	s.publish(ann, "Gardens")
	s.do(ann.token, "POST", "/api/posts", object{"title": "Zugzwang", "body": "?", "space": "chess"}).want(201)
	expect := func(inDefault, inChess bool) {
		t.Helper()
		for path, badge := range map[string]bool{"/api/feed": inDefault, "/api/feed?space=chess": inChess} {
			feed := s.do(ann.token, "GET", path, nil)
			feed.has(`"approved"`)
			s.equal("the badge in "+path, strings.Contains(feed.Body, `"moderator":true`), badge)
		}
	}
	expect(false, false)
	for _, role := range []string{"moderator", "member"} {
		must(s.Operator.SetSpaceMember(t.Context(), "chess", client.NewSpaceMember{Email: ann.email, Role: role}))
		expect(false, role == "moderator")
	}
	s.do(s.Operator.Token(), "POST", "/api/users/"+ann.id+"/roles", object{"roles": []string{"moderator"}}).want(200)
	expect(true, true)
}

func TestMutes(t *testing.T) {
	s := newServer(t)
	ann, bob := s.named("ann"), s.named("bob")
	mutes := func() int {
		s.WaitIdle()
		return len(must(s.Node.Services().Profiles.Mutes(t.Context(), must(domain.ParseID(ann.id)))))
	}
	s.do(ann.token, "PUT", "/api/users/me/mutes/"+ann.id, nil).want(409)
	s.do(ann.token, "PUT", "/api/users/me/mutes/"+bob.id, nil).want(204)
	s.do(ann.token, "POST", "/account/mutes", "muted=1&next=/u/bob&user="+bob.id).want(303)
	s.equal("mutes after muting twice", mutes(), 1)
	for _, path := range []string{"/api/users/me/mutes", "/api/users/me/export", "/account"} {
		s.do(ann.token, "GET", path, nil).want(200).has(bob.id)
		s.do(bob.token, "GET", path, nil).want(200).has("!" + ann.id)
	}
	s.do(ann.token, "GET", "/u/bob", nil).has("Stop ignoring")
	if !s.profile(ann, "bob").Muted || s.profile(bob, "bob").Muted {
		t.Error("the profile does not show the mute to ann alone")
	}
	s.do(ann.token, "DELETE", "/api/users/me/mutes/"+bob.id, nil).want(204)
	s.equal("mutes after unmuting", mutes(), 0)
	s.do(ann.token, "PUT", "/api/users/me/mutes/"+bob.id, nil).want(204)
	s.equal("mutes after muting again", mutes(), 1)

	post := s.publish(ann, "Gardens")
	s.remove(ann)
	s.equal("mutes of a deleted account", mutes(), 0)
	s.do("", "GET", "/api/feed/"+post, nil).want(200).has("!handle")
	s.do("", "GET", "/u/ann", nil).want(404)
	s.setHandle(bob, "ann").want(400).has("taken")
}

func TestAvatarImage(t *testing.T) {
	s := newServer(t)
	path := "/avatars/" + domain.ID{0, 1}.String() + ".svg?name="
	r := s.do("", "GET", path+"%3C%C3%A9", nil).want(200).has(">É</text>")
	if r.Header.Get("Content-Type") != "image/svg+xml" || !strings.Contains(r.Header.Get("Cache-Control"), "immutable") ||
		r.Header.Get("Cross-Origin-Resource-Policy") != "cross-origin" {
		t.Errorf("the headers are %v", r.Header)
	}
	s.do("", "GET", "/avatars/ann.svg", nil).want(404)
}
