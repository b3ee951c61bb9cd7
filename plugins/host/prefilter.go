package host

import (
	"ticketing/internal/text/words"
	"ticketing/plugins/abi"
)

// prefilter reports whether the guest must be called for the current item, and returns the fuel for the search that
// decided it, which the caller charges. If the manifest requires a word match in certain fields, the guest is skipped
// without one. Any other guest is skipped if it evaluates conditions and has none that could match. Rules share the
// search, but each pays in full, so that its fuel does not depend on other rules.
func (r *versionRunner) prefilter(v *itemView) (mayMatch bool, searchFuel int) {
	if v.item.Event && !r.loaded.seesEvents() { // another version of the rule does, or this is a test
		return false, 0
	}

	fields := r.loaded.version.matchIn
	if fields == 0 {
		return !r.loaded.config.idle, 0
	}
	defer func() {
		if p := recover(); p != nil { // a host bug: the call will hit it too, and report it as a failure
			r.host.opts.Log.Error("host panicked while matching a rule's word lists", "rule", r.baseOutcome.Rule,
				"panic", p)
			mayMatch = true
			searchFuel = 0
		}
	}()

	v = v.forRule(r.loaded.config)
	for i, id := range wordFields {
		f := v.field(uint32(id))
		if f == nil || !fields.Has(id) {
			continue
		}
		searchFuel += r.loaded.config.scanCost(len(f.Text))
		mayMatch = mayMatch || r.hasWordHit(v, i, f)
	}
	return mayMatch, searchFuel
}

// hasWordHit reports whether f, which is wordFields[i], contains one of the rule's words, plain or obfuscated.
func (r *versionRunner) hasWordHit(v *itemView, i int, f *abi.Field) bool {
	c := r.call
	if c.scanner >= 0 && v.hitsAny(c.scanner, i, f, c.firstSet, int32(c.wordSetCount())) {
		return true
	}
	if written := v.asWritten(f); written != nil && r.hasWordHit(v.original, i, written) {
		return true
	}
	return v.hasDisguisedHit(r.loaded.config, i, f)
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
