package rollout

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"time"

	"ticketing/actors/control"
	"ticketing/domain"
)

// canaries holds a baseline for each canary: the statistics at the time when this node began to watch it. The counters
// are cumulative, so the comparison uses their growth since the baseline. Baselines are not replicated, so a change of
// leader can delay a promotion, but never advance it.
type canaries struct {
	base map[string]baseline // by rule; only the leader's loop uses it
}

type baseline struct {
	candidate      domain.Candidate
	active         domain.Digest
	since          time.Time
	canary, actual domain.VersionStats
}

func (c *canaries) forget() { clear(c.base) }

// watchCanaries promotes the canaries that did well, and rolls back those that did not.
func (m *Controller) watchCanaries(ctx context.Context) error {
	set, err := m.control.RuleSet(ctx)
	if err != nil {
		return err
	}
	watched := map[string]baseline{}
	defer func() { m.canaries.base = watched }()
	for i := range set.Rules {
		r := &set.Rules[i]
		if r.Canary == nil || !r.Canary.Auto || !r.SuspendedUntil.IsZero() {
			continue
		}
		stats, e := m.moderation.Stats(ctx, r.Name)
		if e != nil {
			err = errors.Join(err, e)
			continue
		}
		now := baseline{*r.Canary, r.Active, r.Canary.Since, statsOf(stats, r.Canary.Digest, domain.VersionCanary), statsOf(stats, r.Active, domain.VersionActive)}
		base, ok := m.canaries.base[r.Name]
		if !ok || !base.stands(r, &now.canary) {
			base = now.begin(m.now())
		}
		watched[r.Name] = base
		verdict, why := weigh(r.Canary, m.now().Sub(base.since), minus(now.canary, base.canary), minus(now.actual, base.actual))
		if verdict == canaryWaits {
			continue
		}
		err = errors.Join(err, m.endCanary(ctx, r, verdict, why))
	}
	return err
}

// begin returns the baseline for a canary that this node starts to watch. If the version evaluated nothing before it
// became a canary, all of its statistics count.
func (b baseline) begin(now time.Time) baseline {
	if b.canary.Since.Before(b.candidate.Since) && b.canary.Judged > 0 {
		b.since = now
	} else {
		b.canary = domain.VersionStats{}
	}
	return b
}

// stands reports whether a baseline is still valid for a rule. A shard resets a version's statistics when the version
// becomes a candidate, which invalidates a baseline from before the reset.
func (b *baseline) stands(r *domain.Rule, canary *domain.VersionStats) bool {
	return b.active == r.Active && r.Canary.Same(&b.candidate) && (b.canary.Judged == 0 || !canary.Since.After(b.canary.Since))
}

func statsOf(all []domain.VersionStats, d domain.Digest, role domain.VersionState) domain.VersionStats {
	for i := range all {
		if all[i].Digest == d && all[i].Role == string(role) {
			return all[i]
		}
	}
	return domain.VersionStats{}
}

// minus returns the growth from b to a. A counter that shrank, because a leader lost its last updates, yields zero.
func minus(a, b domain.VersionStats) domain.VersionStats {
	less := func(x, y uint64) uint64 { return x - min(x, y) }
	a.Judged, a.Failed, a.Fuel, a.Micros = less(a.Judged, b.Judged), less(a.Failed, b.Failed), less(a.Fuel, b.Fuel), less(a.Micros, b.Micros)
	for i := range a.Actions {
		a.Actions[i] = less(a.Actions[i], b.Actions[i])
	}
	return a
}

// canaryVerdict is the decision about a canary.
type canaryVerdict uint8

const (
	canaryWaits canaryVerdict = iota
	canaryPromoted
	canaryRolledBack
	canaryGivenUp // it is quarantined, as if a circuit breaker had opened
)

