package moderation

import (
	"context"
	"slices"
	"sync"
	"time"

	"ticketing/domain"
	"ticketing/internal/text/links"
	"ticketing/internal/text/siteprofile"
	"ticketing/runtime/shard"
)

const (
	// profileLife bounds how long a node misses what changes in the shards that it does not lead.
	profileLife = 5 * time.Minute
	// commitDelay is how long after a change a profile may still have been read without it.
	commitDelay = time.Second
	// profileTimeout bounds how long a shard reads. It then uses the newest texts that it has found.
	profileTimeout = 800 * time.Millisecond

	// Reading may take one in profileDuty of the time in the long run. At once, it may take refreshBurst for spaces
	// that have a profile, which leaves time for those that have none.
	profileDuty  = 100
	refreshBurst = 2 * time.Second
	profileBurst = 20 * time.Second

	maxProfileBytes = 4 << 20 // of all spaces
	profileOverhead = 256     // bytes
)

// SiteProfiles knows the familiar domains and words of spaces, for [domain.Signals.NewDomains] and
// [domain.Signals.UnfamiliarTopic]. All moderation shards of a node share it.
//
// A profile is only in memory. It is read from a space's newest evidence when a link needs it, so it covers upgraded
// and imported content, and forgets what was erased or removed.
type SiteProfiles struct {
	cases func() Client

	reading   sync.Mutex // allows one read at a time, and guards the next field
	busyUntil time.Time  // when the reads so far have been paid for

	mu        sync.Mutex // guards the rest
	spaces    map[string]*spaceProfile
	bytes     int
	changedAt time.Time
}

type spaceProfile struct {
	*siteprofile.Profile
	readAt time.Time
	texts  int // that it was built from
	added  int // texts that were published since
	// partial says that the read was interrupted early, and should be repeated.
	partial bool
}

// NewSiteProfiles returns an empty cache. It calls client only once the shards run.
func NewSiteProfiles(client func() Client) *SiteProfiles {
	return &SiteProfiles{cases: client, spaces: map[string]*spaceProfile{}}
}

// WithSiteProfiles lets a shard tell new domains from familiar ones.
func WithSiteProfiles(profiles *SiteProfiles) Option {
	return func(s *service) { s.profiles = profiles }
}

// addSiteSignals counts an item's new domains, and checks whether a post with such a domain fits its space.
func (s *service) addSiteSignals(item *domain.Item) {
	if !links.Possible(item.Title) && !links.Possible(item.Text) {
		return
	}

	domains := siteprofile.Domains(item.Title, item.Text)
	if len(domains) == 0 {
		item.EnsureSignals().NewDomains = new(uint32)
		return
	}

	profile := s.profiles.of(item.Space)
	if profile == nil {
		return
	}

	domains = slices.DeleteFunc(domains, func(name string) bool {
		return !profile.IsNew(name) || (s.raids != nil && s.raids.Trusts(name, item.Space))
	})
	signals := item.EnsureSignals()
	signals.NewDomains = new(uint32(len(domains)))
	signals.UnfamiliarTopic = len(domains) > 0 && item.Kind == domain.KindPost && !profile.Fits(item.Title, item.Body())
}

// changesHistory wraps the handler of an event that may publish, remove or move earlier content.
func (s *service) changesHistory(handle shard.EventHandler) shard.EventHandler {
	return func(tx *shard.Tx, ev *domain.Event) error {
		s.profiles.changed()
		return handle(tx, ev)
	}
}

// changed makes all profiles out of date. p may be nil.
func (p *SiteProfiles) changed() {
	if p == nil {
		return
	}

	p.mu.Lock()
	defer p.mu.Unlock()
	p.changedAt = time.Now()
}

// published notes a stored item that the rules have approved. p may be nil.
func (p *SiteProfiles) published(item *domain.Item) {
	if p == nil {
		return
	}

	p.mu.Lock()
	defer p.mu.Unlock()
	if space := p.spaces[item.Space]; space != nil {
		space.added++
	}
	if s := item.Signals; s != nil && s.NewDomains != nil && *s.NewDomains > 0 && byKnownAuthor(item) {
		p.changedAt = time.Now()
	}
}

