package host

import (
	"strconv"
	"time"

	"ticketing/domain"
	"ticketing/plugins/abi"
	"ticketing/plugins/meter"
)

// A versionRunner is one version with one configuration that may judge a rule's items, for one judge.
type versionRunner struct {
	host        *Host
	loaded      *loadedRule
	baseOutcome domain.RuleOutcome // what every outcome begins as
	policy      domain.FailurePolicy
	call        *call
	instance    *instance     // nil after a failure, until the next call
	shape       int           // of the view's frames
	time        time.Duration // that the present call has
	late        bool          // the last item took longer than is usual
	usage       *usageCounter
}

// leastServed is how many calls an instance should last. A version whose instances are full of memory before is as dear
// as one that fails: a start may take ten times the fuel of a call.
const leastServed = 10

// A versionRole is what distinguishes the contenders of one rule.
type versionRole struct {
	role    string
	version string // as the rule set calls it
	loaded  *loadedRule
}

// The roles in which a version judges; the version before has that of the active one, in whose place it stands.
const (
	roleActive = "active"
	roleCanary = "canary"
	roleShadow = "shadow"
)

// newRunner returns one that looks at the items of a view, nil for an empty seat. Whoever gets one closes it.
func (h *Host) newRunner(v *itemView, rule *domain.Rule, s versionRole, t *usageCounter) *versionRunner {
	if s.loaded == nil {
		return nil
	}
	c := &versionRunner{host: h, loaded: s.loaded, policy: rule.OnFailure, usage: t}
	c.baseOutcome = domain.RuleOutcome{
		Rule: rule.Name, Version: s.version, Digest: s.loaded.key.digest, Config: s.loaded.key.config,
		Canary: s.role == roleCanary, Meter: meter.Version, Limits: limitsOrNil(rule.Limits),
		Words: uint8(v.version),
	}
	c.call = newCall(h, rule.Name, s.version, s.loaded, h.Effective(*rule, s.loaded.version.manifest))
	v.extended = v.extended || s.loaded.version.fields&^abi.AllFields != 0
	c.call.scanner, c.call.firstSet = v.scannerFor(s.loaded)
	return c
}

func (c *versionRunner) closeInstance() {
	if c != nil && c.instance != nil {
		c.instance.close()
		c.instance = nil
	}
}

// startInstance starts an instance, unless there is one.
func (c *versionRunner) startInstance(v *itemView) (err error) {
	if c.instance != nil {
		return nil
	}
	if c.instance, err = c.loaded.newInstance(c.call); err == nil {
		c.fit(v)
	}
	return err
}

// fit notes which frames the instance gets.
func (c *versionRunner) fit(v *itemView) {
	c.shape = v.registerShape(frameShape{c.loaded.version.fields, c.loaded.version.can.Has(abi.CanTellTime), c.instance.bufferSize})
}

// run asks the version about the view's item, if the item wakes it. j is where the time comes from and where what was
// read goes. The outcome has the action of the failure policy if the version failed.
func (c *versionRunner) run(j *judge, state domain.RuleState, o *domain.RuleOutcome) (reads []byte) {
	awake, units := c.prefilter(&j.view)
	if !awake {
		c.rest(j, units, o)
		return nil
	}

	began := j.now
	*o = c.baseOutcome
	verdict, failure := c.ask(j, state, units)
	reads = c.call.copyReads()
	o.Fuel = min(c.call.fuelUsed(), c.call.limits.Fuel)
	if failure != "" {
		c.instance.logScriptStop(c.call, failure)
		c.closeInstance()
		o.Failure, o.Action = failure, c.policy.Action()
		c.host.opts.Log.Debug("rule failed", "rule", o.Rule, "version", o.Version, "item", j.view.item.ID, "failure", failure)
	} else {
		o.Abstain = verdict.Status == abi.StatusAbstain
		o.Action = verdict.Action
		o.Score = verdict.Score
		o.Severe = verdict.Severity
		o.Code = verdict.Code
		o.Labels = c.call.labels
		o.LabelScores = c.call.scores
		o.Detail = c.call.detail
		o.Review = c.call.review
		o.Matches = c.call.matches
		o.Exempts = c.call.exempts
		if in := c.instance; in.count(c.loaded) {
			c.closeInstance()
			if in.served < leastServed {
				c.usage.recordMemoryLeak(j.view.item.Author.ID)
			}
		}
	}

	j.now, j.searches = c.host.clock(), j.view.searches
	o.Micros, c.late = micros(j.now-began), j.now-began > int64(callTimeout(&c.call.limits))
	c.usage.recordCall(o, j.now-began, j.view.item.Author.ID)
	return reads
}

