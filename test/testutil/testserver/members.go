package testserver

import (
	"net/http"
	"net/url"
	"strings"

	"ticketing/client"
	"ticketing/domain"
	"ticketing/test/testutil/browser"
)

// Password is the password of every [Member].
const Password = "a long passphrase"

// A Caller is a [Member] or an API client.
type Caller interface {
	Token() string
}

// Member is an account with a signed-in client.
type Member struct {
	*client.Client
	ID    domain.ID
	Email string
}

// Member signs up an account whose address is the lowercase name at example.org.
func (s *Site) Member(name string) Member {
	return s.MemberWithEmail(name, addressOf(name))
}

// MemberWithEmail is [Site.Member] with a chosen address. The name may be empty.
func (s *Site) MemberWithEmail(name, email string) Member {
	return s.signUp(s.Client("", ""), name, email)
}

// MemberOf is [Site.Member] with a role in some spaces: "member", "moderator" or "operator".
func (s *Site) MemberOf(name, role string, spaces ...string) Member {
	m := s.Member(name)
	for _, space := range spaces {
		s.Join(m, role, space)
	}
	return m
}

// MemberIn is [Site.Member] with a client whose default space is the given one. The account gets no role there.
func (s *Site) MemberIn(name, space string) Member {
	return s.signUp(s.Client("", space), name, addressOf(name))
}

func addressOf(name string) string { return strings.ToLower(name) + "@example.org" }

func (s *Site) signUp(c *client.Client, name, email string) Member {
	user := Must(c.SignUp(s.Ctx, email, Password, name))
	Must(0, c.SignIn(s.Ctx, email, Password))
	return Member{c, user.ID, email}
}

// Moderator is [Site.Member] for a moderator of the whole server.
func (s *Site) Moderator(name string) Member {
	m := s.Member(name)
	Must(s.Operator.SetRoles(s.Ctx, m.ID, "user", "moderator"))
	Must(0, m.SignIn(s.Ctx, m.Email, Password))
	return m
}

// Owner returns [Site.Operator] as a member.
func (s *Site) Owner() Member {
	return Member{s.Operator, Must(s.Operator.Me(s.Ctx)).ID, OperatorEmail}
}

// SignIn exchanges credentials, such as those of [Site.Assertion], for an access token.
func (s *Site) SignIn(credentials map[string]any) Member {
	s.T.Helper()
	token := s.DoJSON("", http.MethodPost, "/api/token", credentials).Want(http.StatusOK).Field("accessToken")
	c := s.Client(token, "")
	me := Must(c.Me(s.Ctx))
	return Member{c, me.ID, me.Email}
}

// RenewSessions signs the operator and some members in again, after [Site.Advance] has made their tokens expire.
func (s *Site) RenewSessions(members ...Member) {
	Must(0, s.Operator.SignIn(s.Ctx, OperatorEmail, OperatorPassword))
	for _, m := range members {
		Must(0, m.SignIn(s.Ctx, m.Email, Password))
	}
}

// Browser returns a browser without cookies.
func (s *Site) Browser() *browser.Browser { return browser.New(s.T, s.URL, "", "") }

// SignedInBrowser returns a browser that has submitted the sign-in form.
func (s *Site) SignedInBrowser(email, password string) *browser.Browser {
	s.T.Helper()
	b := s.Browser()
	b.Submit(b.Get("/login"), "/login", url.Values{"email": {email}, "password": {password}})
	return b
}
