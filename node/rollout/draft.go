package rollout

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"slices"

	"ticketing/actors/control"
	"ticketing/domain"
	"ticketing/internal/rules/ruleconfig"
	"ticketing/plugins/host"
)

// A draft validates the changes of a dry run with the code that validates real changes. Its controller has a sandbox
// and a draftRegistry instead of the node's host and registry, and never commits.
type draft struct {
	rules    *Controller
	spaces   Spaces
	sandbox  *host.Host
	registry *draftRegistry
	by       domain.Principal
	space    string

	before, after domain.RuleSet // of the space
	without       []string       // see [domain.DryRun.Without]
	problems      []domain.DraftProblem
}

func newDraft(s Spaces, h *host.Host, by domain.Principal, space string) *draft {
	m := s.rules
	registry := &draftRegistry{registry: m.registry, blobs: map[domain.Digest][]byte{}}
	sandbox := h.SandboxFor(registry)
	rules := &Controller{
		control:    m.control,
		registry:   registry,
		moderation: m.moderation,
		engine:     sandbox,
		console:    sandbox,
		policy:     m.policy,
		moduleSize: m.moduleSize,
		listMemory: m.listMemory,
		now:        m.now,
		accounts:   m.accounts,
		isPage:     m.isPage,
	}
	return &draft{
		rules:    rules,
		spaces:   Spaces{s.Directory, rules},
		sandbox:  sandbox,
		registry: registry,
		by:       by,
		space:    space,
	}
}

func (d *draft) ruleSet(ctx context.Context, space string) (domain.RuleSet, error) {
	return NewEditor(d.spaces).scope(space).RuleSet(ctx)
}

// check computes d.after, and collects the problems of the changes. An error means that the check itself failed.
func (d *draft) check(ctx context.Context, r *domain.DryRun) (err error) {
	if d.before, err = d.ruleSet(ctx, d.space); err != nil {
		return err
	}
	d.after = d.before
	d.without = r.Without
	if err := d.checkWithout(ctx); err != nil {
		return err
	}

	for _, l := range r.Lists {
		if err := d.report(domain.DraftProblem{List: l.Name}, d.changeList(ctx, &l)); err != nil {
			return err
		}
	}
	for _, rule := range r.Rules {
		if err := d.report(domain.DraftProblem{Rule: rule.Name}, d.changeRule(ctx, &rule)); err != nil {
			return err
		}
	}
	if len(d.problems) == 0 && d.space == domain.FirstSpace { // load checks the lists of a space
		if err := d.checkListMemory(ctx); err != nil {
			return err
		}
	}
	if len(d.problems) > 0 {
		return nil
	}

	for _, rule := range d.after.Rules {
		if err := d.report(domain.DraftProblem{Rule: rule.Name}, d.load(ctx, rule)); err != nil {
			return err
		}
	}
	return nil
}

// checkWithout reports the server-wide rules that the draft turns off in its space, and that do not exist.
func (d *draft) checkWithout(ctx context.Context) error {
	if len(d.without) == 0 {
		return nil
	}
	server, err := d.ruleSet(ctx, domain.FirstSpace)
	if err != nil {
		return err
	}

	for _, name := range d.without {
		if !slices.ContainsFunc(server.Rules, func(r domain.Rule) bool { return r.Name == name }) {
			message := fmt.Sprintf("Server-wide rule %.64q not found.", name)
			d.problems = append(d.problems, domain.DraftProblem{Field: "without", Message: message})
		}
	}
	return nil
}

// proposed returns a space with the server-wide rules that the draft turns off in it.
func (d *draft) proposed(space *domain.Space) *domain.Space {
	changed := *space
	if d.without != nil {
		changed.Without = d.without
	}
	return &changed
}

// spaceOf returns a space, or nil if it was deleted but is not erased yet.
func (d *draft) spaceOf(ctx context.Context, slug string) (*domain.Space, error) {
	if slug == domain.FirstSpace {
		return &domain.Space{}, nil
	}
	space, err := d.spaces.Space(ctx, slug)
	if domain.KindOf(err) == domain.NotFound {
		return nil, nil
	}
	return &space, err
}

