package host

import (
	"math"
	"strconv"
	"time"

	"ticketing/domain"
	"ticketing/plugins/abi"
)

// run evaluates the current item with the runner's version. It overwrites *o, and returns the reads that a replay
// needs. Every evaluation goes through run: those of active, canary, fallback and shadow versions, of replays, and of
// tests.
//
// These are the stages of a call, each with the reason for its position:
//
//  1. prefilter skips the guest if it cannot match. It comes first, so that a skipped item needs no instance.
//  2. ensureInstance borrows, restores or starts an instance if there is none. It precedes beginCall, so that this uses
//     none of the call's fuel or time, and a replay on a fresh instance reports the same fuel.
//  3. beginCall clears the previous output, and marks the rule state before the guest can write to it.
//  4. invokeGuest calls tk_eval under the fuel limit and the deadline, and validates the verdict.
//  5. endCall rolls back the writes of a failed call, before a fallback can read them.
//  6. recordOutcome copies out the verdict or failure, while the instance still holds the fuel balance.
//  7. retireIfUnusable closes an instance that failed or is leaking memory, so that it cannot affect the next item.
//  8. returnInstance puts a borrowed instance back into the pool, now that it is known to be usable.
//  9. recordUsage updates the statistics and the circuit breaker. It comes last, so that the time covers all stages.
//
// A call that needs much memory waits for a turn in stage 4, and keeps it until the end: see beforeGrowth. If the
// disk fails to return a script's memory, stages 2 to 5 are repeated once, from a new start.
func (r *versionRunner) run(ev *evaluation, state domain.RuleState, o *domain.RuleOutcome) (reads []byte) {
	if ev.view.item.Draft {
		defer r.leaveNoTrace()()
	}

	mayMatch, searchFuel := r.prefilter(&ev.view)
	if !mayMatch {
		r.recordSkipped(ev, searchFuel, o)
		return nil
	}

	defer r.endGrowth()
	began := ev.now
	verdict, failure := r.attempt(ev, state, searchFuel)
	if failure == failedHost && r.instance.isDamaged() {
		r.discardDamaged()
		r.endGrowth()
		verdict, failure = r.attempt(ev, state, searchFuel)
	}

	reads = r.recordOutcome(ev, verdict, failure, o)
	r.retireIfUnusable(ev, failure)
	r.returnInstance()
	r.recordUsage(ev, began, o)
	return reads
}

// attempt runs stages 2 to 5, and returns the guest's verdict or a non-empty failure.
//
// A panic in the host or in the rule state becomes the failure failedHost, so that the item still gets a decision and
// the node keeps running. A panic while the guest runs reaches invokeGuest as an error, and is rolled back by endCall.
// Only a panic outside the guest is recovered here, without a rollback.
func (r *versionRunner) attempt(ev *evaluation, state domain.RuleState,
	searchFuel int) (verdict abi.Verdict, failure string) {
	defer func() {
		if p := recover(); p != nil {
			r.host.opts.Log.Error("host panicked during a rule call", "rule", r.baseOutcome.Rule, "panic", p)
			verdict = abi.Verdict{}
			failure = failedHost
		}
	}()

	if err := r.ensureInstance(ev); err != nil {
		r.host.opts.Log.Debug("rule failed to start", "rule", r.baseOutcome.Rule, "err", err)
		return abi.Verdict{}, failedStart
	}

	r.beginCall(ev, state, searchFuel)
	timeout, extension := r.timeLimits()
	verdict, failure = r.invokeGuest(ev, searchFuel, timeout, extension)
	if r.instance.isDamaged() {
		verdict, failure = abi.Verdict{}, failedHost
	}
	r.endCall(failure)
	return verdict, failure
}

// timeLimits returns the timeout of the next call, and the time that it gets in addition if it misses that deadline.
//
// Deadlines use wall-clock time, so a busy machine can make a correct rule miss one. Such a call continues with the
// longest timeout that the server allows. After a slow item, the next one gets that timeout at once, and no extension.
func (r *versionRunner) timeLimits() (timeout, extension time.Duration) {
	timeout = callTimeout(&r.call.limits)
	longest := max(timeout, callTimeout(&r.host.opts.Most))
	if r.lastWasSlow {
		return longest, 0
	}
	return timeout, longest
}

