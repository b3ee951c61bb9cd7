package gateway

import (
	"testing"
	"time"

	"ticketing/domain"
)

// Every email that quotes content asks PrincipalIn whether its recipient can read it.
func TestRecipientsInAPrivateForum(t *testing.T) {
	t.Parallel()
	s := newSite(t)
	owner := s.signedIn("owner", domain.RoleOperator)
	owner.do("POST", "/api/spaces", `{"slug":"open","name":"Open","public":true}`).want(201)
	_, err := s.g.edge.Services.Site.ChangeSite(t.Context(), domain.ChangeSite{
		Meta:    s.node.meta(),
		By:      domain.Principal{Roles: domain.RoleOperator},
		IfMatch: domain.AnyMatch,
		Private: new(true),
	})
	if err != nil {
		t.Fatal(err)
	}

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
		{"a banned operator beside another", domain.User{Roles: domain.RoleOperator, Suspension: ban}, false},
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
