package cluster

import (
	"bytes"
	"cmp"
	"context"
	"crypto/tls"
	"encoding/json"
	"fmt"
	"image"
	"io"
	"math/rand/v2"
	"net/http"
	"os"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"ticketing/client"
	"ticketing/domain"
	"ticketing/internal/freeport"
	"ticketing/test/testutil/poll"
	"ticketing/test/testutil/testimage"
)

// readTimeout is the server's limit for reading a request.
const readTimeout = 10 * time.Second

// A smallSite is a node with rate limits and large content, under a memory cap.
type smallSite struct {
	*Node
	t        *testing.T
	group    memoryCgroup // empty if this machine lets the test create none
	capMiB   int
	host     string
	redirect string // the address of the redirect port; empty without TLS
	crowds   byte

	operator, member, intruder string // access tokens
	topic, longTopic, image    string
}

// memorySetting is the limit that the server chooses under each cap, in MiB.
var memorySetting = map[int]int{256: 160, 448: 320}

// startStandaloneSite starts the server of a typical owner.
func startStandaloneSite(t *testing.T, capMiB int, secure bool) *smallSite {
	n := newStandalone(t, Binary(t), "limits: 0")
	n.Start()
	n.WaitReady()
	return restartSmall(t, n, capMiB, secure)
}

// restartSmall fills a development server, and starts it again under a cap.
func restartSmall(t *testing.T, n *Node, capMiB int, secure bool) *smallSite {
	s := &smallSite{
		Node:   n,
		t:      t,
		group:  tryMemoryCgroup(t, capMiB<<20),
		capMiB: capMiB,
		host:   strings.TrimPrefix(n.URL, "http://"),
	}
	s.operator = s.signIn(operatorEmail, "")
	s.member = s.signIn("member@example.org", "Mia")
	s.intruder = s.signIn("intruder@example.org", "Ike")
	s.fill()
	n.Stop()

	settings, err := os.ReadFile(n.config)
	succeeds(t, err)
	settings = bytes.Replace(settings, []byte("limits: 0\n"), []byte("limits: 1\n"), 1)
	if secure {
		s.redirect, err = freeport.Address()
		succeeds(t, err)
		settings = fmt.Appendf(bytes.Replace(settings, []byte("dev: true\n"), nil, 1), "redirect: %q\n", s.redirect)
		n.URL = "https://" + s.host
	}
	if s.group != "" {
		n.Program = s.group.wrap(t, Binary(t))
	} else {
		settings = fmt.Appendf(settings, "memory: %d\n", memorySetting[capMiB])
	}
	succeeds(t, os.WriteFile(n.config, settings, 0o600))

	n.Start()
	t.Cleanup(n.Kill)
	poll.Until(t, "the site is ready", func() bool { return s.get("/readyz") == nil && s.browse() == nil })
	return s
}

// signIn returns an access token. If there is a name, it signs up first.
func (s *smallSite) signIn(email, name string) string {
	c, err := client.New(s.URL, client.Options{})
	succeeds(s.t, err)
	if name != "" {
		_, err = c.SignUp(s.t.Context(), email, operatorPassword, name)
		succeeds(s.t, err)
	}
	succeeds(s.t, c.SignIn(s.t.Context(), email, operatorPassword))
	return c.Token()
}

// addImage publishes an image that does not compress.
func (s *smallSite) addImage(ctx context.Context, operator *client.Client) {
	site, err := operator.Site(ctx)
	succeeds(s.t, err)
	_, err = operator.ChangeSite(ctx, site.Version, client.SiteChange{ImageUploads: new(true)})
	succeeds(s.t, err)

	noise := image.NewRGBA(image.Rect(0, 0, 2048, 2048))
	_, _ = rand.NewChaCha8([32]byte{}).Read(noise.Pix)
	upload, err := operator.UploadImage(ctx, testimage.JPEG(noise))
	succeeds(s.t, err)
	_, err = operator.CreatePost(ctx, "", "A photo", "", client.WithImages(client.AttachmentRef{ID: upload.ID}))
	succeeds(s.t, err)
	s.image, _, _ = strings.Cut(upload.URL, "?")
}

func (s *smallSite) clustered() bool { return s.direct != "" }

// fill creates the largest responses that a visitor can ask for.
func (s *smallSite) fill() {
	ctx := s.t.Context()
	operator, err := client.New(s.URL, client.Options{Token: s.operator})
	succeeds(s.t, err)
	_, err = operator.CreateSpace(ctx, "game", "Game")
	succeeds(s.t, err)
	topic, err := operator.CreatePost(ctx, "", "Walks", "Where did you go?")
	succeeds(s.t, err)
	s.topic = topic.ID.String()
	if !s.clustered() { // a cluster would need a bucket
		s.addImage(ctx, operator)
	}

	rows := []client.Row{
		{Type: "user", Key: "u", Name: "Uma"},
		{Type: "post", Key: "p", Author: "u", Title: "Long comments", Body: "Read on.", Status: "approved"},
	}
	for i := range domain.MaxLimit {
		rows = append(rows, client.Row{Type: "comment", Key: fmt.Sprint(i), Author: "u", Post: "p", Status: "approved",
			Text: strings.Repeat("川", domain.MaxComment)})
	}
	results, err := operator.Import(ctx, rows)
	succeeds(s.t, err)
	s.longTopic = results[1].ID.String()
}

