// Package testserver runs an in-process server for tests, and sends requests to it.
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
	"ticketing/test/testutil/cleanup"
	"ticketing/test/testutil/hosttest"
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

// Site is a server in this process, with the built-in rules.
type Site struct {
	URL      string
	Operator *client.Client
	Node     *node.Node

	barrier *barrier
}

// Start starts a server that ends with the test. Its data directory is a copy of a template, so servers share their
// cluster ID, signing keys and operator. A test that needs a first start sets Data to a directory of its own.
func Start(tb testing.TB, changes ...func(*config.Config)) *Site {
	tb.Helper()
	return StartWithClock(tb, time.Now, changes...)
}

// StartWithClock is [Start] for a server that reads the time from now.
func StartWithClock(tb testing.TB, now func() time.Time, changes ...func(*config.Config)) *Site {
	tb.Helper()
	ln, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		tb.Fatal(err)
	}
	return StartOn(tb, ln, now, changes...)
}

// StartOn is [StartWithClock] for a server that accepts connections from ln.
func StartOn(tb testing.TB, ln net.Listener, now func() time.Time, changes ...func(*config.Config)) *Site {
	tb.Helper()
	return start(tb, ln, options(tb, now), changes)
}

// StartWithOptions is [Start] for a server whose options adjust has changed.
func StartWithOptions(tb testing.TB, adjust func(*node.Options), changes ...func(*config.Config)) *Site {
	tb.Helper()
	opts := options(tb, time.Now)
	adjust(&opts)
	return start(tb, Must(net.Listen("tcp", "127.0.0.1:0")), opts, changes)
}

func start(tb testing.TB, ln net.Listener, opts node.Options, changes []func(*config.Config)) *Site {
	tb.Helper()
	n, err := node.Open(tb.Context(), configure(tb, opts.Now(), changes), opts)
	if err != nil {
		tb.Fatal(err)
	}
	b := &barrier{tb: tb}
	b.node.Store(n)
	if _, isTest := tb.(*testing.T); isTest { // benchmarks measure the real latency
		ln = barrierListener{ln, b}
	}
	done := make(chan error, 1)
	go func() { done <- n.Serve(ln) }()
	cleanup.Add(tb, func() {
		if err := n.Close(context.Background()); err != nil {
			tb.Error(err)
		}
		if err := <-done; err != nil {
			tb.Error(err)
		}
		b.node.Store(nil)
	})
	s := &Site{URL: "http://" + ln.Addr().String(), Node: n, barrier: b}
	s.Operator = s.Client("", "")
	if err := s.Operator.SignIn(tb.Context(), OperatorEmail, OperatorPassword); err != nil {
		tb.Fatal(err)
	}
	return s
}

// configure returns a server's configuration, and fills its data directory from a template where that is possible.
func configure(tb testing.TB, now time.Time, changes []func(*config.Config)) config.Config {
	_, isTest := tb.(*testing.T)
	dir := tb.TempDir() // benchmarks measure a real disk
	if isTest {
		dir = ramdir.New(tb)
	}
	cfg := defaultConfig(dir)
	for _, change := range changes {
		change(&cfg)
	}
	if isTest && cfg.Data == dir && fitsTemplate(cfg, now) {
		Must(0, os.CopyFS(dir, template(tb, cfg.Shards)))
	}
	return cfg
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

func options(tb testing.TB, now func() time.Time) node.Options {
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

// Program creates a space, and returns a client whose API key has the scopes judge and events there.
func (s *Site) Program(tb testing.TB, space string) *client.Client {
	tb.Helper()
	if _, err := s.Operator.CreateSpace(tb.Context(), space, space); err != nil {
		tb.Fatal(err)
	}
	k, err := s.Operator.CreateKey(tb.Context(), client.NewKey{
		Name:   space,
		Space:  space,
		Scopes: []string{"judge", "events"},
	})
	if err != nil {
		tb.Fatal(err)
	}
	return s.Client(k.Key, "")
}