// ensureInstance gives the runner an instance if it has none. It charges for a new one, even if its start fails, unless
// the pool lacks an instance through no fault of the rule. Other spaces could otherwise use up the quota of its space.
func (r *versionRunner) ensureInstance(ev *evaluation) error {
	if r.instance != nil {
		return nil
	}

	var offered loan
	if r.pooled != nil {
		offered = r.host.pool.borrow(r.pooled)
	}
	if in := offered.instance; in != nil && r.host.canGetImage(in.snapshot) { // the disk has room again
		offered = loan{snapshot: in.snapshot, free: true}
		in.close()
	}
	if offered.instance != nil {
		r.setInstance(&ev.view, offered.instance)
		return nil
	}

	defer offered.snapshot.release()
	fuel, err := r.replaceInstance(&ev.view, offered.snapshot)
	if err != nil || !offered.free {
		r.chargeRestart(ev, fuel)
	}
	ev.readClock() // the call's timeout starts now
	return err
}

// replaceInstance restores an instance from s, or starts one if that is not possible. It returns the fuel for that.
func (r *versionRunner) replaceInstance(view *itemView, s *snapshot) (fuel uint64, err error) {
	if s != nil && r.restoreInstance(view, s) == nil {
		return s.fuel(), nil
	}

	err = r.startInstance(view)
	fuel = r.call.fuelUsed()
	if err != nil {
		fuel -= min(fuel, r.call.limits.Fuel) // the failed outcome reports this part
	}
	return fuel, err
}

// chargeRestart counts the fuel for replacing an instance toward the version's usage and the item's RestartFuel.
func (r *versionRunner) chargeRestart(ev *evaluation, fuel uint64) {
	r.usage.recordStart(fuel)
	ev.restartFuel += fuel
}

// beginCall prepares the call for the current item. If the prefilter has charged searchFuel, the guest may search the
// same fields again without paying twice.
func (r *versionRunner) beginCall(ev *evaluation, state domain.RuleState, searchFuel int) {
	r.call.begin(ev.view.forRule(r.loaded.config), state)
	if searchFuel == 0 {
		return
	}

	for i, id := range wordFields {
		r.call.scanPaid[i] = r.loaded.version.matchIn.Has(id)
	}
}

// invokeGuest copies the item into the guest's input buffer, and calls tk_eval with the rule's fuel limit minus
// searchFuel. It returns a valid verdict, or a non-empty failure. After a verdict, it restores a script's heap.
func (r *versionRunner) invokeGuest(ev *evaluation, searchFuel int,
	timeout, extension time.Duration) (verdict abi.Verdict, failure string) {
	in := r.instance
	frame := r.call.view.encodeFrame(r.frameIndex)
	if !in.memory.Write(in.buffer, frame) {
		return abi.Verdict{}, "bad pointer"
	}

	r.call.budget.reset(r.call.limits.Fuel, searchFuel, ev.now, timeout)
	r.call.extension = extension
	in.stack[0] = uint64(in.buffer)
	in.stack[1] = uint64(len(frame))
	r.growth.from = len(in.backing.b)
	in.backing.runner = r
	err := in.eval.CallWithStack(r.call.ctx, in.stack[:])
	in.backing.runner = nil
	if err != nil {
		return abi.Verdict{}, r.call.classifyFailure(err, in.memoryNearlyFull(r.loaded))
	}

	// Metered code does not check its fuel after every charge, so a guest can return with an overdraft.
	if r.call.outOfFuel() {
		return abi.Verdict{}, failedFuel
	}

	verdict, err = abi.UnpackVerdict(in.stack[0])
	switch {
	case err != nil:
		return abi.Verdict{}, "bad output: " + err.Error()
	case verdict.Status == abi.StatusError:
		return abi.Verdict{}, "guest error " + strconv.FormatUint(uint64(verdict.Code), 10)
	case in.snapshot != nil && !in.restoreHeap():
		return abi.Verdict{}, "bad pointer"
	}
	return verdict, ""
}

// endCall rolls back the call's writes to the rule state if it failed, and logs any unfinished line of output.
func (r *versionRunner) endCall(failure string) {
	c := r.call
	if failure != "" && c.state != nil {
		c.state.Rewind(c.stateMark)
	}
	c.flushLine()
}

