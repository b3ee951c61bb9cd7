package rules

import (
	"bytes"
	"fmt"
	"net/http"
	"slices"
	"strconv"
	"strings"

	"ticketing/api"
	"ticketing/domain"
	"ticketing/gateway/edge"
	"ticketing/gateway/web"
	"ticketing/internal/rules/ruleconfig"
)

// historyPage is the data of a rule's history page. Operators also see the plugin's tabs and, outside a space, the
// history of its versions.
type historyPage struct {
	pluginView
	Revisions []revisionView // newest first
	ETag      uint64
}

// revisionView is one change of a rule, compared with the revision before it.
type revisionView struct {
	domain.RuleRevision
	ByName        string
	Oldest        bool
	Events        []string // what happened apart from changes of the configuration
	Changes       []ruleconfig.Change
	ShadowChanges []ruleconfig.Change // of a new shadow, compared with the active configuration
	Restorable    bool
}

// HistoryPage shows the changes of a rule as diffs, each with a button that rolls back to it.
func (g *Handlers) HistoryPage(c *edge.Call) error { return g.showHistory(c, http.StatusOK, nil) }

func (g *Handlers) showHistory(c *edge.Call, status int, f *web.FormErrors) error {
	name, all, err := g.revisions(c)
	if err != nil {
		return err
	}
	p := historyPage{}
	p.Name = name
	page := "rule_history.html"
	view := web.View{Title: "Rule history", Tab: "plugins", Assets: []string{"rule_history.css"}, Errors: f, Data: &p}
	say := g.Language(g.LanguageOf(c)).Say
	if c.IsOperator() {
		page = "plugin_history.html"
		view.Title = "History: " + name
		say = func(english string) string { return english }
		if p.pluginTop, err = g.pluginTop(c, "history"); err == nil && c.Space == nil {
			err = g.loadVersionStatus(c, &p.pluginView)
		}
		if err != nil {
			return err
		}
	}
	p.Revisions = revisionViews(name, all, g.NameLookup(c), say)
	if len(all) > 0 {
		p.ETag = all[0].Generation
	}
	return g.Render(c, status, page, view)
}

func revisionViews(rule string, all []domain.RuleRevision, called func(domain.ID) string,
	say func(string) string) []revisionView {
	views := make([]revisionView, len(all))
	for i := range all {
		r := &all[i]
		before := &domain.RuleRevision{OnFailure: all[i].OnFailure, Scope: all[i].Scope}
		v := revisionView{RuleRevision: *r, ByName: called(r.By), Oldest: i == len(all)-1}
		if number, ok := strings.CutPrefix(v.Why, "rolled back to generation "); ok { // stored in the API's terms
			v.Why = fmt.Sprintf("rolled back to revision %s", number)
		}
		if !v.Oldest {
			before = &all[i+1]
			v.Events = eventsOf(before, r)
		}
		v.Changes = settingChanges(before, r, say)
		if rule != domain.LearnedRule { // a diff of weights is unreadable
			v.Changes = append(v.Changes, ruleconfig.Diff(before.Config, r.Config, say)...)
			if r.Shadow != nil && !r.Shadow.Same(before.Shadow) {
				v.ShadowChanges = ruleconfig.Diff(r.Config, r.Shadow.Config, say)
			}
		}
		v.Restorable = r.Digest != all[0].Digest || len(settingChanges(&all[0], r, say)) > 0 ||
			!bytes.Equal(ruleconfig.WithPins(r.Config, nil), ruleconfig.WithPins(all[0].Config, nil))
		views[i] = v
	}
	return views
}

func eventsOf(before, after *domain.RuleRevision) (events []string) {
	note := func(was, is bool, started, stopped string) {
		if is && !was {
			events = append(events, started)
		} else if was && !is {
			events = append(events, stopped)
		}
	}
	note(!before.Digest.IsZero(), !after.Digest.IsZero(), "Switched on", "Switched off")
	note(before.Shadow != nil, after.Shadow != nil, "Test started", "Test ended")
	note(before.Canary != nil, after.Canary != nil, "Gradual rollout started", "Gradual rollout ended")
	return events
}

// settingChanges compares what a rule has besides its configuration.
func settingChanges(before, after *domain.RuleRevision, say func(string) string) (all []ruleconfig.Change) {
	add := func(name, was, is string) {
		if was != is && was != "" && is != "" {
			all = append(all, ruleconfig.Change{Path: []string{say(name)}, Removed: []string{was}, Added: []string{is}})
		}
	}
	scope := func(r *domain.RuleRevision) string {
		if len(r.Scope) == 0 {
			return strings.Join(ruleKinds, ", ")
		}
		return strings.Join(kindNames(slices.Sorted(slices.Values(r.Scope))), ", ")
	}
	mark := func(r *domain.RuleRevision) string {
		if r.BeforeSending {
			return "on"
		}
		return "off"
	}
	add("Plugin version", before.Version, after.Version)
	add("If the rule fails", before.OnFailure.String(), after.OnFailure.String())
	add("Applies to", scope(before), scope(after))
	add("Show this before sending", mark(before), mark(after))
	return all
}

// RestoreForm rolls a rule back to the generation that a button of the history page names.
func (g *Handlers) RestoreForm(c *edge.Call) error {
	name, f, err := c.NamedForm()
	if err != nil {
		return err
	}
	match, err := edge.FormVersion(f)
	if err == nil {
		generation, _ := strconv.ParseUint(f.Get("generation"), 10, 64) // there is no generation 0
		err = g.restore(c, api.RuleRestore{Generation: generation}, match)
	}
	if err != nil {
		return g.RedisplayForm(c, err, func(status int,
			fs *web.FormErrors) error {
			return g.showHistory(c, status, fs)
		})
	}
	return web.RedirectWithFlash(c, "/plugins/"+name+"/history"+web.InSpace(c.Slug()), "rule-restored")
}
