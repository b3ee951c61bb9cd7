package gateway

import (
	"testing"
	"time"
)

// The gateway never hears of the revocation, like a node that starts after the event was trimmed.
func TestTokenOfForgottenRevocationIsRefused(t *testing.T) {
	t.Parallel()
	s := newSite(t)
	c := s.anonymous()
	s.clock.advance(3 * time.Hour)
	user := c.do("POST", "/api/users/signup", signUpAnn).want(201).id("id")

	s.clock.advance(-3 * time.Hour)
	s.node.endSessions(user)

	s.clock.advance(3 * time.Hour)
	c.do("GET", "/api/users/me", "").want(401)
}
