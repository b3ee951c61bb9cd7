package accounts_test

import (
	"crypto/rand"
	"encoding/json"
	"fmt"
	"maps"
	"regexp"
	"testing"
	"time"

	"github.com/golang-jwt/jwt/v5"

	"ticketing/client"
	"ticketing/config"
	"ticketing/domain"
	"ticketing/test/testutil/mailtest"
	"ticketing/test/testutil/poll"
	"ticketing/test/testutil/testserver"
	"ticketing/test/testutil/widgetauth"
)

const password, newPassword = "a long passphrase", "another long passphrase"

// server is a real node with a mail server and an SSO app.
type server struct {
	*testserver.Site
	t      *testing.T
	smtp   *mailtest.Server
	unread []mailtest.Mail
	app    client.App
}

func newServer(t *testing.T) *server {
	t.Parallel()
	s := &server{t: t, smtp: mailtest.New(t, mailtest.Plain)}
	s.Site = testserver.Start(t, func(c *config.Config) {
		c.Shards, c.SMTPURL, c.SMTPFrom = 2, "smtp://"+s.smtp.Addr, "noreply@example.org"
	})
	s.app = must(s.Operator.CreateApp(t.Context(), client.NewApp{Name: "Garden Club"}))
	return s
}

func must[T any](v T, err error) T { return testserver.Must(v, err) }

type object = map[string]any

type response struct {
	widgetauth.Response
	t *testing.T
}

func (r response) want(status int) response {
	r.t.Helper()
	r.Want(status)
	return r
}

// do sends a request with a bearer token, if there is one. A string body is a form, and anything else is JSON.
func (s *server) do(token, method, path string, body any, headers ...string) response {
	s.t.Helper()
	text, isForm := body.(string)
	contentType := "application/json"
	if isForm {
		contentType = "application/x-www-form-urlencoded"
	} else if body != nil {
		text = string(must(json.Marshal(body)))
	}
	headers = append([]string{"Content-Type", contentType}, headers...)
	return response{s.Do(s.t, token, method, path, text, headers...), s.t}
}

type user struct{ id, email, token string }

func (s *server) signUp(email string) user {
	s.t.Helper()
	s.do("", "POST", "/api/users/signup", object{"email": email, "password": password, "tokens": true}).want(201)
	return s.signIn(object{"email": email, "password": password})
}

func (s *server) signIn(credentials object) user {
	s.t.Helper()
	token := s.do("", "POST", "/api/token", credentials).want(200).Field("accessToken")
	me := s.do(token, "GET", "/api/users/me", nil).want(200)
	return user{me.Field("id"), me.Field("email"), token}
}

// assertion returns a request body with a JWT that the app has signed for one of its users.
func (s *server) assertion(subject any, more object) object {
	claims := jwt.MapClaims{"iss": s.app.ID, "aud": s.URL, "sub": subject, "jti": rand.Text(),
		"exp": time.Now().Add(time.Minute).Unix()}
	maps.Copy(claims, more)
	return object{"assertion": must(jwt.NewWithClaims(jwt.SigningMethodHS256,
		claims).SignedString([]byte(s.app.Secret)))}
}

func (s *server) remove(u user) {
	s.t.Helper()
	s.do(u.token, "DELETE", "/api/users/me", object{"password": password}).want(200)
}

// link waits for an email to an address with a link to path, and returns the link's token.
func (s *server) link(to, path string) string {
	pattern := regexp.MustCompile(path + `\?token=(\S+)`)
	for i := 0; ; i++ {
		if i == len(s.unread) {
			s.unread = append(s.unread, s.smtp.Next())
		}
		if found := pattern.FindStringSubmatch(s.unread[i].Text); found != nil && s.unread[i].To == to {
			s.unread[i].To = ""
			return found[1]
		}
	}
}

func (s *server) verify(u user) {
	s.do("", "POST", "/api/users/verify/confirm", object{"token": s.link(u.email, "/verify")}).want(200)
}

// join makes users members of a new private space.
func (s *server) join(space string, users ...user) {
	must(s.Operator.CreateSpace(s.t.Context(), space, space))
	for _, u := range users {
		s.verify(u)
		must(s.Operator.SetSpaceMember(s.t.Context(), space, client.NewSpaceMember{Email: u.email, Role: "member"}))
	}
}

// requestEmailChange returns the token that confirms the change.
func (s *server) requestEmailChange(u user, to string) object {
	s.t.Helper()
	s.do(u.token, "POST", "/api/users/me/email", object{"email": to, "password": password}).want(202)
	return object{"token": s.link(to, "/address")}
}

func (s *server) changeEmail(u user, to string) user {
	s.t.Helper()
	s.do("", "POST", "/api/users/email/confirm", s.requestEmailChange(u, to)).want(200)
	return s.signIn(object{"email": to, "password": password})
}

func (s *server) suspend(u user) {
	must(s.Operator.Suspend(s.t.Context(), must(domain.ParseID(u.id)), time.Now().Add(720*time.Hour),
		"Private detail."))
}

// until waits for a condition.
func (s *server) until(what string, holds func() bool) {
	s.t.Helper()
	poll.Until(s.t, what, holds)
}

// equal compares two values as fmt prints them.
func (s *server) equal(what string, got, want any) {
	s.t.Helper()
	if fmt.Sprint(got) != fmt.Sprint(want) {
		s.t.Errorf("%s: got %v, want %v", what, got, want)
	}
}

// publish creates a post, checks that everybody sees it, and returns its ID.
func (s *server) publish(u user, title string) string {
	s.t.Helper()
	id := s.do(u.token, "POST", "/api/posts", object{"title": title, "body": title}).want(201).Field("id")
	s.do("", "GET", "/api/feed", nil).has(id)
	return id
}
