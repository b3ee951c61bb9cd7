package spaces

import (
	"cmp"
	"net/http"
	"slices"

	"ticketing/api"
	"ticketing/domain"
	"ticketing/gateway/edge"
	"ticketing/gateway/web"
	"ticketing/internal/rules/presets"
)

// presetState reads the rules that apply to a space.
func (g *Handlers) presetState(c *edge.Call, space *domain.Space) (*presets.State, error) {
	const op = "spaces.presetState"
	server, err := g.Services.Plugins.RuleSet(c.Context())
	if err != nil {
		return nil, domain.Wrap(op, err)
	}
	own, err := g.Services.Spaces.Rules(space.Slug).RuleSet(c.Context())
	if err != nil {
		return nil, domain.Wrap(op, err)
	}
	versions, err := g.Services.Plugins.Plugins(c.Context())
	if err != nil {
		return nil, domain.Wrap(op, err)
	}

	return &presets.State{
		Server:   server,
		Space:    own,
		Without:  space.Without,
		Versions: versions,
		Choose:   g.Services.Plugins.Preset,
	}, nil
}

func presetOf(p presets.Preset, steps []presets.Step) api.RulePreset {
	out := api.RulePreset{
		Name:        p.Name,
		Title:       p.Title,
		Description: p.Description,
		InEffect:    len(steps) == 0,
		Steps:       make([]api.PresetStep, len(steps)),
	}
	for i, step := range steps {
		out.Steps[i] = api.PresetStep{Rule: step.Rule, Action: step.Action, Changes: []api.SettingChange{}}
		for _, change := range step.Changes {
			out.Steps[i].Changes = append(out.Steps[i].Changes,
				api.SettingChange{Path: edge.OrEmpty(change.Path), Removed: change.Removed, Added: change.Added})
		}
	}
	return out
}

func hasAction(steps []presets.Step, action string) bool {
	return slices.ContainsFunc(steps, func(s presets.Step) bool { return s.Action == action })
}

// skipsRule reports whether a preset is known to need a rule that it cannot set up in the space.
func (g *Handlers) skipsRule(c *edge.Call, space *domain.Space, name string) bool {
	p, err := presets.Find(name)
	if err != nil {
		return false
	}

	state, err := g.presetState(c, space)
	return err == nil && hasAction(p.Plan(state), presets.Skip)
}

// mayApply reports whether the caller may take the steps. Only a server operator may disable a server-wide rule.
func mayApply(c *edge.Call, steps []presets.Step) bool {
	return !slices.ContainsFunc(steps, presets.Step.StopsServerRule) || c.Caller.Principal().Operates(domain.FirstSpace)
}

// ListPresets returns the presets, each with the changes that it would make to the space.
func (g *Handlers) ListPresets(c *edge.Call) error {
	state, err := g.presetState(c, c.Space)
	if err != nil {
		return err
	}
	var out api.List[api.RulePreset]
	for _, p := range presets.All() {
		out.Items = append(out.Items, presetOf(p, p.Plan(state)))
	}
	return c.Reply(http.StatusOK, &out)
}

// ApplyPreset applies a preset, and returns the changes that it made.
func (g *Handlers) ApplyPreset(c *edge.Call) error {
	var in api.PresetChoice
	if err := c.JSON(&in); err != nil {
		return err
	}
	space := *c.Space
	out, err := g.applyPreset(c, &space, in.Preset, domain.AnyMatch)
	return c.Respond(&out, err)
}

// applyPreset changes the space's rules one by one, and updates space. A server-wide rule is disabled last, so the
// space is never without the rule. Applying the preset again completes an interrupted change.
func (g *Handlers) applyPreset(c *edge.Call, space *domain.Space, name string, match uint64) (api.RulePreset, error) {
	p, err := presets.Find(name)
	if err != nil {
		return api.RulePreset{}, err
	}

	state, err := g.presetState(c, space)
	if err != nil {
		return api.RulePreset{}, err
	}
	steps := p.Plan(state)
	without := slices.Clone(space.Without)
	switch {
	case match != domain.AnyMatch && match != state.Space.Generation:
		err = domain.Errorf(domain.Precondition,
			"The site's rules changed after you opened the page, so nothing was applied. Review the changes again.")
	case !mayApply(c, steps):
		err = domain.Errorf(domain.Forbidden,
			"Only a server operator can apply this preset, because it replaces server-wide rules.")
	}
	c.AuditDetail("preset", p.Name)
	for _, step := range steps {
		if step.StopsServerRule() {
			without = append(without, step.Rule)
		}
	}
	if err == nil {
		err = g.BacktestBeforeSaving(c, presetChange(space.Slug, p.Title, steps, without))
	}
	if err == nil && c.Resumed() {
		_, err = c.Meta() // shows the form again
	}
	if err != nil {
		return api.RulePreset{}, err
	}

	out := presetOf(p, steps)
	out.InEffect = !hasAction(steps, presets.Skip)
	last := c.FreshMeta()
	if c.Route.Replay != nil { // on other routes, the key may belong to another command
		c.SetRetryNote(out)
		if last, err = c.Meta(); err != nil {
			return out, err
		}
	}
	return out, g.takeSteps(c, space, steps, without, last)
}

