package bench

import (
	"context"
	"errors"
	"fmt"
	"io"
	"net/http"
	"net/http/cookiejar"
	"net/url"
	"regexp"
	"strconv"
	"strings"
	"time"
)

// A crawler reads one page at a time, with cookies and gzip. It is not safe for concurrent use.
type crawler struct {
	server   string // URL
	origin   string // of the embedding page; empty unless the crawler acts as the widget
	signedIn bool
	client   *http.Client
	rec      *recorder
}

// A crawlPage is a path, and a text that the complete page contains at least count times.
type crawlPage struct {
	path, text string
	count      int
}

func newCrawler(server string) *crawler {
	jar, _ := cookiejar.New(nil) // never fails
	noRedirect := func(*http.Request, []*http.Request) error { return http.ErrUseLastResponse }
	return &crawler{
		server: server,
		rec:    newRecorder(),
		client: &http.Client{Jar: jar, Transport: &http.Transport{}, CheckRedirect: noRedirect, Timeout: replyTimeout},
	}
}

// read returns a page, and records its latency. It records a refusal with Retry-After as a failure, and tries again.
// Any other response than the complete page is an error.
func (c *crawler) read(ctx context.Context, page crawlPage) (string, error) {
	deadline := time.Now().Add(expectTimeout)
	for {
		start := time.Now()
		resp, body, err := c.send(ctx, http.MethodGet, page.path, nil)
		if err != nil {
			return "", err
		}
		if resp.StatusCode == http.StatusOK {
			c.rec.record(0, time.Since(start))
			return body, c.check(page, body)
		}

		c.rec.fail(resp.StatusCode, nil)
		seconds, err := strconv.Atoi(resp.Header.Get("Retry-After"))
		wait := max(time.Duration(seconds)*time.Second, busyPause)
		if err != nil || wait > time.Until(deadline) {
			return "", fmt.Errorf("%s: status %d", page.path, resp.StatusCode)
		}
		pause(ctx, wait)
	}
}

func (c *crawler) check(page crawlPage, body string) error {
	if n := strings.Count(body, page.text); n < page.count {
		return fmt.Errorf("%s is incomplete: it has %q %d times instead of %d", page.path, page.text, n, page.count)
	}
	if c.signedIn && !strings.Contains(body, "/logout") {
		return fmt.Errorf("%s: the member is not signed in", page.path)
	}
	return nil
}

func (c *crawler) send(ctx context.Context, method, path string, form url.Values) (*http.Response, string, error) {
	req, err := http.NewRequestWithContext(ctx, method, c.server+path, strings.NewReader(form.Encode()))
	if err != nil {
		return nil, "", err
	}
	if form != nil {
		req.Header.Set("Content-Type", "application/x-www-form-urlencoded")
	}
	if c.origin != "" {
		req.Header.Set("Origin", c.origin)
	} else {
		req.Header.Set("Accept", "text/html")
	}

	resp, err := c.client.Do(req) // the transport requests and decodes gzip
	if err != nil {
		return nil, "", err
	}
	defer resp.Body.Close()

	body, err := io.ReadAll(resp.Body)
	return resp, string(body), err
}

var csrfField = regexp.MustCompile(`name="csrf_token" value="([^"]*)"`)

// signIn submits the sign-in form.
func (c *crawler) signIn(ctx context.Context, a author) error {
	page, err := c.read(ctx, crawlPage{path: "/login"})
	if err != nil {
		return err
	}
	token := csrfField.FindStringSubmatch(page)
	if token == nil {
		return errors.New("the sign-in form has no CSRF token")
	}

	form := url.Values{"csrf_token": {token[1]}, "email": {a.email}, "password": {a.password}}
	resp, _, err := c.send(ctx, http.MethodPost, "/login", form)
	if err != nil {
		return err
	}
	if resp.StatusCode != http.StatusSeeOther {
		return fmt.Errorf("signing in: status %d", resp.StatusCode)
	}

	c.signedIn = true
	return nil
}
