package host

import (
	"context"
	"slices"

	"ticketing/domain"
)

// An instanceKey identifies instances that are interchangeable between items. Golden tests check that earlier items do
// not affect an instance's verdicts.
type instanceKey struct {
	loaded *loadedRule       // nil for a script on the shared engine, whose instances can serve any host
	script ruleKey           // set in its place
	rule   string            // the name seeds the random numbers during startup
	limits domain.RuleLimits // the limits that the instance started with
}

// instanceKey returns the key of the instances that the runner can use.
func (r *versionRunner) instanceKey() instanceKey {
	if r.loaded.version.payload != nil {
		return instanceKey{script: r.loaded.key, rule: r.call.rule, limits: r.call.limits}
	}
	return instanceKey{loaded: r.loaded, rule: r.call.rule, limits: r.call.limits}
}

// spareInstances holds started instances, so that a judge does not have to start one of its own between two items. It
// never holds more for a key than there are current judges that lack one.
type spareInstances map[instanceKey][]*instance

// reuseInstance takes over a matching instance from the judge that is being replaced, or else a spare. It does nothing
// if there is neither. predecessor may be nil. Spares are reserved for rule sets that have a generation.
func (r *versionRunner) reuseInstance(v *itemView, predecessor *judge, generation uint64) {
	k := r.instanceKey()
	in := predecessor.takeInstance(k)
	if in == nil && generation != 0 {
		in = r.host.takeSpare(k)
	}
	if in != nil {
		r.setInstance(v, in)
	}
}

// takeInstance removes an instance with the key from the judge and returns it, or nil if there is none or j is nil. The
// judge stays usable: it starts another instance when it needs one.
func (j *judge) takeInstance(k instanceKey) *instance {
	if j == nil {
		return nil
	}
	for r := range j.runners() {
		if r.instance != nil && r.instanceKey() == k {
			return r.giveUpInstance()
		}
	}
	return nil
}

// takeSpare removes a spare instance with the key and returns it, or nil if there is none.
func (h *Host) takeSpare(k instanceKey) *instance {
	h.mu.Lock()
	defer h.mu.Unlock()
	list := h.spares[k]
	if len(list) == 0 {
		return nil
	}
	last := len(list) - 1
	h.spares[k] = list[:last]
	return list[last]
}

// startSpares returns the instances that the current judges will need to switch to the rule set of trial. It takes
// trial's own instances first. Errors are ignored, because a judge starts any instance that is still missing.
func (h *Host) startSpares(ctx context.Context, trial *judge) spareInstances {
	started := spareInstances{}
	for r := range trial.runners() {
		if r.instance == nil { // a fallback starts on first use, and a pooled rule needs no spares
			continue
		}
		k := r.instanceKey()
		for range h.sparesNeeded(k) - len(started[k]) {
			if ctx.Err() != nil || r.startInstance(&trial.view) != nil {
				break
			}
			started[k] = append(started[k], r.giveUpInstance())
		}
	}
	return started
}

// sparesNeeded returns how many more spares with the key are needed for every current judge to have an instance.
func (h *Host) sparesNeeded(k instanceKey) int {
	h.mu.Lock()
	defer h.mu.Unlock()
	return h.judgesLacking(k) - len(h.spares[k])
}

// judgesLacking counts the current judges that were opened without an instance with the key. held: mu
func (h *Host) judgesLacking(k instanceKey) (n int) {
	for j := range h.currentJudges {
		if !slices.Contains(j.instanceKeys, k) {
			n++
		}
	}
	return n
}

// replaceCurrentJudge registers next as a current judge in place of predecessor, and closes the spares that are no
// longer needed. Either judge may be nil.
func (h *Host) replaceCurrentJudge(predecessor, next *judge) {
	h.mu.Lock()
	delete(h.currentJudges, predecessor)
	if next != nil {
		h.currentJudges[next] = struct{}{}
	}
	surplus := h.trimSpares()
	h.mu.Unlock()
	closeInstances(surplus)
}

// restockSpares adds started to the spares, and then keeps only the instances whose key is in keys and that a current
// judge needs. If keys is nil, it keeps none. It returns the others, which the caller closes after unlocking. held: mu
func (h *Host) restockSpares(keys []instanceKey, started spareInstances) (surplus []*instance) {
	old := h.spares
	h.spares = spareInstances{}
	for _, from := range [...]spareInstances{old, started} {
		for k, list := range from {
			if slices.Contains(keys, k) {
				h.spares[k] = append(h.spares[k], list...)
			} else {
				surplus = append(surplus, list...)
			}
		}
	}
	return append(surplus, h.trimSpares()...)
}

// trimSpares removes the spares that no current judge needs, and returns them for the caller to close. held: mu
func (h *Host) trimSpares() (surplus []*instance) {
	for k, list := range h.spares {
		n := min(len(list), h.judgesLacking(k))
		surplus = append(surplus, list[n:]...)
		h.spares[k] = list[:n]
		if n == 0 {
			delete(h.spares, k)
		}
	}
	return surplus
}

func closeInstances(list []*instance) {
	for _, in := range list {
		in.close()
	}
}
