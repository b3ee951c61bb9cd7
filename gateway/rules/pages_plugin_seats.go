package rules

import (
	"fmt"
	"time"

	"ticketing/api"
	"ticketing/domain"
	"ticketing/gateway/edge"
	"ticketing/gateway/web"
)

// versionRole is a version in one role (active, canary or shadow), with its statistics in that role.
type versionRole struct {
	Role, Version string
	Digest        domain.Digest
	Share         string // a canary's share of authors; empty for other roles
	Since         time.Time
	Suspended     bool // quarantined, with no version to replace it
	Stats         api.RuleStats
	Auto          *canaryProgress // set for a canary with automatic promotion
}

// canaryProgress is a canary's progress toward automatic promotion.
type canaryProgress struct {
	Judged, Items uint64
	Passed, Wait  string
}

// Percent returns the percentage of the required items that the canary has evaluated.
func (p canaryProgress) Percent() int { return percent(p.Judged, p.Items) }

// versionRolesOf lists a rule's active version, canary and shadow, in that order.
func versionRolesOf(r *domain.Rule, stats []api.RuleStats, now time.Time) (seats []versionRole) {
	add := func(role domain.VersionState, version string, d domain.Digest, c *domain.Candidate) {
		s := versionRole{Role: string(role), Version: version, Digest: d, Stats: *statsIn(stats, d, role)}
		s.Suspended = role == domain.VersionActive && !r.SuspendedUntil.IsZero()
		if c != nil {
			s.Since = c.Since
		}
		if role == domain.VersionCanary {
			s.Share = shareText(c.Share)
			if c.Auto {
				s.Auto = progressOf(c, s.Stats.Judged, now)
			}
		}
		seats = append(seats, s)
	}
	if !r.Active.IsZero() {
		add(domain.VersionActive, r.Version, r.Active, nil)
	}
	if c := r.Canary; c != nil {
		add(domain.VersionCanary, c.Version, c.Digest, c)
	}
	if c := r.Shadow; c != nil {
		add(domain.VersionShadow, c.Version, c.Digest, c)
	}
	return seats
}

// statsIn returns a version's statistics in a role, or empty statistics if there are none.
func statsIn(stats []api.RuleStats, d domain.Digest, role domain.VersionState) *api.RuleStats {
	for i := range stats {
		if stats[i].Digest == d && stats[i].Role == string(role) {
			return &stats[i]
		}
	}
	return &api.RuleStats{Actions: map[string]uint64{}}
}

// promotionThresholds returns how many items a canary must evaluate, and how long it must run, before it is promoted.
func promotionThresholds(c *domain.Candidate) (items uint64, wait time.Duration) {
	items = uint64(c.MinJudged)
	wait = time.Duration(c.MinSeconds) * time.Second
	if items == 0 {
		items = domain.CanaryJudged
	}
	if wait == 0 {
		wait = domain.CanaryTime
	}
	return items, wait
}

func progressOf(c *domain.Candidate, judged uint64, now time.Time) *canaryProgress {
	items, wait := promotionThresholds(c)
	passed := min(max(now.Sub(c.Since), 0), wait)
	return &canaryProgress{min(judged, items), items, durationText(passed), durationText(wait)}
}

// shareText formats a share in basis points as a percentage.
func shareText(perTenThousand uint32) string {
	return fmt.Sprintf("%g%%", float64(perTenThousand)*100/domain.CanaryShares)
}

// durationText formats a duration in whole seconds, minutes or, from three hours on, hours.
func durationText(d time.Duration) string {
	switch {
	case d < time.Minute:
		return web.Count(int(d/time.Second), "second", "seconds")
	case d < 3*time.Hour:
		return web.Count(int(d/time.Minute), "minute", "minutes")
	}
	return web.Count(int(d/time.Hour), "hour", "hours")
}

// nodeRules is the deployment status of a rule on one node.
type nodeRules struct {
	Node  string
	Good  bool
	State string // in words
	Why   string // the error from preparing the rule set
	Cells []nodeCell
}

// nodeCell is the status of one version on one node.
type nodeCell struct {
	Role, Version, Words string
	Good                 bool
}

// nodeRules reports which nodes run the current rule set, and which versions they have. A rule set is prepared
// atomically, so a node with the current set has every version in it.
func (g *Handlers) nodeRules(c *edge.Call, p *pluginTop) ([]nodeRules, error) {
	if p.Rule == nil {
		return nil, nil
	}
	status, err := g.cluster.ClusterStatus(c)
	if err != nil {
		return nil, err
	}
	var out []nodeRules
	for i := range status.Nodes {
		n := &status.Nodes[i]
		if n.State == domain.MemberRemoved {
			continue
		}
		row := nodeRules{Node: n.Node, Why: n.RuleError}
		current := n.Generation >= p.set.Generation
		switch {
		case !n.Alive:
			row.State = "unreachable"
		case current:
			row.Good = true
			row.State = fmt.Sprintf("has rule set %d", n.Generation)
			row.Why = ""
		case n.RuleError != "":
			row.State = fmt.Sprintf("could not prepare rule set %d", p.set.Generation)
		default:
			row.State = fmt.Sprintf("still has rule set %d", n.Generation)
		}
		row.Cells = nodeCells(p, n, row.Good)
		out = append(out, row)
	}
	return out, nil
}

// nodeCells returns a node's status for each version that the rule uses.
func nodeCells(p *pluginTop, n *domain.NodeStatus, current bool) (cells []nodeCell) {
	add := func(role, version, does string, used bool) {
		if !used {
			return
		}
		cell := nodeCell{Role: role, Version: version, Words: does, Good: current}
		switch {
		case !n.Alive:
			cell.Words = "unknown"
		case !current && n.Generation < p.Rule.Changed:
			cell.Words = "not prepared"
		case !current: // the node's rule set is older, but this rule has not changed since
			cell.Good = true
		}
		cells = append(cells, cell)
	}
	r := p.Rule
	does := "running"
	if !r.SuspendedUntil.IsZero() {
		does = "quarantined"
	}
	add("active", r.Version, does, !r.Active.IsZero())
	if r.Canary != nil {
		add("canary", r.Canary.Version, "running as canary", true)
	}
	if r.Shadow != nil {
		add("shadow", r.Shadow.Version, "running as shadow", true)
	}
	add("before", r.PrevVersion, "ready for rollback", !r.Previous.IsZero() && r.Previous != r.Active)
	return cells
}