// weigh compares a canary with the active version over the same period. Failures count at once. Cost and catch rate are
// compared only when both versions have enough samples.
func weigh(c *domain.Candidate, age time.Duration, canary, active domain.VersionStats) (canaryVerdict, string) {
	items := uint64(c.MinJudged)
	wait := time.Duration(c.MinSeconds) * time.Second
	if items == 0 {
		items = domain.CanaryJudged
	}
	if wait == 0 {
		wait = domain.CanaryTime
	}
	failed := share(canary.Failed, canary.Judged)
	if canary.Failed >= domain.CanaryMinFailures && failed > domain.CanaryMaxFailures {
		return canaryGivenUp, fmt.Sprintf("it failed on %d of %d items", canary.Failed, canary.Judged)
	}
	if canary.Judged < items || active.Judged < enough(items, c.Share) {
		return canaryWaits, ""
	}
	cost := 1.0
	shift := 0.0
	if active.Judged > 0 {
		cost, shift = costRatio(&canary, &active), flaggedShare(&canary)-flaggedShare(&active)
	}
	told := fmt.Sprintf("%d items, %.1f %% failed, %.1f times the cost, %+.1f points caught", canary.Judged, 100*failed, cost, 100*shift)
	switch {
	case failed > domain.CanaryMaxFailures:
		return canaryRolledBack, "it fails too often: " + told
	case cost > domain.CanaryMaxCost:
		return canaryRolledBack, "it costs too much: " + told
	case max(shift, -shift) > domain.CanaryMaxShift:
		return canaryRolledBack, "it decides too differently: " + told
	case age < wait:
		return canaryWaits, ""
	}
	return canaryPromoted, told
}

// enough returns how many items the active version must have evaluated for a comparison: as many as the canary, or
// proportionally fewer if the canary gets most authors. A canary for all authors needs none.
func enough(items uint64, canary uint32) uint64 {
	if canary == 0 {
		return items
	}
	left := domain.CanaryShares - min(uint64(canary), domain.CanaryShares)
	return min(items, items*left/uint64(canary))
}

func share(part, all uint64) float64 {
	if all == 0 {
		return 0
	}
	return float64(part) / float64(all)
}

// flaggedShare is the share of items that a version holds or rejects.
func flaggedShare(s *domain.VersionStats) float64 {
	return share(s.Actions[domain.ActionHold]+s.Actions[domain.ActionReject], s.Judged)
}

// costRatio compares the cost per call: by fuel, which is the same on every machine, or by time if a version is not
// metered.
func costRatio(canary, active *domain.VersionStats) float64 {
	a := share(canary.Fuel, canary.Judged)
	b := share(active.Fuel, active.Judged)
	if a == 0 || b == 0 {
		a, b = share(canary.Micros, canary.Judged), share(active.Micros, active.Judged)
	}
	if b == 0 {
		return 1
	}
	return a / b
}

// endCanary promotes, rolls back or quarantines a canary as [System]. If the rule has changed concurrently, the next
// round decides again. A promotion may be a downgrade: an older version can become a canary only with an operator's
// confirmation, so none is needed here.
func (m *Controller) endCanary(ctx context.Context, r *domain.Rule, v canaryVerdict, why string) error {
	if v == canaryGivenUp {
		trip := domain.RuleTrip{
			Rule:   r.Name,
			Digest: r.Canary.Digest,
			Role:   string(domain.VersionCanary),
			Cause:  why,
			Config: domain.DigestOf(r.Canary.Config),
		}
		return m.Quarantine(ctx, control.Quarantine{Meta: domain.Meta{At: m.now().UTC().Truncate(time.Millisecond)}, Trip: trip})
	}
	c := domain.SetRule{
		By:        System,
		Name:      r.Name,
		Active:    r.Active,
		Config:    r.Config,
		OnFailure: r.OnFailure,
		Scope:     r.Scope,
		IfMatch:   r.Changed,
		Shadow:    r.Shadow,
		Limits:    r.Limits,
		Signed:    r.Signed,
		Why:       "canary rolled back: " + why,
	}
	if v == canaryPromoted {
		c.Active = r.Canary.Digest
		c.Config = r.Canary.Config
		c.Older = true
		c.Why = "canary promoted: " + why
		if s := r.Shadow; s != nil && s.Digest == c.Active && bytes.Equal(s.Config, c.Config) {
			c.Shadow = nil
		}
	}
	_, err := m.SetRule(ctx, c)
	if domain.KindOf(err) == domain.Precondition {
		return nil
	}
	if err == nil {
		m.log.Info("canary ended", "rule", r.Name, "version", r.Canary.Version, "why", c.Why)
	}
	return err
}
