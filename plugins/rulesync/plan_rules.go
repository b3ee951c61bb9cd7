package rulesync

import (
	"bytes"
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"net/http"
	"strings"

	"ticketing/client"
	"ticketing/domain"
	"ticketing/internal/rules/ruleconfig"
)

// maxRuleRequest is the API's limit for a rule as JSON, in bytes.
const maxRuleRequest = 1 << 20

// planRules plans the changes of all rules but the conditions rule.
func (p *Plan) planRules() (err error) {
	for _, c := range p.Changes.writes(Rule) {
		switch {
		case c.Key == conditionsKey():
		case c.Action == Delete:
			p.addStep(retirePhase, c, p.retire(c.Name))
		default:
			run, problem := p.activate(c.Name, c.to.(settings))
			p.addStep(rulePhase, c, run)
			err = errors.Join(err, problem)
		}
	}
	return err
}

// retire adds a rule's retirement to the dry run, and returns the write.
func (p *Plan) retire(name string) func(context.Context) error {
	p.dryRun.Rules = append(p.dryRun.Rules, domain.DraftRule{Name: name, Config: p.server.rules[name].Config})
	return func(ctx context.Context) error {
		r, err := p.reload(ctx, name)
		if err == nil {
			_, err = p.Client.Retire(ctx, name, r.ETag, p.why)
		}
		return err
	}
}

// activate adds a rule to the dry run, plans its upload if the server needs it, and returns the write.
func (p *Plan) activate(name string, s settings) (_ func(context.Context) error, err error) {
	f := p.dir.source(Key{Rule, name})
	current := p.server.rules[name]
	if current.Canary != nil {
		return nil, f.errorAt(nil, fmt.Sprintf("a canary of %s is running; promote it or roll it back first", name))
	}

	draft := domain.DraftRule{Name: name, OnFailure: s.OnFailure, Scope: s.Scope, Limits: s.Limits, Signed: s.Signed}
	if s.BeforeSending != current.BeforeSending {
		draft.BeforeSending = &s.BeforeSending
	}
	if s.Version == builtIn && s.Limits == (domain.RuleLimits{}) && p.server.Space == domain.FirstSpace {
		draft.Limits = bundled(name).Limits
	}
	if draft.Config, err = withStoredLists(s.Config, current.Config); err != nil {
		return nil, f.locate(err)
	}

	stored := p.server.version(name, s.Version)
	usable := stored != nil && (stored.State.Runnable() || stored.State == domain.VersionQuarantined)
	switch local := p.dir.plugins[name]; {
	case !usable && local != nil && local.Digest.String() == s.Version:
		draft.Active = local.Digest
		draft.Module = local.module
		p.planUpload(local)
	case stored == nil:
		return nil, f.errorAt(nil, "the server is still installing this rule; try again")
	default:
		draft.Active = stored.Digest
	}

	if body, _ := json.Marshal(ruleChange(&draft, &current)); len(body)+domain.MaxWhy > maxRuleRequest {
		return nil, f.errorAt([]string{"config"}, fmt.Sprintf(`the config exceeds %d MiB; move its long lists to %s, and `+
			`refer to them as {"list": "NAME"}`, maxRuleRequest>>20, listsDir))
	}
	p.dryRun.Rules = append(p.dryRun.Rules, draft)
	return p.setRule(name, func(r *client.Rule) client.RuleChange { return ruleChange(&draft, r) }), nil
}

// withStoredLists replaces the long lists that the server already has with their digests.
func withStoredLists(config, current []byte) ([]byte, error) {
	return ruleconfig.Each(config, func(l *ruleconfig.List) error {
		if len(l.Entries) == 0 {
			return nil
		}
		digest := domain.DigestOf(l.Text()).String()
		if bytes.Contains(ruleconfig.WithPins(current, nil), []byte(digest)) {
			l.Entries = nil
			l.Stored = digest
		}
		return nil
	})
}

func (p *Plan) planUpload(local *plugin) {
	upload := func(ctx context.Context) error {
		v, _, err := p.Client.Upload(ctx, local.Name, local.module)
		if err == nil && !v.State.Runnable() {
			return fmt.Errorf("version %s is %s: %s", v.Version, v.State, v.Reason)
		}
		return err
	}
	p.steps = append(p.steps, step{phase: uploadPhase, what: "uploading " + local.path, run: upload})
}

// ruleChange returns the request for a draft. The current rule's shadow keeps running, unless it becomes active.
func ruleChange(d *domain.DraftRule, current *client.Rule) client.RuleChange {
	c := client.RuleChange{
		Active:     d.Active.String(),
		Config:     d.Config,
		OnFailure:  d.OnFailure.String(),
		Limits:     &d.Limits,
		Signed:     &d.Signed,
		Shadow:     current.Change().Shadow,
		AllowOlder: true,

		BeforeSending: d.BeforeSending,
	}
	for _, kind := range d.Scope {
		c.Scope = append(c.Scope, kind.String())
	}
	if s := c.Shadow; s != nil && s.Digest == c.Active && unpinned(s.Config) == unpinned(c.Config) {
		c.Shadow = nil
	}
	return c
}

// unpinned returns the fingerprint of a configuration, regardless of the versions of its named lists.
func unpinned(config []byte) string {
	return fingerprint(json.RawMessage(ruleconfig.WithPins(config, nil)))
}

// setRule returns a write that replaces a rule with what change makes of it.
func (p *Plan) setRule(name string, change func(*client.Rule) client.RuleChange) func(context.Context) error {
	return func(ctx context.Context) error {
		r, err := p.reload(ctx, name)
		if err != nil {
			return err
		}
		next := change(&r)
		next.Why = cmp.Or(next.Why, p.why)
		p.server.rules[name], err = p.Client.SetRule(ctx, name, r.ETag, next)
		return err
	}
}

// reload returns a rule with its current ETag, which changes whenever one of its lists is saved. It fails if anything
// else has changed since the plan was made. A rule that does not exist is the zero value.
func (p *Plan) reload(ctx context.Context, name string) (client.Rule, error) {
	r, err := p.Client.Rule(ctx, name)
	if err != nil && !hasStatus(err, http.StatusNotFound) {
		return r, err
	}

	state := func(r client.Rule) string {
		return fingerprint([]any{r.Active, unpinned(r.Config), r.OnFailure, r.Scope, r.Limits, r.Signed,
			r.BeforeSending, r.Canary != nil})
	}
	if state(r) != state(p.server.rules[name]) {
		return r, errJustChanged
	}
	return r, nil
}

// locateRule blames a rule's problem on its plugin if the upload would fail, and otherwise on its settings.
func (p *Plan) locateRule(problem domain.DraftProblem) error {
	local := p.dir.plugins[problem.Rule]
	member := splitPath(problem.Field)
	if local != nil && problem.Field == "module" {
		return file{path: local.path}.errorAt(nil, problem.Message)
	}

	f := p.dir.source(Key{Rule, problem.Rule})
	if !strings.HasPrefix(problem.Field, "match[") {
		return f.errorAt(member, problem.Message)
	}
	if local != nil && local.config.text != nil && !bytes.Contains(f.text, []byte(`"config"`)) {
		return local.config.errorAt(member, problem.Message)
	}
	return f.errorAt(append([]string{"config"}, member...), problem.Message)
}
