package edge

import (
	"context"
	"crypto/hmac"
	"crypto/sha256"
	"hash"
	"hash/maphash"
	"net/netip"
	"slices"
	"strings"
	"sync"
	"time"

	"ticketing/domain"
)

// A Sighting is what one request reveals about its author. It must be hashed before it reaches a command or a log.
type Sighting struct {
	Author      domain.ID
	ExternalID  string
	Established bool
	Since       time.Time // when the author joined; zero if unknown
	Email       string
	Address     netip.Addr
	// Claimed is another client that the request names behind Address, which may thus be an unlisted proxy.
	Claimed netip.Addr
	Keys    [domain.MaxLinkKeys]string
}

// SignUpSettings returns the site's sign-up mode and its settings for links.
func (g *Edge) SignUpSettings() domain.SignUpSettings {
	return g.SignUpsOf(g.Services.Site.Site())
}

// SignUpsOf returns the sign-up settings that apply to a version of the site settings.
func (g *Edge) SignUpsOf(s *domain.Site) domain.SignUpSettings {
	return s.EffectiveSignUps(s.Private && g.ProviderDecidesSignUps())
}

// SightingOf returns the network from which an account sends the request. That of an API key is a server's.
func (c *Call) SightingOf(user domain.ID) Sighting {
	s := Sighting{Author: user, Since: user.Time()}
	s.Established = c.At.Sub(s.Since) >= domain.NewcomerAge || (c.Caller != nil && c.Caller.Roles.Moderates())
	if !c.Edge.SignUpSettings().NetworkLinks || (c.Caller != nil && c.Caller.key != (domain.Digest{})) {
		return s
	}

	addr := c.Edge.clientAddr(c.RequestCtx)
	if !trusted(c.Edge.Config.Proxies, addr) && publicNetwork(addr).IsValid() {
		s.Address = addr
		s.Claimed = c.claimedClient(addr)
	}
	return s
}

// ParseAddress reads an IP address, with or without a port.
func ParseAddress(text string) (netip.Addr, error) { return parseHop([]byte(text)) }

// restrict removes what must not become a link, and reports whether anything is left.
func (s *Sighting) restrict(settings domain.SignUpSettings) bool {
	if settings.NoMailboxLinks || domain.Mailbox(s.Email) == "" {
		s.Email = ""
	}
	if !settings.NetworkLinks {
		s.Address = netip.Addr{}
	}

	s.Address = publicNetwork(s.Address)
	s.Claimed = publicNetwork(s.Claimed)
	return s.Email != "" || s.Address.IsValid() || s.Keys != [domain.MaxLinkKeys]string{}
}

// newMACPool returns a pool of HMACs with one key. Setting up an HMAC costs more than hashing an address with it.
func newMACPool(key []byte) *sync.Pool {
	return &sync.Pool{New: func() any { return hmac.New(sha256.New, key) }}
}

// linksOf hashes a restricted sighting in the request's space. External authors are linked only within their space.
// The network's links come last, and only the first of them is listed.
func (c *Call) linksOf(s *Sighting, space string) (links []domain.AuthorLink) {
	add := func(mac hash.Hash, kind domain.LinkKind, value string, unlisted bool) {
		scope := ""
		if s.ExternalID != "" {
			scope = "/" + space
		}

		mac.Reset()
		mac.Write([]byte(string(kind) + "\x00" + scope + "\x00" + value))
		links = append(links, domain.AuthorLink{
			Kind:     kind,
			Hash:     [16]byte(mac.Sum(nil)),
			Space:    space,
			At:       c.At,
			Unlisted: unlisted,
		})
	}

	personal := c.Edge.linkMACs.Get().(hash.Hash)
	defer c.Edge.linkMACs.Put(personal)

	if s.Email != "" {
		earlier := domain.SimpleMailbox(s.Email)
		add(personal, domain.LinkMailbox, earlier, false)
		if mailbox := domain.Mailbox(s.Email); mailbox != earlier {
			add(personal, domain.LinkMailbox, mailbox, false)
		}
	}
	for _, key := range s.Keys {
		if key != "" {
			add(personal, domain.LinkKey, key, false)
		}
	}
	if !s.Address.IsValid() {
		return links
	}

	ctx, cancel := context.WithTimeout(context.Background(), recordWait)
	defer cancel()
	keys, _ := c.Edge.Services.NetworkKeys.NetworkKeys(ctx) // without them, the network is unknown
	for i, key := range keys {
		network := hmac.New(sha256.New, key)

		// Behind a possible proxy, an author is found only by both addresses. A forged header still hides no ban.
		if s.Claimed.IsValid() {
			add(network, domain.LinkNetwork, s.Address.String()+" forwards for "+s.Claimed.String(), i > 0)
		}
		add(network, domain.LinkNetwork, string(s.Address.AsSlice()), s.Claimed.IsValid() || i > 0)
	}
	return links
}

