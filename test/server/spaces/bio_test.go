package spaces_test

import (
	"net/url"
	"strings"
	"testing"
	"time"

	"ticketing/domain"
)

func TestBio(t *testing.T) {
	t.Parallel()
	s := newSite(t)
	ann, bob := s.person("Ann", "member", "chess"), s.person("Bob", "moderator", "chess")
	s.post(ann, domain.FirstSpace, "Hello")
	s.equal("the rule", s.Do(t, s.Operator.Token(), "PUT", "/api/conditions", `{"config": {"rules": [
		{"name": "Casinos", "action": "hold", "when": {"field": "text", "op": "containsWord", "value": ["casino"]}}]}}`).Status, 200)

	s.pageShows(ann.Token(), "en", "/account/profile", `name="bio"`)
	s.equal("after saving", s.redirect(ann.Token(), "/account/profile",
		url.Values{"name": {"Ann Lee"}, "bio": {"I play <b>chess</b>."}}), "/u/ann")
	s.pageShows(bob.Token(), "en", "/u/ann", "Ann Lee", "I play &lt;b&gt;chess&lt;/b&gt;.")

	for _, bio := range []string{"Visit my casino.", strings.Repeat("a", domain.MaxBio+1), "a\x00b"} {
		s.equal("refusing "+bio, statusOf(ann.SetBio(s.ctx, bio)), 400)
	}
	s.equal("a space's moderator", statusOf(nil, bob.RemoveBio(s.ctx, ann.id)), 403)
	s.equal("the bio", must(ann.Profile(s.ctx, "ann")).Bio, "I play <b>chess</b>.")

	s.expect(ann.Token(), "GET", "/api/users/me", "", 200, `"bio":"I play`)

	s.pageShows(s.Operator.Token(), "en", "/u/ann", "Remove bio")
	report := s.Do(t, bob.Token(), "POST", "/api/users/"+ann.id.String()+"/report", `{"text":"The bio."}`)
	ticket, account := "/queue/"+report.Field("ticket"), "/people/"+ann.id.String()
	for _, path := range []string{ticket, account} {
		s.pageShows(s.Operator.Token(), "en", path, "I play &lt;b&gt;chess", "Remove bio")
	}
	s.equal("after the removal", s.redirect(s.Operator.Token(), account+"/bio?back="+ticket, nil), ticket)
	s.pageShows(ann.Token(), "en", "/dashboard", "A moderator removed your bio")
	s.expect(ann.Token(), "GET", "/api/users/me/notices", "", 200, `"kind":"profile"`, `"unread":1`)
	for _, bio := range []string{"I play <b>chess</b>.", "i  PLAY <b>chess</b>!"} {
		s.equal("saving again "+bio, statusOf(ann.SetBio(s.ctx, bio)), 400)
	}
	s.equal("the removed bio", must(s.Operator.Profile(s.ctx, "ann")).Bio, "")
	must(ann.SetBio(s.ctx, "I play go."))

	ban := `{"until":"` + time.Now().Add(time.Hour).Format(time.RFC3339) + `","reason":"Spam."}`
	s.expect(s.Operator.Token(), "POST", "/api/users/"+ann.id.String()+"/suspend", ban, 200)
	s.expect(ann.Token(), "GET", "/api/users/me", "", 200, `"suspension"`)
}
