package host

import (
	"context"
	"iter"
	"slices"

	"ticketing/domain"
	"ticketing/internal/text/words"
)

// judgeOptions says how a judge is opened.
type judgeOptions struct {
	words       words.Version
	predecessor *judge // the judge that it replaces, and whose matching instances it takes over; may be nil
	// single is for replays and the console. The judge starts fresh instances, except for scripts, whose pooled
	// ones are as good. Its caller gets failures with the outcome and not in the log.
	single bool
}

// newJudge returns a judge whose rules have accepted their configurations. On success, the judge owns the references in
// versions.
func newJudge(h *Host, set domain.RuleSet, versions []ruleVersions, opts judgeOptions) (*judge, error) {
	j := &judge{evaluation: evaluation{host: h}, versions: versions, single: opts.single}
	j.view.setVersion(opts.words)
	j.view.matcher = h.matcherFor(versions)

	for i := range set.Rules {
		if set.Rules[i].Idle() || canOmit(versions, i) {
			continue
		}
		if err := j.addRule(&set, i, opts.predecessor); err != nil {
			j.closeRunners()
			return nil, ruleError(&set.Rules[i], err)
		}
	}

	j.runReadersLast()
	return j, nil
}

// addRule appends the set's i-th rule, with a runner for each of its loaded versions. Each runner but the fallback
// reuses an instance if it can, and otherwise starts one. After an error, the caller must call closeRunners.
func (j *judge) addRule(set *domain.RuleSet, i int, predecessor *judge) error {
	j.rules = append(j.rules, judgeRule{rule: set.Rules[i], position: i})
	r := &j.rules[len(j.rules)-1]
	for kind := range numKinds {
		r.appliesTo[kind] = r.rule.Applies(kind)
	}

	loaded := &j.versions[i]
	slots := []struct {
		runner **versionRunner
		versionRole
	}{
		{&r.active, versionRole{roleActive, r.rule.Version, loaded.active}},
		{&r.fallback, versionRole{roleActive, r.rule.PrevVersion, loaded.fallback}},
		{&r.canary, versionRole{roleCanary, candidateVersion(r.rule.Canary), loaded.canary}},
		{&r.shadow, versionRole{roleShadow, candidateVersion(r.rule.Shadow), loaded.shadow}},
	}
	for _, slot := range slots {
		if slot.loaded == nil {
			continue
		}

		usage := j.host.usage.openCounter(&r.rule, slot.versionRole, set.Generation, &j.usage)
		runner := j.host.newRunner(&j.view, &r.rule, slot.versionRole, usage)
		*slot.runner = runner
		if isPooled(r.rule.Name, slot.loaded, j.single) {
			runner.pooled = j.host.pool.retain(runner.instanceKey())
		}
		if runner == r.fallback {
			continue // rarely needed, so it starts on first use
		}
		if err := j.startRunner(runner, predecessor, set.Generation); err != nil {
			return err
		}
	}
	return nil
}

// startRunner gives a runner an instance of its own, or checks that its pooled instances can start.
func (j *judge) startRunner(r *versionRunner, predecessor *judge, generation uint64) error {
	if r.pooled == nil {
		j.instanceKeys = append(j.instanceKeys, r.instanceKey())
		r.reuseInstance(&j.view, predecessor, generation)
	} else if j.host.pool.hasStarted(r.pooled) {
		return nil
	}

	defer r.returnInstance()
	return r.call.explainStart(r.startInstance(&j.view))
}

// retainPooled returns new references to the judge's entries in the pool.
func (j *judge) retainPooled() (entries []*poolEntry) {
	for r := range j.runners() {
		if r.pooled != nil {
			entries = append(entries, j.host.pool.retain(r.pooled.key))
		}
	}
	return entries
}

// canOmit reports whether the i-th rule needs no outcome: its active version has no conditions that could match, it has
// no shadow or canary, and another rule, of any scope, has a loaded active version that could match.
func canOmit(versions []ruleVersions, i int) bool {
	v := &versions[i]
	empty := v.active != nil && v.active.config.idle
	if !empty || v.shadow != nil || v.canary != nil {
		return false
	}
	return slices.ContainsFunc(versions, func(other ruleVersions) bool {
		return other.active != nil && !other.active.config.idle
	})
}

// candidateVersion returns the version name of a canary or shadow, or "" if c is nil.
func candidateVersion(c *domain.Candidate) string {
	if c == nil {
		return ""
	}
	return c.Version
}

// Next implements domain.Judge. The new judge takes over j's instances of unchanged rules. The caller still closes j.
func (j *judge) Next(ctx context.Context, set domain.RuleSet) (domain.Judge, error) {
	next, err := j.host.open(ctx, set, judgeOptions{words: words.Newest, predecessor: j})
	if err != nil {
		return nil, domain.Wrap("host.Next", err)
	}
	return next, nil
}

// Close implements domain.Judge.
func (j *judge) Close() {
	j.host.replaceCurrentJudge(j, nil)
	j.closeRunners()
	j.host.release(j.versions)
	j.versions = nil
	j.rules = nil
}

// closeRunners closes every runner's instance and usage counter, and releases its entry in the pool. It does not
// release the loaded versions.
func (j *judge) closeRunners() {
	for r := range j.runners() {
		r.closeInstance()
		if r.pooled != nil {
			j.host.pool.release(r.pooled)
			r.pooled = nil
		}
		j.host.usage.closeCounter(r.usage)
	}
}

// runners iterates over the runners of all rules.
func (j *judge) runners() iter.Seq[*versionRunner] {
	return func(yield func(*versionRunner) bool) {
		for i := range j.rules {
			r := &j.rules[i]
			for _, runner := range [...]*versionRunner{r.active, r.canary, r.fallback, r.shadow} {
				if runner != nil && !yield(runner) {
					return
				}
			}
		}
	}
}