// do sends a request over a new connection from 127.0.0.1, and reads the response unless it is an event stream.
func (s *smallSite) do(timeout time.Duration, method, path, token, mediaType string, body io.Reader, size int) error {
	ctx, cancel := context.WithTimeout(s.t.Context(), timeout)
	defer cancel()
	request, err := http.NewRequestWithContext(ctx, method, s.URL+path, body)
	if err != nil {
		return err
	}
	request.ContentLength = int64(size)
	if token != "" {
		request.Header = http.Header{"Authorization": {"Bearer " + token}, "Content-Type": {mediaType}}
	}

	transport := &http.Transport{DisableKeepAlives: true, TLSClientConfig: &tls.Config{InsecureSkipVerify: true}}
	response, err := transport.RoundTrip(request)
	if err != nil {
		return fmt.Errorf("%s %s: %w", method, path, err)
	}
	defer response.Body.Close()
	if response.Header.Get("Content-Type") == "text/event-stream" {
		return nil
	}

	text, err := io.ReadAll(response.Body)
	if err != nil || response.StatusCode >= 300 {
		return fmt.Errorf("%s %s: %s: %.200q: %v", method, path, response.Status, text, err)
	}
	return nil
}

func (s *smallSite) get(path string) error { return s.do(readTimeout, "GET", path, "", "", nil, 0) }

func (s *smallSite) post(timeout time.Duration, path, token string, value any) error {
	body, _ := json.Marshal(value)
	return s.do(timeout, "POST", path, token, "application/json", bytes.NewReader(body), len(body))
}

// comment posts a comment that is long enough to need a reservation.
func (s *smallSite) comment() error {
	text := strings.Repeat("We walked along the river. ", 200)
	return s.post(readTimeout, "/api/posts/"+s.topic+"/comments", s.member, map[string]string{"text": text})
}

// browse does what a visitor does.
func (s *smallSite) browse() error {
	for _, path := range []string{"/", "/posts/" + s.topic, cmp.Or(s.image, "/"), "/api/events"} {
		if err := s.get(path); err != nil {
			return err
		}
	}
	return nil
}

// memoryGauge returns a function that samples the server's memory that the kernel cannot reclaim, in MiB.
// Data in sockets counts if it stays for half a second, because clients can send a burst before the server can react.
func (s *smallSite) memoryGauge() func() float64 {
	if s.group == "" {
		return func() float64 { return float64(processStatus(s.t, s.Pid(), "RssAnon")) / 1024 }
	}

	sockets := make([]float64, 25)
	return func() float64 {
		sockets = append(sockets[1:], s.group.socketMiB())
		return s.group.anonymousMiB() + slices.Min(sockets)
	}
}

// withstand runs slow clients up to the connection limit for a few seconds, and until each of meanwhile has returned.
func (s *smallSite) withstand(t *testing.T, kinds []slowClient, addresses int, meanwhile ...func() error) {
	const duration = 3 * time.Second
	connections := memorySetting[s.capMiB] * 8
	peak := watchPeak(s.memoryGauge())
	defer peak()
	crowd := s.gather(kinds, connections, addresses)
	defer crowd.stop()

	probes := map[string]func() error{"a health check": func() error { return s.get("/healthz") }}
	if addresses == 1 {
		probes["a comment"] = s.comment
	}
	probing, stopProbing := context.WithCancel(t.Context())
	var probed sync.WaitGroup
	defer probed.Wait()
	defer stopProbing()
	for name, probe := range probes {
		probed.Go(func() { repeatProbe(probing, t, name, probe) })
	}

	poll.Until(t, "all clients have connected", func() bool { return crowd.opened.Load() == int64(connections) })
	enough := time.After(duration)
	if err := concurrently(len(meanwhile), -1, func(i int) error { return meanwhile[i]() }); err != nil {
		t.Error(err)
	}
	<-enough
	stopProbing()
	probed.Wait()
	crowd.stop()

	t.Logf("%d connections: %.0f MiB at the peak", connections, peak())
	if !s.Running() || peak() >= float64(s.capMiB) {
		t.Fatalf("the server does not fit into %d MiB\n%s", s.capMiB, tail(s.Log(), 3))
	}

	stopped := time.Now()
	poll.Until(t, "the site is normal", func() bool { return s.browse() == nil && s.comment() == nil })
	if took := time.Since(stopped); took > readTimeout {
		t.Errorf("the site is normal only after %v", took)
	}
}

// repeatProbe sends a request as often as the rate limits allow, until ctx ends. Each must succeed.
func repeatProbe(ctx context.Context, t *testing.T, name string, probe func() error) {
	var slowest time.Duration
	for tick := time.Tick(600 * time.Millisecond); ctx.Err() == nil; <-tick {
		began := time.Now()
		if err := probe(); err != nil {
			t.Errorf("%s: %v", name, err)
		}
		slowest = max(slowest, time.Since(began))
	}
	t.Logf("%s takes at most %v", name, slowest.Round(time.Millisecond))
}

// make faults runs the other kinds of slow clients, also from many addresses and over TLS.
func TestUnfinishedRequestsFromOneAddress(t *testing.T) {
	s := startStandaloneSite(t, 448, false)
	s.withstand(t, s.slowClient("body of 1 MB"), 1)
}
