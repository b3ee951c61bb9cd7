package gateway

import (
	"strings"
	"testing"
	"time"

	"ticketing/domain"
	"ticketing/gateway/edge"
)

// The routes that opt in treat a visitor as they do in a public forum, and all others ask the visitor to sign in.
func TestPrivateForumClosesEveryRoute(t *testing.T) {
	t.Parallel()
	public, private := newSite(t), newSite(t)
	private.signedIn("owner", domain.RoleOperator).do("PATCH", "/api/site", `{"private":true}`).want(200)
	logins := map[*site]form{}
	for _, s := range []*site{public, private} {
		b := s.browser()
		logins[s] = form{browser: b, token: b.token("/login")}
	}

	for _, r := range allRoutes(t) {
		want := signInFirst
		switch {
		case r.NonMembers && (r.Publishes || r.Access > edge.User):
			t.Errorf("%s %s lets non-members publish or moderate", r.Method, r.Pattern)
		case r.NonMembers:
			want = public.anonymous().tries(logins[public], r.Method, r.Pattern)
		case strings.HasPrefix(r.Pattern, "/api/embed/") && r.Access == edge.Anyone:
			private.anonymous().do(r.Method, r.Pattern, "").want(404)
			continue
		}

		if got := private.anonymous().tries(logins[private], r.Method, r.Pattern); got != want {
			t.Errorf("%s %s: a visitor is %s, want %s", r.Method, r.Pattern, got, want)
		}
	}
}

// Every email that quotes content asks PrincipalIn whether its recipient can read it.
func TestRecipientsInAPrivateForum(t *testing.T) {
	t.Parallel()
	s := newSite(t)
	s.m.spaces.all = []domain.Space{{Slug: "open", Name: "Open", Public: true}}
	s.signedIn("owner", domain.RoleOperator).do("PATCH", "/api/site", `{"private":true}`).want(200)
	ban := domain.Suspension{Until: s.clock.now().Add(time.Hour)}

	for _, tc := range []struct {
		name  string
		user  domain.User
		reads bool
	}{
		{"a member", domain.User{}, true},
		{"a guest", domain.User{Guest: true}, false},
		{"an applicant", domain.User{SignUpReview: domain.SignUpReview{State: domain.ApprovalPending}}, false},
		{"a rejected applicant", domain.User{SignUpReview: domain.SignUpReview{State: domain.ApprovalRejected}}, false},
		{"a banned moderator", domain.User{Roles: domain.RoleModerator, Suspension: ban}, false},
		{"a banned operator", domain.User{Roles: domain.RoleOperator, Suspension: ban}, true},
		{"a member after a ban", domain.User{Suspension: domain.Suspension{Until: s.clock.now()}}, true},
	} {
		tc.user.ID = domain.ID{1}
		for _, space := range []string{domain.FirstSpace, "open"} {
			if _, reads, err := s.g.edge.PrincipalIn(t.Context(), &tc.user, space); reads != tc.reads || err != nil {
				t.Errorf("%s reads the space %q: %t, %v", tc.name, space, reads, err)
			}
		}
	}
}