func micros(ns int64) uint32 { return uint32(min(max(ns+500, 0)/1_000, 1<<32-1)) }

// ask runs the rule on an item. failure says in a few words what went wrong. The time of a call is that of the clock,
// of which a busy machine may take most: a version that ends within its fuel on a second try, with as much time as any
// rule can be allowed, has not failed. After an item that took long the next has that time at once.
func (c *versionRunner) ask(j *judge, state domain.RuleState, prepaid int) (verdict abi.Verdict, failure string) {
	usual := callTimeout(&c.call.limits)
	most := callTimeout(&c.host.opts.Most)
	c.time = usual
	if c.late {
		c.time = max(usual, most)
	}
	verdict, failure = c.attempt(j, state, prepaid)
	if failure == failedDeadline && !c.late {
		c.closeInstance()
		c.time, j.now = max(usual, most), c.host.clock()
		verdict, failure = c.attempt(j, state, prepaid)
	}
	return verdict, failure
}

// attempt runs one call, with a fresh instance if the last one failed. What a failed call wrote is taken back.
func (c *versionRunner) attempt(j *judge, state domain.RuleState, prepaid int) (verdict abi.Verdict, failure string) {
	defer func() {
		if p := recover(); p != nil { // a fault of ours or of the state: the item is decided, the node lives
			c.host.opts.Log.Error("host panicked during a rule call", "rule", c.baseOutcome.Rule, "panic", p)
			verdict = abi.Verdict{}
			failure = failedHost
		}
	}()
	if c.instance == nil {
		if err := c.startInstance(&j.view); err != nil {
			c.host.opts.Log.Debug("rule failed to start", "rule", c.baseOutcome.Rule, "err", err)
			return verdict, failedStart
		}
		c.usage.recordStart(c.call.fuelUsed())
		j.restartFuel += c.call.fuelUsed()
		j.now = c.host.clock()
	}

	c.call.begin(&j.view, state)
	c.call.prepay(prepaid)
	if verdict, failure = c.eval(j); failure != "" {
		c.call.undo()
	}
	c.call.flushLine()
	return verdict, failure
}

// eval calls tk_eval.
func (c *versionRunner) eval(j *judge) (abi.Verdict, string) {
	in, frame := c.instance, j.view.encodeFrame(c.shape)
	if !in.memory.Write(in.buffer, frame) {
		return abi.Verdict{}, "bad pointer"
	}

	c.call.budget.reset(c.call.limits.Fuel, c.call.prepaid, j.now, c.time)
	in.stack[0], in.stack[1] = uint64(in.buffer), uint64(len(frame))
	if err := in.eval.CallWithStack(in.ctx, in.stack[:]); err != nil {
		return abi.Verdict{}, c.call.classifyFailure(err, in.memoryNearlyFull(c.loaded))
	}
	if c.call.outOfFuel() {
		return abi.Verdict{}, failedFuel
	}

	verdict, err := abi.UnpackVerdict(in.stack[0])
	switch {
	case err != nil:
		return abi.Verdict{}, "bad output: " + err.Error()
	case verdict.Status == abi.StatusError:
		return abi.Verdict{}, "guest error " + strconv.FormatUint(uint64(verdict.Code), 10)
	}
	return verdict, ""
}
