package host

import (
	"ticketing/domain"
	"ticketing/internal/text/words"
	"ticketing/plugins/abi"
)

// prefilter reports whether the guest must be called for the current item, and returns the fuel for the search that
// decided it. The guest is skipped if its rule set is empty, or if its manifest requires a word match in certain fields
// and there is none. Rules share the search, but each pays in full, so that its fuel does not depend on other rules.
func (c *versionRunner) prefilter(v *itemView) (awake bool, units int) {
	fields := c.loaded.version.matchIn
	if fields == 0 {
		return !c.loaded.config.idle, 0
	}
	defer func() {
		if p := recover(); p != nil { // a host bug: the call will hit it too, and report it as a failure
			c.host.opts.Log.Error("host panicked while matching a rule's word lists", "rule", c.baseOutcome.Rule, "panic", p)
			awake = true
			units = 0
		}
	}()

	for i, id := range wordFields {
		f := v.field(uint32(id))
		if f == nil || !fields.Has(id) {
			continue
		}
		units += c.loaded.config.scanCost(len(f.Text))
		awake = awake || (c.call.scanner >= 0 && v.hitsAny(c.call.scanner, i, f, c.call.firstSet, int32(c.call.wordSetCount()))) ||
			v.hasDisguisedHit(c.loaded.config, i, f)
	}
	return awake, units
}

// hitsAny reports whether any of the scanner's word sets from base to base+n-1 matches in f, which is wordFields[i].
func (v *itemView) hitsAny(scanner, i int, f *abi.Field, base, n int32) bool {
	hits := v.firstHits(scanner, i, f)
	if v.scanners[scanner].setsHit[i] == 0 {
		return false
	}
	for _, h := range hits[base : base+n] {
		if h != words.NoHit {
			return true
		}
	}
	return false
}

// rest is the outcome of a rule that has not been asked. Only the rule for which the search was made reads the clock.
func (c *versionRunner) rest(j *judge, units int, o *domain.RuleOutcome) {
	*o = c.baseOutcome
	o.Fuel = min(uint64(units), c.call.limits.Fuel)
	began := j.now
	if j.view.searches != j.searches {
		j.searches, j.now = j.view.searches, c.host.clock()
		o.Micros = micros(j.now - began)
	}
	c.usage.recordCall(o, j.now-began, j.view.item.Author.ID)
}

// prepay notes that the call has paid for the search in the fields that wake its rule.
func (c *call) prepay(units int) {
	c.prepaid = units
	if units == 0 {
		return
	}
	for i, id := range wordFields {
		c.scanPaid[i] = c.loaded.version.matchIn.Has(id)
	}
}
