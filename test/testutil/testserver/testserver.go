// Package testserver runs a real server inside a test, and has the steps that the tests of all features share.
//
// A [Site] fails its test if its API traffic differs from the OpenAPI description. Before each request, it waits until
// earlier writes have had their effects, so a test can write, read and assert without polling.
//
// A step that only one feature needs is a function beside that feature's tests.
package testserver

import (
	"context"
	"log/slog"
	"net"
	"os"
	"testing"
	"time"

	"ticketing/client"
	"ticketing/config"
	"ticketing/examples/plugins"
	"ticketing/node"
	"ticketing/plugins/host"
	"ticketing/test/testutil/apicheck"
	"ticketing/test/testutil/cleanup"
	"ticketing/test/testutil/fakeidp"
	"ticketing/test/testutil/hosttest"
	"ticketing/test/testutil/mailtest"
	"ticketing/test/testutil/poll"
	"ticketing/test/testutil/ramdir"
)

// The first operator's credentials.
const (
	OperatorEmail    = "operator@example.org"
	OperatorPassword = "correct-horse-battery"
)

// passwordMemory, in KiB, makes hashes cheap. They must still take over a millisecond, because a password change revokes
// the sessions that begin in the same millisecond.
const passwordMemory = 2048

// Site is a server in this process, with the built-in rules. Its methods end the test if a step fails.
type Site struct {
	T        testing.TB
	Ctx      context.Context // ends with T
	URL      string
	Operator *client.Client
	Node     *node.Node
	SMTP     *mailtest.Server // nil without [WithEmail] or [WithSMTP]
	IdP      *fakeidp.Server  // nil without [WithIdentityProvider]

	clock   *clock
	barrier *barrier
	inbox   *inbox
	traffic *apicheck.Traffic // nil in benchmarks, and with [WithoutAPICheck]
}

// Start starts a server that ends with the test. Its data directory is a copy of a template, so servers share their
// cluster ID, signing keys and operator. A test that needs a first start uses [WithData].
func Start(tb testing.TB, options ...Option) *Site {
	tb.Helper()
	s := &Site{
		T:       tb,
		Ctx:     tb.Context(),
		clock:   &clock{base: time.Now},
		barrier: &barrier{tb: tb},
		inbox:   &inbox{},
	}

	dir := dataDir(tb)
	p := &plan{site: s, config: defaultConfig(dir), node: nodeOptions(tb, s.clock.now), checker: Checker}
	for _, apply := range options {
		apply(p)
	}
	if !isBenchmark(tb) && p.config.Data == dir && fitsTemplate(p.config, p.node.Now()) {
		Must(0, os.CopyFS(dir, template(tb, p.config.Shards)))
	}

	s.serve(p)
	s.Operator = s.Client("", "")
	if err := s.Operator.SignIn(s.Ctx, OperatorEmail, OperatorPassword); err != nil {
		tb.Fatal(err)
	}
	for _, slug := range p.spaces {
		s.CreateSpace(slug)
	}
	return s
}

// serve opens the node, and serves HTTP until the test ends.
func (s *Site) serve(p *plan) {
	s.T.Helper()
	n, err := node.Open(s.Ctx, p.config, p.node)
	if err != nil {
		s.T.Fatal(err)
	}
	s.Node = n
	s.barrier.node.Store(n)

	ln := p.listener
	if ln == nil {
		ln = Must(net.Listen("tcp", "127.0.0.1:0"))
	}
	s.URL = "http://" + ln.Addr().String()
	if !isBenchmark(s.T) { // benchmarks measure the real latency
		s.validateTraffic(p)
		ln = listener{ln, s.barrier, s.traffic}
	}

	done := make(chan error, 1)
	go func() { done <- n.Serve(ln) }()
	cleanup.Add(s.T, func() {
		if err := n.Close(context.Background()); err != nil {
			s.T.Error(err)
		}
		if err := <-done; err != nil {
			s.T.Error(err)
		}
		s.barrier.node.Store(nil)
	})
}

// For returns the same server for a subtest, to which its methods then report failures.
func (s *Site) For(tb testing.TB) *Site {
	sub := *s
	sub.T = tb
	sub.Ctx = tb.Context()
	return &sub
}

// Until waits for an effect that [Site.WaitIdle] does not cover, such as that of a background job.
func (s *Site) Until(what string, holds func() bool) {
	s.T.Helper()
	poll.Until(s.T, what, holds)
}

func isBenchmark(tb testing.TB) bool {
	_, is := tb.(*testing.B)
	return is
}

func dataDir(tb testing.TB) string {
	if isBenchmark(tb) {
		return tb.TempDir() // benchmarks measure a real disk
	}
	return ramdir.New(tb)
}

func defaultConfig(dir string) config.Config {
	cfg := config.Default()
	cfg.Dev = true
	cfg.Data = dir
	cfg.Shards = 1
	cfg.Cache = 4
	cfg.MemTable = 1
	cfg.Limits = 0 // as with serve --dev; a test that polls would use up its rate limit on a slow machine
	cfg.OperatorEmail = OperatorEmail
	cfg.OperatorPassword = OperatorPassword
	return cfg
}

// goldenCache is shared by all servers of the process.
var goldenCache host.GoldenCache

func nodeOptions(tb testing.TB, now func() time.Time) node.Options {
	opts := node.Options{
		Log:      slog.New(slog.DiscardHandler),
		Fatal:    func(err error) { tb.Error(err) },
		Now:      now,
		Examples: plugins.FS,
	}
	Tune(&opts)
	return opts
}

// Tune makes a node cheap to start: it shares compiled rules and golden test results, and hashes passwords quickly.
func Tune(opts *node.Options) {
	opts.Compile = nil
	opts.CodeCache = hosttest.CodeCache()
	opts.GoldenCache = &goldenCache
	opts.PasswordMemory = passwordMemory
	opts.ReplyEmailDelay = time.Nanosecond
}