func replayPreset(c *edge.Call, first *domain.StoredReply) error {
	var out api.RulePreset
	return c.Respond(&out, edge.DecodeReply(first, nil, &out))
}

// presetChange describes the state in which a preset's steps leave a space.
func presetChange(slug, title string, steps []presets.Step, without []string) web.RuleChange {
	draft := domain.DryRun{Without: edge.OrEmpty(without)}
	for _, step := range steps {
		if n := len(step.Commands); n > 0 {
			draft.Rules = append(draft.Rules, web.DraftOf(nil, &step.Commands[n-1]).Rules...)
		}
	}
	return web.RuleChange{Space: slug, Name: title, Draft: func() (domain.DryRun, error) { return draft, nil }}
}

// takeSteps commits a preset's changes. Only the last command gets the given metadata, so that the retry of an
// interrupted request completes the preset.
func (g *Handlers) takeSteps(c *edge.Call, space *domain.Space, steps []presets.Step, without []string,
	last domain.Meta) (err error) {
	changesSpace := len(without) > len(space.Without)
	remaining := 0
	for _, step := range steps {
		remaining += len(step.Commands)
	}

	for _, step := range steps {
		var generation uint64
		for _, cmd := range step.Commands {
			remaining--
			cmd.Meta = c.FreshMeta()
			if remaining == 0 && !changesSpace {
				cmd.Meta = last
			}
			cmd.By = c.Caller.Principal()
			cmd.IfMatch = cmp.Or(generation, cmd.IfMatch)

			set, err := g.Services.Spaces.Rules(space.Slug).SetRule(c.Context(), cmd)
			if err != nil {
				return domain.Wrap("spaces.takeSteps", err)
			}
			generation = set.Generation
		}
	}

	if changesSpace {
		change := domain.ChangeSpace{Meta: last, Slug: space.Slug, To: domain.SpaceChange{Without: &without}}
		*space, err = g.commitChange(c, change)
	}
	return err
}

// presetsView is the page of a space's presets.
type presetsView struct {
	Presets    []presetCard
	Generation uint64 // of the space's rules
	Here       string
}

type presetCard struct {
	api.RulePreset
	Allowed bool
}

// PresetsPage shows what each preset does, and what it would change in the space.
func (g *Handlers) PresetsPage(c *edge.Call) error { return g.showPresets(c, http.StatusOK, nil) }

func (g *Handlers) showPresets(c *edge.Call, status int, f *web.FormErrors) error {
	state, err := g.presetState(c, c.Space)
	if err != nil {
		return err
	}
	v := presetsView{Generation: state.Space.Generation, Here: presetsURL(c)}
	for _, p := range presets.All() {
		steps := p.Plan(state)
		v.Presets = append(v.Presets, presetCard{presetOf(p, steps), mayApply(c, steps)})
	}
	return g.Render(c, status, "space_presets.html",
		web.View{Title: "Presets", Tab: "plugins", Assets: []string{"rule_history.css"}, Errors: f, Data: &v})
}

func presetsURL(c *edge.Call) string { return web.LinkToSpace(c.Slug()) + "/rules/presets" }

// PresetForm applies a preset, unless the space's rules have changed since the page was shown.
func (g *Handlers) PresetForm(c *edge.Call, f *edge.Form) error {
	space := *c.Space
	match, err := edge.FormVersion(f)
	if err == nil {
		_, err = g.applyPreset(c, &space, f.Get("preset"), match)
	}
	if err != nil {
		return g.RedisplayForm(c, err, func(status int,
			fs *web.FormErrors) error {
			return g.showPresets(c, status, fs)
		})
	}
	return web.RedirectWithFlash(c, presetsURL(c), "noted")
}
