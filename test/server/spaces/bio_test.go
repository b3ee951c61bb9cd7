package spaces_test

import (
	"net/url"
	"strings"
	"testing"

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

	s.pageShows(s.Operator.Token(), "en", "/u/ann", "Remove bio")
	must(0, s.Operator.RemoveBio(s.ctx, ann.id))
	s.equal("the removed bio", must(s.Operator.Profile(s.ctx, "ann")).Bio, "")
}
