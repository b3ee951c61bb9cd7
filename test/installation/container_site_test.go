//go:build chaos && linux

package installation

import (
	"crypto/tls"
	"crypto/x509"
	"net/http"
	"net/url"
	"regexp"
	"strings"
	"testing"
	"time"

	"ticketing/client"
	"ticketing/domain"
	"ticketing/test/testutil/assert"
	"ticketing/test/testutil/browser"
	"ticketing/test/testutil/poll"
)

const (
	containerURL      = "https://forum.example.org"
	containerEmail    = "olga@example.org"
	containerPassword = "seven herons cross the weir"
)

// A containerSite is the site as seen from outside its machine.
type containerSite struct {
	t        *testing.T
	root     []byte // in PEM, the only CA that visitors trust
	operator *client.Client
}

// containerVisit waits until the site is ready and has a certificate from root. A nil root accepts any certificate.
func containerVisit(t *testing.T, root []byte) *containerSite {
	t.Helper()
	s := &containerSite{t: t, root: root}
	visitor := s.browser().Client

	var last string
	poll.Until(t, "the site is ready", func() bool {
		response, err := visitor.Get(containerURL + "/readyz")
		if err != nil {
			if reason := containerPort.ReplaceAllString(err.Error(), ""); reason != last {
				last = reason
				t.Log(err)
			}
			return false
		}
		response.Body.Close()
		return response.StatusCode == http.StatusOK
	})
	return s
}

var (
	containerPort     = regexp.MustCompile(`:\d+`)
	containerLink     = regexp.MustCompile(`https?://[^\s"]+`)
	containerLocation = regexp.MustCompile(`<loc>(.*?)</loc>`)
)

func (s *containerSite) browser() *browser.Browser {
	config := &tls.Config{RootCAs: x509.NewCertPool(), InsecureSkipVerify: s.root == nil}
	config.RootCAs.AppendCertsFromPEM(s.root)

	b := browser.New(s.t, containerURL, "", "")
	b.Client.Transport = &http.Transport{TLSClientConfig: config, DisableKeepAlives: true}
	b.Client.Timeout = time.Minute
	return b
}

// setUp opens the setup link from the container's log, and creates the operator's account.
func (s *containerSite) setUp(h *containerHost) {
	s.t.Helper()
	command := containerManual(s.t, "Set up a site", "docker logs")
	var link string
	poll.Until(s.t, "the log has a setup link", func() bool {
		link = containerLink.FindString(h.run(command))
		return link != ""
	})
	assert.Contains(s.t, "the setup link", link, containerURL+"/setup?token=")

	b := s.browser()
	page := browser.Send(s.t, b.Client, http.MethodGet, link, "").Want(200)
	account := url.Values{"name": {"Olga"}, "email": {containerEmail}, "password": {containerPassword}}
	assert.Equal(s.t, "the page after the setup", b.Submit(page, "/setup", account).Want(200).Path, "/admin")
}

// signIn returns the operator's client.
func (s *containerSite) signIn() *client.Client {
	s.t.Helper()
	if s.operator != nil {
		return s.operator
	}

	c, err := client.New(containerURL, client.Options{CA: s.root})
	if err != nil {
		s.t.Fatal(err)
	}
	if err := c.SignIn(s.t.Context(), containerEmail, containerPassword); err != nil {
		s.t.Fatal(err)
	}
	s.operator = c
	return c
}

// post writes a post, and waits until it is published.
func (s *containerSite) post(title string) domain.ID {
	s.t.Helper()
	post, err := s.signIn().CreatePost(s.t.Context(), "", title, "Here are my notes on this: "+strings.ToLower(title))
	if err != nil {
		s.t.Fatal(err)
	}

	b := s.browser()
	poll.Until(s.t, "the post is published", func() bool {
		return b.Get("/api/posts/"+post.ID.String()).Status == http.StatusOK
	})
	return post.ID
}

// wantPosts checks that the sitemap lists the posts, and that every address in it answers.
func (s *containerSite) wantPosts(posts ...domain.ID) {
	s.t.Helper()
	b := s.browser()
	sitemap := b.Get("/sitemap.xml").Want(200).Body
	for _, id := range posts {
		assert.Contains(s.t, "the sitemap", sitemap, id.String())
	}

	assert.Contains(s.t, "the sitemap", sitemap, "<loc>"+containerURL+"/")
	for _, location := range containerLocation.FindAllStringSubmatch(sitemap, -1) {
		browser.Send(s.t, b.Client, http.MethodGet, location[1], "").Want(200)
	}

	redirect := browser.Send(s.t, b.Client, http.MethodGet, "http://forum.example.org/", "").Want(308)
	assert.Equal(s.t, "the redirect from port 80", redirect.Location(), containerURL+"/")
}

// wantEmail checks that the test email arrives through the manual's SMTP settings.
func (s *containerSite) wantEmail(network *containerNetwork) {
	s.t.Helper()
	for network.mail.Waiting() > 0 {
		network.mail.Next()
	}

	result, err := s.signIn().SendTestEmail(s.t.Context())
	if err != nil || !result.Accepted {
		s.t.Fatalf("the test email: %+v, %v", result, err)
	}
	mail := network.mail.Next()
	assert.Equal(s.t, "the sender", mail.From, "forum@example.org")
	assert.Equal(s.t, "the recipient", mail.To, containerEmail)
	assert.Equal(s.t, "whether the email came over TLS", mail.TLS, true)
}

// wantAudited waits until the audit log has count entries for an action.
func (s *containerSite) wantAudited(action string, count int) {
	s.t.Helper()
	var found int
	poll.Until(s.t, "the audit log has "+action, func() bool {
		entries, err := s.signIn().AuditLog(s.t.Context(), client.AuditFilter{Action: action}, client.Page{})
		if err != nil {
			s.t.Fatal(err)
		}
		found = len(entries.Items)
		return found >= count
	})
	assert.Equal(s.t, "the number of entries for "+action, found, count)
}
