package edge

import (
	"bytes"
	"context"
	"crypto/ed25519"
	"log/slog"
	"sync"
	"testing"
	"time"

	"ticketing/domain"
)

// clock is a clock that stands still until it is moved.
type clock struct {
	mu sync.Mutex
	t  time.Time
}

func (c *clock) now() time.Time {
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.t
}

func (c *clock) advance(d time.Duration) {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.t = c.t.Add(d)
}

// oneKey is a keyring that never changes.
type oneKey struct{}

var theKey = ed25519.NewKeyFromSeed(make([]byte, ed25519.SeedSize))

func (oneKey) Signing() (string, ed25519.PrivateKey) { return "k", theKey }

func (oneKey) Verifying(kid string) (ed25519.PublicKey, bool) {
	return theKey.Public().(ed25519.PublicKey), kid == "k"
}

func (oneKey) Published() []PublicKey { return nil }

func (oneKey) Rotate(context.Context, domain.Principal, domain.Meta) (string, error) {
	return "k", nil
}

func (oneKey) Secret() []byte { return bytes.Repeat([]byte{7}, 32) }

func (oneKey) RestoredKey(domain.DurableKey) []byte { return nil }

// defaultSite has the default settings, which are always current.
type defaultSite struct{ domain.SiteService }

var defaultSettings domain.Site

func (defaultSite) Site() *domain.Site { return &defaultSettings }

func (defaultSite) Age() time.Duration { return 0 }

func (defaultSite) Confirmed() bool { return true }

func (defaultSite) Frozen() bool { return false }

// noAPIKeys has an empty cache.
type noAPIKeys struct{ Programs }

func (noAPIKeys) CachedKey(domain.Digest) (domain.APIKey, bool) { return domain.APIKey{}, false }

// currentNode is ready, and never behind.
type currentNode struct{ Health }

func (currentNode) Ready() (bool, any) { return true, nil }

func (currentNode) Behind() bool { return false }

func (currentNode) HearsOf(domain.ID) bool { return true }

// newEdge is an edge without routes, which has only the services that the pipeline calls.
func newEdge(c Config) *Edge {
	if err := c.Complete(); err != nil {
		panic(err)
	}
	services := Services{Site: defaultSite{}, Programs: noAPIKeys{}}
	return New(c, services, oneKey{}, currentNode{}, slog.New(slog.DiscardHandler))
}

// clientsFault fails if what a client sent is taken for a fault of ours.
func clientsFault(t *testing.T, err error) {
	t.Helper()
	if status := StatusFor(domain.KindOf(err)); status >= 500 {
		t.Errorf("status %d for %v", status, err)
	}
}