// of returns a space's profile. If reading has used up its time, the result may be out of date, or nil.
func (p *SiteProfiles) of(space string) *siteprofile.Profile {
	if profile, current := p.cached(space); current {
		return profile
	}

	p.reading.Lock()
	defer p.reading.Unlock()
	profile, current := p.cached(space) // another shard may have read it meanwhile
	start := time.Now()
	burst := refreshBurst
	if profile == nil {
		burst = profileBurst
	}
	if current || p.busyUntil.Sub(start) > burst*profileDuty {
		return profile
	}

	texts, err := p.cases().publishedTexts(space)
	enough := err == nil || len(texts) >= siteprofile.MaxTexts/4
	if enough || (profile == nil && len(texts) > 0) {
		profile = siteprofile.Build(texts)
		p.store(space, &spaceProfile{Profile: profile, readAt: start, texts: len(texts), partial: !enough})
	}

	if p.busyUntil.Before(start) {
		p.busyUntil = start
	}
	p.busyUntil = p.busyUntil.Add(time.Since(start) * profileDuty)
	return profile
}

func (p *SiteProfiles) cached(space string) (_ *siteprofile.Profile, current bool) {
	p.mu.Lock()
	defer p.mu.Unlock()
	s := p.spaces[space]
	if s == nil {
		return nil, false
	}

	outgrown := s.texts < siteprofile.MaxTexts && s.added > s.texts/2
	// A read that may have missed the commit is repeated once, when the commit is certain.
	committed := p.changedAt.Add(commitDelay)
	uncertain := s.readAt.Before(committed) && time.Now().After(committed)
	outdated := s.readAt.Before(p.changedAt) || uncertain || time.Since(s.readAt) > profileLife
	return s.Profile, !s.partial && !outgrown && !outdated
}

// store adds a profile, and drops the oldest ones beyond maxProfileBytes.
func (p *SiteProfiles) store(space string, profile *spaceProfile) {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.drop(space)
	p.spaces[space] = profile
	p.bytes += profile.Size() + profileOverhead

	for p.bytes > maxProfileBytes {
		oldest := space
		for slug, s := range p.spaces {
			if s.readAt.Before(p.spaces[oldest].readAt) {
				oldest = slug
			}
		}
		p.drop(oldest)
	}
}

// dropExpired frees the profiles of spaces without recent links, and with them the hashes of erased words. p may be nil.
func (p *SiteProfiles) dropExpired() {
	if p == nil {
		return
	}

	p.mu.Lock()
	defer p.mu.Unlock()
	for slug, s := range p.spaces {
		if time.Since(s.readAt) > 2*profileLife {
			p.drop(slug)
		}
	}
}

// held: mu
func (p *SiteProfiles) drop(space string) {
	if s := p.spaces[space]; s != nil {
		p.bytes -= s.Size() + profileOverhead
		delete(p.spaces, space)
	}
}

func profileFilter(space string) RecentFilter {
	return RecentFilter{Space: space, History: true, LocalLastDecision: true, Expected: siteprofile.MaxTexts}
}

// publishedTexts returns the newest published texts of a space, oldest first. After an error, it also returns the texts
// that it has found so far.
func (c Client) publishedTexts(space string) (texts []siteprofile.Text, _ error) {
	ctx, cancel := context.WithTimeout(context.Background(), profileTimeout)
	defer cancel()
	defer func() { slices.Reverse(texts) }()

	seen := map[domain.ID]bool{}  // items, of which only the newest revision counts
	known := map[domain.ID]bool{} // authors, whose earlier texts are then trusted too
	for one, err := range c.RecentCases(ctx, profileFilter(space)) {
		if err != nil {
			return texts, err
		}
		if one == nil || seen[one.Evidence.Item.ID] {
			continue
		}

		item := &one.Evidence.Item
		seen[item.ID] = true
		last := &one.History[len(one.History)-1]
		if last.Status != domain.Approved {
			continue
		}

		known[item.Author.ID] = known[item.Author.ID] || byKnownAuthor(item)
		text := siteprofile.Read(item.Title, item.Text)
		imported := last.Kind != domain.KindText && item.ID.Timeless()
		text.Trusted = known[item.Author.ID] || last.HumanLabel() || imported
		if texts = append(texts, text); len(texts) == siteprofile.MaxTexts {
			break
		}
	}
	return texts, nil
}
