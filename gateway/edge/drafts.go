package edge

import (
	"time"

	"ticketing/domain"
)

// draftChecks limits how fast one author, or one address, can probe the marked rules, at scale 1.
var draftChecks = quota{"drafts", 60, time.Minute}

// HasMarkedRules reports whether a rule speaks before sending in a space. Nil is the default space.
func (g *Edge) HasMarkedRules(space *domain.Space) bool {
	return g.Services.Drafts.HasMarkedRules(space)
}

// ChargeDraftCheck counts a check against the caller's limit.
func (c *Call) ChargeDraftCheck() error {
	key := addressKey(keyed, untranslated(c.Edge.clientAddr(c.RequestCtx)))
	key.kind = 'D'
	if c.Caller != nil {
		key = limitKey{class: keyed, kind: 'd', who: c.Caller.User}
	}

	q := draftChecks
	q.burst *= c.Edge.limits.scale
	return c.limited(q, c.Edge.limits.take(key, q))
}
