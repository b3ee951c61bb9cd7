package host

import (
	"ticketing/domain"
	"ticketing/plugins/abi"
	"ticketing/plugins/meter"
)

// A versionRunner runs one version of a rule with one configuration, on one goroutine. It has at most one instance,
// and outlives it. Its method run, in call_stages.go, evaluates an item.
type versionRunner struct {
	host        *Host
	loaded      *loadedRule
	baseOutcome domain.RuleOutcome // the fields that are the same in all its outcomes
	onFailure   domain.FailurePolicy
	usage       *usageCounter

	call        *call
	instance    *instance  // nil until it is started, and after it is retired or handed over
	pooled      *poolEntry // if set, the runner has an instance only during a call
	served      int        // successful calls since an instance was last retired
	frameIndex  int        // the frame of the itemView that the instance receives
	lastWasSlow bool       // the last call took longer than the rule's timeout
	growth      growth     // of the current call
}

// A versionRole is a loaded version together with its role in a rule.
type versionRole struct {
	role    string
	version string // its name in the rule set
	loaded  *loadedRule
}

// The roles, as usage reports name them. A fallback stands in for the active version, and so has roleActive.
const (
	roleActive = "active"
	roleCanary = "canary"
	roleShadow = "shadow"
)

// An evaluation is the state that runners share while they evaluate an item one after another. It is reused for the
// next item.
type evaluation struct {
	host *Host
	view itemView
	// now is the latest reading of the host's clock. The end of one call serves as the start of the next, which halves
	// the number of readings.
	now int64
	// timedSearches is the value of view.searches when a call was last timed.
	timedSearches uint64
	// restartFuel is the fuel used to start instances for the current item.
	restartFuel uint64
}

// beginItem makes item the current item. supplied holds the outcomes of rules that ran elsewhere, which rules may read.
func (ev *evaluation) beginItem(item *domain.Item, supplied []domain.RuleOutcome) {
	ev.view.setItem(item)
	ev.view.supplied = supplied
	ev.restartFuel = 0
	ev.readClock()
}

// readClock updates ev.now.
func (ev *evaluation) readClock() { ev.now = ev.host.clock() }

// newRunner returns a runner without an instance, and registers the fields and word lists that it needs with the view.
// The caller must call closeInstance when it is done with the runner.
func (h *Host) newRunner(view *itemView, rule *domain.Rule, v versionRole, usage *usageCounter) *versionRunner {
	limits := h.limitsOf(rule, v.loaded)
	r := &versionRunner{
		host:      h,
		loaded:    v.loaded,
		onFailure: rule.OnFailure,
		usage:     usage,
		call:      newCall(h, rule.Name, v.version, v.loaded, limits),
		baseOutcome: domain.RuleOutcome{
			Rule:    rule.Name,
			Version: v.version,
			Digest:  v.loaded.key.digest,
			Config:  v.loaded.key.config,
			Canary:  v.role == roleCanary,
			Meter:   meter.Version,
			Limits:  limitsOrNil(rule.Limits),
			Words:   uint8(view.version),
		},
	}

	if v.loaded.version.fields&^abi.AllFields != 0 {
		view.extended = true
	}
	r.call.scanner, r.call.firstSet = view.registerScanner(v.loaded)
	return r
}

// startInstance starts an instance, unless the runner has one.
func (r *versionRunner) startInstance(view *itemView) error {
	if r.instance != nil {
		return nil
	}

	in, err := r.loaded.newInstance(r.call)
	if err != nil {
		return err
	}
	if r.pooled != nil {
		in = in.shareMemory(r.host, r.loaded.version)
	}

	r.setInstance(view, in)
	return nil
}

// setInstance gives the runner an instance, and selects the frame that suits its manifest and its input buffer.
func (r *versionRunner) setInstance(view *itemView, in *instance) {
	r.instance = in
	r.call.attach(in.meter, r.call.limits.CallDepth)
	r.frameIndex = view.registerShape(frameShape{
		fields:     r.loaded.version.fields,
		time:       r.loaded.version.can.Has(abi.CanTellTime),
		bufferSize: min(in.bufferSize, abi.MaxFrame),
	})
}

// closeInstance closes the runner's instance, if it has one. The runner stays usable.
func (r *versionRunner) closeInstance() {
	if r.instance != nil {
		r.giveUpInstance().close()
	}
}

// giveUpInstance returns the runner's instance or nil, and leaves the runner without one.
func (r *versionRunner) giveUpInstance() *instance {
	in := r.instance
	r.instance = nil
	r.call.detach()
	return in
}

// restoreInstance gives the runner a new instance from a snapshot.
func (r *versionRunner) restoreInstance(view *itemView, s *snapshot) error {
	in, err := s.restore(r.host, r.loaded.version)
	if err != nil {
		return err
	}
	if r.host.canGetImage(s) {
		in = in.shareMemory(r.host, r.loaded.version)
	}

	r.setInstance(view, in)
	return nil
}

// returnInstance puts the instance of a pooled runner back into the pool.
func (r *versionRunner) returnInstance() {
	if r.pooled != nil && r.instance != nil {
		r.host.pool.put(r.pooled, r.giveUpInstance())
	}
}
