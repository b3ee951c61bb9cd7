package rulesync

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"net/http"
	"path/filepath"
	"slices"
	"strings"

	"ticketing/domain"
)

// A Plan is what it takes to bring a directory's changes to the server.
type Plan struct {
	Changes Changes

	*merge
	agreed         objects // equal on both sides, but not recorded as such
	order          *ordering
	steps          []step
	dryRun         domain.DryRun
	conditionFiles []file // one for each condition of dryRun
	why            string
}

// errJustChanged reports a change on the server since the plan was made.
var errJustChanged = errors.New("someone has just changed it on the server")

// A phase orders the steps of a plan, so that nothing is used before it exists, and new rules run before old ones stop.
type phase int

const (
	uploadPhase phase = iota
	preparePhase
	listPhase
	policyPhase
	rulePhase
	retirePhase
	cleanupPhase
)

// A step is one write.
type step struct {
	phase phase
	what  string  // such as "saving list casinos"
	sets  objects // the objects after the write; nil for a deleted one
	run   func(context.Context) error
}

// addStep adds the step that carries out one change.
func (p *Plan) addStep(at phase, c *Change, run func(context.Context) error) {
	what := "saving "
	if c.Action == Delete {
		what = "removing "
	}
	p.steps = append(p.steps, step{at, what + c.String(), objects{c.Key: c.to}, run})
}

// NewPlan compares a directory with the server. A plan that has a Conflict cannot be checked or applied.
func NewPlan(ctx context.Context, o *Options) (*Plan, error) {
	if !exists(filepath.Join(o.Dir, lockFile)) {
		return nil, fmt.Errorf("%s has no %s; run ticketing rules pull %[1]s first, which keeps your files", o.Dir, lockFile)
	}
	m, err := openMerge(ctx, o)
	if err != nil {
		return nil, err
	}

	p := &Plan{merge: m, Changes: Changes{}, agreed: objects{}}
	all := m.compare(ctx)
	for _, c := range all {
		if err := p.classify(ctx, &c); err != nil {
			return nil, err
		}
	}
	p.order = m.compareOrder(ctx, all)
	p.planOrder()
	if p.Changes.Count(Conflict) > 0 {
		return p, nil
	}

	p.planInherited()
	err = errors.Join(p.planRules(), p.planConditions(), p.planLists(), p.planPolicies())
	slices.SortStableFunc(p.steps, func(a, b step) int { return cmp.Compare(a.phase, b.phase) })
	return p, err
}

// classify decides what happens to one object.
func (p *Plan) classify(ctx context.Context, c *comparison) error {
	if c.file == c.server {
		if c.base != c.file || !c.recorded {
			p.agreed[c.Key] = p.dir.objects[c.Key]
		}
		return nil
	}

	_, hasFile := p.dir.files[c.Key]
	removed := c.file == "" && !hasFile
	if removed && c.permanent() {
		return nil
	}

	untouched := c.server == c.base
	if !untouched && c.server != "" && c.file != c.base {
		earlier, err := p.server.beforeAutomaticChange(ctx, c.Key)
		if err != nil {
			return err
		}
		untouched = earlier == c.base
	}

	change := newChange(c.Key, p.server.objects[c.Key], p.dir.objects[c.Key])
	switch {
	case removed && c.base == "": // the directory never had it, so not even Force deletes it
		change.skip(Keep, c.serverChange())
	case removed && !p.Prune:
		change.skip(Keep, "its file is gone; pass --prune to remove it from the server")
	default:
		p.resolve(change, c, untouched)
	}
	p.Changes = append(p.Changes, change)
	return nil
}

// resolve skips a change that would overwrite one on the server.
func (p *Plan) resolve(change *Change, c *comparison, untouched bool) {
	switch {
	case untouched || p.Force:
	case c.file == c.base:
		change.skip(Keep, c.serverChange())
	default:
		change.skip(Conflict, c.serverChange())
	}
}

// Backtest selects the content on which [Plan.Check] tries the changes. The zero value selects none.
type Backtest struct {
	Items    int
	Excerpts bool
}

// Check has the server validate all changes together, without storing anything, and warns of rules that fail on long
// content. The impact is nil if no backtest was requested, or if the changes cannot affect a decision.
func (p *Plan) Check(ctx context.Context, b Backtest) (*domain.Impact, error) {
	if len(p.dryRun.Rules)+len(p.dryRun.Lists) == 0 && p.dryRun.Without == nil {
		return nil, nil
	}
	p.dryRun.Items = b.Items
	p.dryRun.Excerpts = b.Excerpts
	if b.Items > 0 {
		p.Notify("checking and backtesting the changes on the server, for up to a minute")
	} else {
		p.Notify("checking the changes on the server")
	}

	result, err := p.Client.DryRun(ctx, &p.dryRun)
	if hasStatus(err, http.StatusRequestEntityTooLarge) {
		return nil, fmt.Errorf("the changes are too large to check together; apply fewer plugins and lists at once: %w", err)
	}
	for _, problem := range result.Problems {
		switch {
		case problem.Field == "without" && problem.Rule == "":
			err = errors.Join(err, p.dir.source(inheritedKey()).errorAt(nil, problem.Message))
		case problem.List != "":
			err = errors.Join(err, p.dir.source(Key{List, problem.List}).errorAt(nil, problem.Message))
		case problem.Rule == domain.ConditionsRule:
			if strings.HasPrefix(problem.Field, "rules[") {
				problem.Message = problem.Field + ": " + problem.Message
			}
			err = errors.Join(err, locateCondition(problem.Message, p.conditionFiles, p.dir.source(conditionsKey())))
		default:
			err = errors.Join(err, p.locateRule(problem))
		}
	}
	if result.Warning != "" {
		p.Notify("warning: " + result.Warning)
	}
	if err == nil {
		p.warnOfLongContent(ctx)
	}
	return result.Impact, err
}

// Apply carries out a plan that has passed Check. why is the reason in the history of rules, and defaults to the Git
// commit. If ctx ends, Apply finishes its current write first. After an error, a new plan continues with the rest.
func (p *Plan) Apply(ctx context.Context, why string) error {
	p.why = cmp.Or(why, p.checkout.reason(ctx))
	if err := p.record(ctx, p.agreed); err != nil {
		return err
	}

	uninterrupted := context.WithoutCancel(ctx)
	for _, s := range p.steps {
		if err := ctx.Err(); err != nil {
			return err
		}
		p.Notify(s.what)
		if err := s.run(uninterrupted); err != nil {
			return fmt.Errorf("%s: %w", s.what, err)
		}
		if err := p.record(uninterrupted, s.sets); err != nil {
			return err
		}
	}
	return nil
}

// record makes the given values the base of the next merge.
func (p *Plan) record(ctx context.Context, values objects) error {
	if len(values) == 0 {
		return nil
	}

	var applied []domain.AppliedObject
	for key, value := range values {
		applied = append(applied, domain.AppliedObject{
			Directory:   p.lock.Directory,
			Object:      key.String(),
			Fingerprint: fingerprint(value),
			Checkout:    p.checkout.id,
			CommitTime:  p.checkout.headTime,
			Commit:      p.checkout.commitOf(ctx, p.dir.pathsOf(key)...),
		})
	}
	return p.Client.RecordApplied(ctx, applied)
}
