package rollout

import (
	"context"
	"encoding/json"
	"slices"
	"sync"
	"time"

	"ticketing/actors/moderation"
	"ticketing/domain"
)

const (
	impactReuseFor  = 10 * time.Minute
	impactReuseFrom = 1000 // items; a smaller backtest is quick, and a few new items could change its result
	impactsKept     = 4
)

// An impactCache keeps the last complete results that pages have shown, so that saving such a change neither waits
// again, nor reports other figures from a truncated backtest. The zero value is ready to use.
type impactCache struct {
	mu      sync.Mutex
	entries []cachedImpact // oldest first
}

type cachedImpact struct {
	key    domain.Digest
	at     time.Time
	impact domain.Impact
}

// impactKey identifies a draft's changes and the rules that they apply to. It leaves out the names, notes and tests of
// conditions, which people often complete after they have read the backtest.
func impactKey(d *draft, r *domain.DryRun) domain.Digest {
	rules := slices.Clone(r.Rules)
	for i := range rules {
		rule := &rules[i]
		rule.Module = nil // Active is its digest
		if rule.Name != domain.ConditionsRule {
			continue
		}

		config := decodeConditions(rule.Name, rule.Config)
		for k := range config.Rules {
			config.Rules[k].Name = ""
			config.Rules[k].Note = ""
			config.Rules[k].Tests = nil
		}
		if text, err := config.Marshal(); err == nil {
			rule.Config = text
		}
	}

	var lists []domain.Digest
	for _, l := range d.registry.lists {
		lists = append(lists, domain.DigestOf([]byte(l.Name)), l.Digest)
	}
	text, _ := json.Marshal([]any{d.space, d.before.Generation, d.without, rules, lists}) // the draft has been validated
	return domain.DigestOf(text)
}

func (c *impactCache) put(key domain.Digest, impact *domain.Impact, now time.Time) {
	if impact.Truncated || impact.Sampled || impact.Evaluated < impactReuseFrom {
		return
	}

	c.mu.Lock()
	defer c.mu.Unlock()
	c.entries = append(c.entries, cachedImpact{key: key, at: now, impact: *impact})
	c.entries = slices.Delete(c.entries, 0, max(len(c.entries)-impactsKept, 0))

	// The samples quote content, so they must not stay in the memory of an idle server.
	time.AfterFunc(impactReuseFor, func() {
		c.mu.Lock()
		defer c.mu.Unlock()
		c.entries = slices.DeleteFunc(c.entries, func(e cachedImpact) bool { return e.at.Equal(now) })
	})
}

// get returns a recent result, or nil. Its samples are shared, and may be of content that has been deleted or moved since.
func (c *impactCache) get(key domain.Digest, now time.Time) *domain.Impact {
	c.mu.Lock()
	defer c.mu.Unlock()
	for _, e := range slices.Backward(c.entries) {
		if e.key == key && now.Sub(e.at).Abs() < impactReuseFor {
			return &e.impact
		}
	}
	return nil
}

// dropUnreadableSamples replaces the samples of a cached result by those whose content still exists, and has not left
// the backtest's space.
func dropUnreadableSamples(ctx context.Context, evidence moderation.Client, space string, i *domain.Impact) error {
	for _, g := range []*domain.ImpactGroup{&i.Held, &i.Rejected, &i.Released, &i.Failed, &i.Queued, &i.Messaged, &i.Labeled} {
		var kept []domain.ImpactSample
		for _, s := range g.Samples {
			c, err := evidence.RecentCase(ctx, moderation.RecentFilter{Space: space}, s.Decision)
			if err != nil {
				return err
			}
			if c != nil {
				kept = append(kept, s)
			}
		}
		g.Samples = kept
	}
	return nil
}