// recordOutcome overwrites *o with the result of the call, and returns a copy of its reads. A failure is
// logged, and gets the action of the rule's failure policy in place of the guest's output. The fuel is capped at the
// rule's limit.
func (r *versionRunner) recordOutcome(ev *evaluation, verdict abi.Verdict, failure string,
	o *domain.RuleOutcome) (reads []byte) {
	c := r.call
	reads = c.copyReads()
	*o = r.baseOutcome
	o.Fuel = min(c.fuelUsed(), c.limits.Fuel)

	if failure != "" {
		o.Failure = failure
		o.Action = r.onFailure.Action()
		if item := ev.view.item; !item.Draft {
			r.host.opts.Log.Debug("rule failed", "rule", o.Rule, "version", o.Version, "item", item.ID, "failure", failure)
		}
		return reads
	}

	o.Abstain = verdict.Status == abi.StatusAbstain
	o.Action = verdict.Action
	o.Score = verdict.Score
	o.Severe = verdict.Severity
	o.Code = verdict.Code
	o.Labels = c.labels
	o.LabelScores = c.scores
	o.Detail = c.view.restoreQuotes(c.detail)
	o.Review = c.review
	o.Matches = c.matches
	o.Exempts = c.exempts
	c.addEffects(o)
	return reads
}

// minCallsPerInstance is the number of calls that an instance should last. A version that fills its memory sooner is as
// expensive as one that fails, because a start may use ten times the fuel of a call.
const minCallsPerInstance = 10

// retireIfUnusable closes the instance after a failure, which may have left its memory inconsistent, or if its memory
// has grown close to the limit or has a buffer of that size. Filling the memory in fewer than minCallsPerInstance calls
// counts as a failure for the circuit breaker, but the verdict stands.
func (r *versionRunner) retireIfUnusable(ev *evaluation, failure string) {
	if failure != "" {
		r.retireInstance(ev, failure)
		return
	}

	in := r.instance
	r.served++
	leaking := in.memoryNearlyFull(r.loaded) && in.memory.Size() > in.initialMemory
	if leaking && r.served < minCallsPerInstance {
		r.usage.recordMemoryLeak(ev.view.item.Author.ID)
	}
	if leaking || r.hasOversizedBuffer() {
		r.retireInstance(ev, "")
	}
}

// retireInstance closes the runner's instance, if it has one, and logs where a failure stopped a script. A script gets
// a restored instance at once. For other modules, the next call starts one.
func (r *versionRunner) retireInstance(ev *evaluation, failure string) {
	if r.instance == nil {
		return
	}

	if r.hasOversizedBuffer() {
		defer r.instance.backing.recycle() // last, or the restored instance would discard it as too large
	}

	s := r.instance.snapshot
	s.retain()
	defer s.release()
	r.instance.logScriptStop(r.call, failure)
	r.closeInstance()
	r.served = 0

	if s != nil && r.restoreInstance(&ev.view, s) == nil {
		r.chargeRestart(ev, s.fuel())
	} else if r.pooled != nil {
		r.host.pool.noteRetired(r.pooled)
	}
}

// recordUsage sets o.Micros to the time since began, notes whether that exceeded the rule's timeout, and counts the
// call. A failure may trip the version's circuit breaker.
func (r *versionRunner) recordUsage(ev *evaluation, began int64, o *domain.RuleOutcome) {
	ev.readClock()
	ev.timedSearches = ev.view.searches

	elapsed := ev.now - began
	o.Micros = roundToMicros(elapsed)
	r.lastWasSlow = elapsed > int64(callTimeout(&r.call.limits))
	r.usage.recordCall(o, elapsed, ev.view.item.Author.ID)
}

// recordSkipped replaces stages 2 to 9 when the prefilter skips the guest. It overwrites *o with an outcome that has no
// action and costs searchFuel. To save a clock reading, the time is 0 if the search results were already cached.
func (r *versionRunner) recordSkipped(ev *evaluation, searchFuel int, o *domain.RuleOutcome) {
	*o = r.baseOutcome
	o.Fuel = min(uint64(searchFuel), r.call.limits.Fuel)

	began := ev.now
	if ev.timedSearches != ev.view.searches {
		ev.readClock()
		ev.timedSearches = ev.view.searches
		o.Micros = roundToMicros(ev.now - began)
	}
	r.usage.recordCall(o, ev.now-began, ev.view.item.Author.ID)
}

// roundToMicros converts nanoseconds to the nearest number of microseconds that a uint32 can hold.
func roundToMicros(ns int64) uint32 { return uint32(min(max(ns+500, 0)/1_000, math.MaxUint32)) }
