package host

import (
	"context"
	"slices"

	"ticketing/domain"
)

// An instanceKey identifies instances that are interchangeable between items. Golden tests check that earlier items do
// not affect an instance's verdicts.
type instanceKey struct {
	loaded *loadedRule
	rule   string            // the name seeds the random numbers during startup
	limits domain.RuleLimits // the limits that the instance started with
}

// instanceKey returns the key of the instances that the runner can use.
func (c *versionRunner) instanceKey() instanceKey {
	return instanceKey{c.loaded, c.call.rule, c.call.limits}
}

// instancePool holds started instances, so that a judge does not have to start one between two items. It never holds
// more for a key than there are current judges that lack one.
type instancePool map[instanceKey][]*instance

// reuseInstance takes over a matching instance from the judge that is being replaced, or else a spare. It does nothing
// if there is neither. predecessor may be nil.
func (c *versionRunner) reuseInstance(v *itemView, before *judge) {
	k := c.instanceKey()
	in := before.takeInstance(k)
	if in == nil {
		in = c.host.takeSpare(k)
	}
	if in == nil {
		return
	}
	c.instance, in.ctx = in, &callContext{context.Background(), c.call}
	c.call.budget.attach(in.module, c.call.limits.CallDepth)
	c.fit(v)
}

// takeInstance removes an instance with the key from the judge and returns it, or nil if there is none or j is nil. The
// judge stays usable: it starts another instance when it needs one.
func (j *judge) takeInstance(k instanceKey) *instance {
	if j == nil {
		return nil
	}
	for c := range j.runners() {
		if in := c.instance; in != nil && c.instanceKey() == k {
			c.instance = nil
			return in
		}
	}
	return nil
}

// takeSpare removes a spare instance with the key from the pool and returns it, or nil if there is none.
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
func (h *Host) startSpares(ctx context.Context, trial *judge) instancePool {
	made := instancePool{}
	for c := range trial.runners() {
		if c.instance == nil { // a fallback starts on first use
			continue
		}
		k := c.instanceKey()
		for range h.sparesNeeded(k) - len(made[k]) {
			if ctx.Err() != nil || c.startInstance(&trial.view) != nil {
				break
			}
			made[k] = append(made[k], c.instance)
			c.instance = nil
		}
	}
	return made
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
func (h *Host) replaceCurrentJudge(before, next *judge) {
	h.mu.Lock()
	delete(h.currentJudges, before)
	if next != nil {
		h.currentJudges[next] = struct{}{}
	}
	surplus := h.trimSpares()
	h.mu.Unlock()
	closeInstances(surplus)
}

// restockSpares adds instances to the pool, and then retains only the needed ones with the given keys. It returns the
// others, which the caller closes after unlocking. held: mu
func (h *Host) restockSpares(keys []instanceKey, made instancePool) (surplus []*instance) {
	before := h.spares
	h.spares = instancePool{}
	for _, from := range [...]instancePool{before, made} {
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
