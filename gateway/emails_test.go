package gateway

import (
	"strings"
	"testing"
	"time"

	"ticketing/domain"
	"ticketing/gateway/edge"
	"ticketing/test/testutil/mailtest"
)

// greylisted is a site where a mail with a new password's link waits, because the mail server has not taken it yet.
func greylisted(t *testing.T) (*site, *mailtest.Server) {
	t.Helper()
	s, mails := newMailSite(t)
	s.anonymous().do("POST", "/api/users/signup", signUpAnn).want(201)
	mails.Next()
	s.eventually("what is sent is gone", func() bool { return len(s.node.queuedEmails()) == 0 })
	mails.Fail("ann@example.org", 450)
	s.anonymous().do("POST", "/api/users/reset", `{"email":"ann@example.org"}`).want(202)
	s.eventually("the mail waits", func() bool { return strings.Contains(s.logs.String(), "email delivery failed; will retry") })
	return s, mails
}

// takeOver starts another gateway some time later, which finds the stored emails.
func (s *site) takeOver(later time.Duration) *site {
	s.clock.advance(later)
	return s.beside(func(c *edge.Config) { c.PublicURL = "https://tickets.example.org" })
}

// What one node could not send yet, another one does, once, with a link that says how long it is still good.
func TestMailOutlivesItsNode(t *testing.T) {
	s, mails := greylisted(t)
	other := s.takeOver(20 * time.Minute)
	m := mails.Next()
	if !strings.Contains(m.Text, "open this link within 10 minutes") {
		t.Errorf("%s", m.Text)
	}
	token := mailedToken(t, m, "/reset")
	reset := `{"token":` + quote(token) + `,"password":"another long one"}`
	other.anonymous().do("POST", "/api/users/reset/confirm", reset).want(200)
	other.eventually("nothing waits any more", func() bool { return len(s.node.queuedEmails()) == 0 })
}

// A link that nobody could open in time is not sent.
func TestMailComesTooLate(t *testing.T) {
	const life = domain.ResetLife
	for name, later := range map[string]time.Duration{"ends": life, "nearly": life - time.Minute} {
		t.Run(name, func(t *testing.T) {
			s, mails := greylisted(t)
			other := s.takeOver(later)
			other.eventually("it is given up", func() bool {
				return strings.Count(other.logs.String(), "email dropped") == 1 && len(s.node.queuedEmails()) == 0
			})
			if mails.Waiting() != 0 {
				t.Error("it was sent")
			}
		})
	}
}

// Nobody gets a mail twice because the node that was sending it ended before it could say so.
func TestMailIsNotSentTwice(t *testing.T) {
	s, mails := greylisted(t)
	for _, m := range s.node.queuedEmails() {
		m.Handed = true
		m.Change++
		must(0, s.node.real.Users.KeepMail(t.Context(), domain.KeepMail{Mail: m}))
	}
	other := s.takeOver(time.Minute)
	other.eventually("it is given up", func() bool {
		return strings.Contains(other.logs.String(), "will not be retried") && len(s.node.queuedEmails()) == 0
	})
	if mails.Waiting() != 0 {
		t.Error("it was sent")
	}
}

// Only a verified address can be added to a space. The space's operators get an email when its webhook is disabled.
func TestSpacesAndMail(t *testing.T) {
	t.Parallel()
	s, mails := newMailSite(t)
	s.anonymous().do("POST", "/api/users/signup", signUpAnn).want(201)
	op := s.signedIn("op", domain.RoleOperator)
	op.do("POST", "/api/spaces", `{"slug":"polo","name":"A club"}`).want(201)
	op.do("POST", "/api/spaces/polo/members", `{"email":"ann@example.org"}`).want(400)
	s.anonymous().do("POST", "/api/users/verify/confirm",
		`{"token":`+quote(mailedToken(t, mails.Next(), "/verify"))+`}`)
	for slug, role := range map[string]string{"chess": "operator", "golf": "moderator"} {
		op.do("POST", "/api/spaces", `{"slug":"`+slug+`","name":"A club"}`).want(201)
		op.do("POST", "/api/spaces/"+slug+"/members", `{"email":"ann@example.org","role":"`+role+`"}`).want(200)
		mails.Next() // the welcome
	}
	id := domain.ID{0, 7}
	s.g.TellWebhookOff(t.Context(), &domain.Webhook{ID: domain.ID{0, 6}, Space: "golf"})
	s.g.TellWebhookOff(t.Context(), &domain.Webhook{ID: id, Space: "chess", URL: "https://hooks.example/TOKEN?k=TOKEN"})
	m := mails.Next()
	for m.To == "operator@example.org" { // the server's operator gets both
		m = mails.Next()
	}
	if !strings.Contains(m.Text, "https://hooks.example was") || strings.Contains(m.Text, "TOKEN") {
		t.Errorf("the webhook is not named by its host alone: %s", m.Text)
	}
	if m.To != "ann@example.org" || !strings.Contains(m.Text, "/webhooks/"+id.String()+"\n") {
		t.Errorf("%+v", m)
	}
}