// checkListMemory reports a problem with the first changed rule whose lists do not fit beside those before it.
func (d *draft) checkListMemory(ctx context.Context) error {
	unchanged := func(r domain.Rule) bool { return r.Changed <= d.before.Generation }
	fitting := slices.DeleteFunc(slices.Clone(d.after.Rules), func(r domain.Rule) bool { return !unchanged(r) })
	for _, r := range slices.DeleteFunc(slices.Clone(d.after.Rules), unchanged) {
		fitting = append(fitting, r)
		if err := d.rules.checkListMemory(ctx, d.space, d.before.Rules, fitting); err != nil {
			return d.report(domain.DraftProblem{Rule: r.Name}, err)
		}
	}
	return nil
}

// report records a refusal as a problem, and returns any other error.
func (d *draft) report(p domain.DraftProblem, err error) error {
	switch domain.KindOf(err) {
	case domain.Invalid, domain.Conflict, domain.NotFound, domain.Forbidden, domain.TooLarge:
		p.Message = because(err)
		if e, ok := errors.AsType[*domain.Error](err); ok && len(e.Fields) > 0 && p.Field == "" {
			p.Field = e.Fields[0].Field
		}
		d.problems = append(d.problems, p)
		return nil
	}
	return err
}

func (d *draft) changeList(ctx context.Context, l *domain.DraftList) error {
	stored, err := d.rules.control.NamedList(ctx, d.space, l.Name)
	if err != nil && (l.Delete || domain.KindOf(err) != domain.NotFound) {
		return err
	}
	found := err == nil
	if found && stored.Space != d.space {
		return domain.Errorf(domain.Invalid, "A server-wide list has this name, and cannot be changed from a space.")
	}
	if l.Delete {
		return d.deleteList(&stored)
	}
	if found && stored.Kind != l.Kind {
		return domain.Errorf(domain.Invalid, "The kind of a list cannot be changed. Give the new list another name.")
	}

	c := domain.SaveNamedList{
		By:          d.by,
		Space:       d.space,
		Name:        l.Name,
		Kind:        l.Kind,
		Description: l.Description,
		Text:        []byte(l.Text),
	}
	if err := c.Validate(); err != nil {
		return err
	}
	if err := d.rules.checkListEntries(ctx, &c); err != nil {
		return err
	}

	version := domain.ListVersion{Digest: d.registry.add(c.Text), Count: len(domain.ListEntries(c.Text))}
	d.registry.lists = append(d.registry.lists,
		domain.NamedList{Name: l.Name, Space: d.space, Kind: l.Kind, ListVersion: version})
	d.after = control.WithListVersion(d.after, l.Name, version.Digest, d.rules.now())
	if d.space != domain.FirstSpace {
		return nil
	}
	if err := d.rules.checkListMemory(ctx, d.space, d.before.Rules, d.after.Rules); err != nil {
		return err
	}
	return NewEditor(d.spaces).trySpaces(ctx, &c, version.Digest)
}

// deleteList refuses a list that other spaces use. load finds the uses that remain in the draft's own rules.
func (d *draft) deleteList(l *domain.NamedList) error {
	for _, use := range l.UsedBy {
		if use.Space != d.space {
			return domain.Errorf(domain.Conflict, "The rule “%s” still uses this list.",
				domain.SpaceRuleName(use.Space, use.Rule))
		}
	}
	d.registry.lists = append(d.registry.lists, domain.NamedList{Name: l.Name, Space: d.space})
	return nil
}

func (d *draft) changeRule(ctx context.Context, r *domain.DraftRule) (err error) {
	if len(r.Module) > 0 {
		if err := d.upload(ctx, r); err != nil {
			return d.report(domain.DraftProblem{Rule: r.Name, Field: "module"}, err)
		}
	}

	c := domain.SetRule{
		By:        d.by,
		Name:      r.Name,
		Active:    r.Active,
		OnFailure: r.OnFailure,
		Scope:     r.Scope,
		Limits:    r.Limits,
		Signed:    r.Signed,
		IfMatch:   domain.AnyMatch,
		Older:     true,

		BeforeSending: r.BeforeSending,
	}
	if !r.Active.IsZero() {
		c.Shadow = ruleOf(&d.after, r.Name).Shadow
	}
	c.Config, err = ruleconfig.StoreLongLists(r.Config, func(text []byte) (domain.Digest, error) {
		return d.registry.add(text), nil
	})
	if err != nil {
		return err
	}

	if d.space == domain.FirstSpace {
		presetLimits(&d.after, &c)
	}
	if err := d.rules.pinChange(ctx, d.space, &c); err != nil {
		return err
	}
	if err := d.rules.checkLimits(&d.after, &c); err != nil {
		return err
	}
	d.after, err = d.rules.changed(ctx, d.after, &c)
	return err
}