const (
	recordEvery   = 24 * time.Hour
	recordTimeout = 3 * time.Second
	// recordWait is how long a request waits for its links, so that an unavailable shard does not stop posting.
	recordWait  = 500 * time.Millisecond
	maxRecorded = 1 << 17
)

// recordedLinks remembers which sightings this node has stored today.
type recordedLinks struct {
	seed maphash.Seed
	mu   sync.Mutex
	at   map[uint64]int64 // in Unix seconds
}

func newRecordedLinks() *recordedLinks {
	return &recordedLinks{seed: maphash.MakeSeed(), at: map[uint64]int64{}}
}

// claim reports whether a sighting is due to be stored, and if so notes that it is.
func (r *recordedLinks) claim(key uint64, now time.Time) bool {
	r.mu.Lock()
	defer r.mu.Unlock()
	if at, known := r.at[key]; known && now.Sub(time.Unix(at, 0)).Abs() < recordEvery {
		return false
	}
	if len(r.at) >= maxRecorded {
		clear(r.at)
	}
	r.at[key] = now.Unix()
	return true
}

func (r *recordedLinks) forget(keys []uint64) {
	r.mu.Lock()
	defer r.mu.Unlock()
	for _, key := range keys {
		delete(r.at, key)
	}
}

// RecordSightings starts to store the links of sightings in a space, at most daily for each. A failure is only logged.
// The returned function waits briefly for the result.
func (c *Call) RecordSightings(space string, all ...Sighting) (wait func()) {
	g := c.Edge
	var authors []domain.AuthorLinks
	var claimed []uint64
	for i := 0; i < len(all); i++ {
		s := all[i]
		if !s.restrict(g.SignUpSettings()) {
			continue
		}
		facts := s
		facts.Since = time.Time{} // equal times need not compare equal
		key := maphash.Comparable(g.recorded.seed, facts) ^ maphash.String(g.recorded.seed, space)
		if g.recorded.claim(key, c.At) {
			claimed = append(claimed, key)
			authors = append(authors, domain.AuthorLinks{
				Author:     s.Author,
				ExternalID: s.ExternalID,
				Since:      s.since(c.At),
				Links:      c.linksOf(&s, strings.Clone(space)),
			})
		}
	}

	if authors = slices.DeleteFunc(authors, func(a domain.AuthorLinks) bool { return a.Links == nil }); len(authors) == 0 {
		g.recorded.forget(claimed)
		return func() {}
	}

	ctx, done := context.WithTimeout(context.Background(), recordTimeout)
	go func() {
		defer done()
		if err := g.Services.AuthorLinks.RecordLinks(ctx, authors); err != nil {
			g.recorded.forget(claimed)
			g.Log.Warn("failed to record links between authors", "error", err.Error())
		}
	}()
	return func() {
		select {
		case <-ctx.Done():
		case <-c.Context().Done():
		case <-time.After(recordWait):
		}
	}
}

// since returns [domain.AuthorLinks.Since].
func (s *Sighting) since(now time.Time) time.Time {
	switch {
	case s.Established:
		return now.Add(-domain.NewcomerAge)
	case s.Since.IsZero() || s.Since.After(now):
		return now
	}
	return s.Since
}
