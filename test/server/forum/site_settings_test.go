package forum_test

import (
	"context"
	"net/url"
	"strings"
	"testing"
	"time"

	"ticketing/domain"
	"ticketing/runtime/wire"
	"ticketing/test/testutil/assert"
	"ticketing/test/testutil/browser"
	"ticketing/test/testutil/testserver"
)

// remoteSettings encodes each change as for a leader on another node. A cleared setting must not arrive as omitted.
type remoteSettings struct{ domain.SiteService }

func (r remoteSettings) ChangeSite(ctx context.Context, sent domain.ChangeSite) (domain.Site, error) {
	var received domain.ChangeSite
	if err := wire.Unmarshal(wire.Marshal(&sent), &received); err != nil {
		return domain.Site{}, err
	}
	return r.SiteService.ChangeSite(ctx, received)
}

// startWithRemoteSettings also returns the operator's browser, which follows no redirect.
func startWithRemoteSettings(t *testing.T) (*testserver.Site, *browser.Browser) {
	s := testserver.Start(t)
	services := s.Node.Services()
	services.Site = remoteSettings{services.Site}
	s = s.OtherGateway(services, s.Node)

	b := s.SignedInBrowser(testserver.OperatorEmail, testserver.OperatorPassword)
	b.DisableRedirects()
	return s, b
}

// Visitors see the site's name, announcement and texts only while they are set.
func TestSiteStory(t *testing.T) {
	t.Parallel()
	s, b := startWithRemoteSettings(t)
	s.Get("", "/").Want(200, "· ticketing</title>").Lacks("/privacy", "/announcement")
	s.Get("", "/rules").Want(404)

	form := url.Values{
		"name":         {"Elbe <Cyclists>"},
		"announcement": {"Closed on Sunday, see https://example.org/why."},
		"days":         {"3"},
		"rules":        {"Be kind.\n\nReally."},
	}
	staleTab := b.Get("/site")
	b.Submit(b.Get("/site"), "/site", form).WantRedirect()
	s.Get("", "/signup").Lacks("/privacy").
		Want(200, "· Elbe &lt;Cyclists&gt;</title>", `<a href="https://example.org/why" `, `href="/rules"`)
	s.Get("", "/rules").Want(200, "Be kind.\n\nReally.")
	b.Submit(staleTab, "/site", url.Values{"name": {"Another"}}).Want(412, `value="Another"`)

	s.Advance(3*24*time.Hour + time.Second)
	s.RenewSessions()
	s.Get("", "/").Want(200).Lacks("Closed on Sunday")
	s.Do(s.Operator.Token(), "PATCH", "/api/site", `{"name":"","rules":""}`).Want(200)
	s.Get("", "/").Want(200, "· ticketing</title>").Lacks(`href="/rules"`)
}

func TestUsualReasonsComeBack(t *testing.T) {
	t.Parallel()
	s, b := startWithRemoteSettings(t)

	s.Do(s.Operator.Token(), "PATCH", "/api/site", `{"reasons":["Too fast."]}`).Want(200, `"reasons":["Too fast."]`)
	s.Do(s.Operator.Token(), "PATCH", "/api/site", `{"reasons":[]}`).Want(200)
	b.Get("/api/site").Want(200, "This is advertising.")

	// Other lists can be cleared too.
	op := s.Operator.Token()
	s.Do(op, "PATCH", "/api/site", `{"refusedDomains":["trash.example"]}`).Want(200, "trash.example")
	s.Do(op, "PATCH", "/api/site", `{"refusedDomains":[]}`).Want(200).Lacks("trash.example")
}

// A visitor dismisses an announcement without an account or JavaScript, and still sees the next one.
func TestAnnouncementIsPutAway(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t)
	announce := func(text string) {
		s.Advance(time.Minute)
		s.Do(s.Operator.Token(), "PATCH", "/api/site", `{"announcement":{"text":"`+text+`"}}`).Want(200)
	}
	b := s.Browser()
	b.DisableRedirects()

	announce("One.")
	dismissed := b.Submit(b.Get("/search?q=x").Want(200, "One."), "/announcement", url.Values{})
	assert.Equal(t, "the next page", dismissed.Want(303).Location(), "/search?q=x")
	b.Get("/").Want(200).Lacks("One.")

	foreign := b.Do("POST", "/announcement", "next=https://evil.example",
		"Content-Type", "application/x-www-form-urlencoded")
	assert.Equal(t, "the page instead of another site", foreign.Want(303).Location(), "/")
	s.Do(s.Operator.Token(), "PATCH", "/api/site", `{"name":"Elbe"}`).Want(200)
	b.Get("/").Want(200).Lacks("One.")

	announce("Two.")
	b.Get("/").Want(200, "Two.")
}

// Only operators change the settings, and an error names the invalid field.
func TestSiteIsRefused(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t)
	op := s.Operator.Token()
	s.Do(s.Moderator("mia").Token(), "PATCH", "/api/site", `{"name":"Mine"}`).Want(403)
	for _, tc := range []struct{ field, body string }{
		{"name", `{"name":"` + strings.Repeat("x", 61) + `"}`},
		{"name", `{"name":"a\u202eb"}`},
		{"until", `{"announcement":{"text":"Too late.","until":"2020-01-01T00:00:00Z"}}`},
		{"reasons", `{"reasons":["One.","One."]}`},
		{"rules", `{"rules":"\u200b"}`},
		{"privacy", `{"privacy":"` + strings.Repeat("x", domain.MaxSiteText+1) + `","name":"Fine"}`},
	} {
		s.Do(op, "PATCH", "/api/site", tc.body).Want(400, `"field":"`+tc.field+`"`)
	}

	site := s.Get(op, "/api/site").Want(200)
	assert.Equal(t, "the name", site.Field("name"), "")
	assert.Equal(t, "the ETag", site.Header.Get("ETag"), `"0"`)
}

// Emails carry the site's name, and no user may take it.
func TestSiteIsNamed(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t, testserver.WithEmail())
	s.Do(s.Operator.Token(), "PATCH", "/api/site", `{"name":"Elbe Cyclists"}`).Want(200)
	status := testserver.StatusOf(s.Client("", "").SignUp(s.Ctx, "ann@example.org", testserver.Password,
		"Elbe cyclists"))
	assert.Equal(t, "a sign-up with the site's name", status, 400)

	s.Member("Ann")
	email := s.SMTP.Next()
	assert.Equal(t, "the subject", email.Header.Get("Subject"), "[Elbe Cyclists] Confirm your email address")
	assert.Contains(t, "the email", email.Text, "Elbe Cyclists")
}