// upload takes a module through the steps of an upload, without storing it.
func (d *draft) upload(ctx context.Context, r *domain.DraftRule) error {
	switch {
	case !d.by.Operates(domain.FirstSpace):
		return domain.Errorf(domain.Forbidden, "This version is new, and only an operator of the server can upload it.")
	case d.rules.policy.Signed || r.Signed:
		return domain.Errorf(domain.Forbidden, "Only signed versions may run. Upload this one with ticketing plugin "+
			"push, and sign it with ticketing plugin sign.")
	}
	if err := d.rules.checkSize(r.Module); err != nil {
		return err
	}

	step := control.Step{Name: r.Name, Digest: d.registry.add(r.Module)}
	for _, do := range []func(context.Context, *control.Step) error{d.rules.admit, d.rules.compile, d.rules.probe} {
		if err := do(ctx, &step); err != nil {
			return err
		}
	}
	d.registry.versions = append(d.registry.versions,
		domain.PluginVersion{Name: r.Name, Digest: step.Digest, Manifest: step.Manifest, State: step.To})
	return nil
}

// load checks that one of the proposed rules has its lists and, if it has changed, that it starts and passes its tests.
func (d *draft) load(ctx context.Context, r domain.Rule) error {
	for _, l := range d.registry.lists {
		if l.Digest.IsZero() && control.UsesList(&r, l.Name) {
			return listInUse(&r, l.Name)
		}
	}
	if r.Active.IsZero() || r.Changed <= d.before.Generation {
		return nil
	}

	// As on the server, a new version of a list does not make the rule's own flaws new.
	was := ruleOf(&d.before, r.Name)
	if !bytes.Equal(ruleconfig.WithPins(was.Config, nil), ruleconfig.WithPins(r.Config, nil)) {
		err := d.rules.checkConditions(ctx, d.space, &was, domain.Candidate{Digest: r.Active, Config: r.Config})
		if err != nil {
			return err
		}
	}
	if d.space != domain.FirstSpace {
		return spaceRules{d.rules, d.spaces, d.space}.starts(ctx, &d.before, &d.after, r.Name)
	}

	judge, err := d.sandbox.Consult(ctx, r)
	if err != nil {
		return err
	}
	judge.Close()
	return nil
}

// listInUse returns the error for the deletion of a list, with the place where a rule refers to it.
func listInUse(r *domain.Rule, list string) error {
	for _, ref := range slices.Concat(ruleconfig.ListRefs(r.Config), ruleconfig.SetRefs(r.Config)) {
		if ref.List == list {
			return domain.InvalidField(ref.Path, "The list %s cannot be deleted, because this rule uses it.", list)
		}
	}
	return domain.Errorf(domain.Conflict, "The list %s cannot be deleted, because a shadow or a canary uses it.", list)
}

// ruleSets returns the current and the proposed rules of the server or of any space. A server-wide list also changes
// the rules of the spaces that use it.
func (d *draft) ruleSets(ctx context.Context, owner string) (before, after domain.RuleSet, err error) {
	if owner == d.space {
		return d.before, d.after, nil
	}
	before, err = d.ruleSet(ctx, owner)
	if err != nil || d.space != domain.FirstSpace {
		return before, before, err
	}

	visible, err := d.rules.control.NamedLists(ctx, owner)
	after = before
	for _, l := range d.registry.lists {
		if slices.ContainsFunc(visible, func(v domain.NamedList) bool { return v.Name == l.Name && v.Space == l.Space }) {
			after = control.WithListVersion(after, l.Name, l.Digest, d.rules.now())
		}
	}
	return before, after, err
}
