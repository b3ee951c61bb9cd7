package rules

import (
	"bytes"
	"fmt"
	"net/http"
	"slices"
	"strconv"

	"ticketing/api"
	"ticketing/domain"
	"ticketing/gateway/edge"
	"ticketing/gateway/web"
)

// ruleChange describes a rule change that has a confirmation page.
type ruleChange struct {
	Path, Title, Button string
	Danger              bool
	Chooses             bool // the form has a version and a config
	Deploys             bool // a version starts to make decisions, so the change is backtested
	Shares              bool // the form sets a canary's share of authors
	notice              string
	effects             func(q *ruleChangeView) []string // describes what will happen
	refusal             func(r *domain.Rule) string      // why the change does not apply to the rule; empty if it does
	fill                func(f *edge.Form, r *domain.Rule, cmd *domain.SetRule) error
}

// ruleChanges are the changes with a confirmation page. Ending a quarantine changes a version rather than its rule; see
// showResumeConfirmation.
var ruleChanges = []ruleChange{
	{Path: "shadow", Title: "Start a shadow", Button: "Start a shadow", Chooses: true, notice: "shadowed", effects: shadowEffects, refusal: alwaysAllowed, fill: fillShadow},
	{Path: "stop-shadow", Title: "Stop the shadow", Button: "Stop shadow", notice: "unshadowed", refusal: noShadow,
		effects: func(q *ruleChangeView) []string {
			return []string{q.Rule.Shadow.Version + " will stop. Its results so far remain available.",
				"Users are not affected."}
		},
		fill: func(_ *edge.Form, _ *domain.Rule, cmd *domain.SetRule) error { cmd.Shadow = nil; return nil }},
	{Path: "canary", Title: "Start a canary", Button: "Start a canary", Chooses: true, Deploys: true, Shares: true, notice: "canaried", effects: canaryEffects, refusal: noActiveVersion, fill: fillCanary},
	{Path: "stop-canary", Title: "Stop the canary", Button: "Stop canary", notice: "uncanaried", refusal: noCanary,
		effects: func(q *ruleChangeView) []string {
			return []string{q.Rule.Version + " will evaluate content from all authors again, starting with the next item.",
				"Decisions made by " + q.Rule.Canary.Version + " remain in effect."}
		},
		fill: func(_ *edge.Form, _ *domain.Rule, cmd *domain.SetRule) error { cmd.Canary = nil; return nil }},
	{Path: "activate", Title: "Activate", Button: "Activate for all authors", Chooses: true, Deploys: true,
		notice: "activated", refusal: alwaysAllowed, effects: activationEffects, fill: fillActivation},
	{Path: "promote", Title: "Activate the tested version", Button: "Activate for all authors", Deploys: true, notice: "promoted", refusal: noCandidate,
		effects: promoteEffects, fill: fillPromotion},
	{Path: "rollback", Title: "Roll back", Button: "Roll back", notice: "rolled-back", refusal: noPrevious, effects: rollbackEffects,
		fill: func(_ *edge.Form, _ *domain.Rule, cmd *domain.SetRule) error { cmd.Rollback = true; return nil }},
	{Path: "retire", Title: "Turn off the rule", Button: "Turn off", Danger: true, notice: "retired", refusal: noActiveVersion,
		effects: retireEffects,
		fill: func(_ *edge.Form, _ *domain.Rule, cmd *domain.SetRule) error {
			cmd.Active = domain.Digest{}
			cmd.Shadow = nil
			cmd.Canary = nil
			return nil
		}},
}

func noActiveVersion(r *domain.Rule) string {
	if r == nil || r.Active.IsZero() {
		return "This rule is off. Turn it on first."
	}
	return ""
}

// alwaysAllowed never refuses. A shadow needs no active version, so that operators can test a new rule before enabling
// it.
func alwaysAllowed(*domain.Rule) string { return "" }

func noShadow(r *domain.Rule) string {
	if r == nil || r.Shadow == nil {
		return "The rule has no shadow."
	}
	return ""
}

func noCanary(r *domain.Rule) string {
	if r == nil || r.Canary == nil {
		return "The rule has no canary."
	}
	return ""
}

func noCandidate(r *domain.Rule) string {
	if noShadow(r) != "" && noCanary(r) != "" {
		return "The rule has no canary or shadow to promote."
	}
	return ""
}

func noPrevious(r *domain.Rule) string {
	if r == nil || (r.Previous.IsZero() && r.Canary == nil) {
		return "The rule has no previous version to roll back to."
	}
	return ""
}

func shadowEffects(q *ruleChangeView) []string {
	if !q.Judges() {
		return []string{
			"A shadow evaluates every item, but its verdicts are only recorded. Use it to see what a new rule would do.",
			"A shadow uses CPU time for every item. If it fails too often, the server stops it automatically.",
		}
	}
	return []string{
		"The shadow evaluates every item alongside " + q.Rule.Version + ", using a copy of the rule's state. Its verdicts are " +
			"recorded and compared, but have no effect.",
		"A shadow uses CPU time for every item. If it fails too often, the server stops it automatically.",
	}
}

func canaryEffects(q *ruleChangeView) []string {
	return []string{
		"The canary replaces " + q.Rule.Version + " for a percentage of authors, and its decisions take effect. The " +
			"same authors stay in the canary; a higher percentage only adds more.",
		"If the canary fails on an item, " + q.Rule.Version + " evaluates that item instead. If the canary fails too often, the " +
			"server stops it automatically.",
	}
}

// Promises describes when the server automatically promotes or stops a canary.
func (q *ruleChangeView) Promises() string {
	return fmt.Sprintf("The canary is activated once it reaches both minimums below and is healthy. It is stopped as "+
		"soon as it fails on more than %g%% of its items (and at least %d), costs more than %g times as much as the "+
		"active version, or its catch rate differs by more than %g percentage points.",
		100*domain.CanaryMaxFailures, domain.CanaryMinFailures, domain.CanaryMaxCost, 100*domain.CanaryMaxShift)
}

func activationEffects(q *ruleChangeView) []string {
	if !q.Judges() {
		return []string{"The rule will check all new content, and its decisions take effect. You can turn it off at any time."}
	}
	return []string{
		"This version replaces " + q.Rule.Version + " for all new content, and its decisions take effect.",
		q.Rule.Version + " stays loaded on every node, so you can roll back at any time.",
	}
}

func promoteEffects(q *ruleChangeView) []string {
	c := q.Rule.Canary
	was := "canary"
	if c == nil {
		c = q.Rule.Shadow
		was = "shadow"
	}
	says := []string{
		fmt.Sprintf("%s, the %s, will evaluate content from all authors, using its own config. No item is evaluated "+
			"twice or skipped.", c.Version, was),
	}
	if q.Judges() {
		says = append(says, q.Rule.Version+" stays loaded on every node, so you can roll back at any time.")
	}
	if was == "shadow" && q.Judges() && !q.inSpace {
		says = append(says, "The shadow's verdicts have had no effect so far. To roll it out to some authors first, "+
			"start it as a canary.")
	}
	return says
}

func rollbackEffects(q *ruleChangeView) []string {
	r := q.Rule
	if n := r.Canary; n != nil {
		says := []string{n.Version + ", the canary, will be stopped. " + r.Version + " will evaluate content from all " +
			"authors again, starting with the next item. The canary's decisions remain in effect."}
		if !r.Previous.IsZero() {
			says = append(says, "A second rollback restores "+r.PrevVersion+".")
		}
		return says
	}
	what := r.PrevVersion + " will become active again, with its previous config."
	switch {
	case r.Active.IsZero():
		what = r.PrevVersion + " will become active again, as it was before the rule was turned off."
	case r.Previous == r.Active:
		what = r.Version + " will stay active, with its previous config."
	}
	return []string{what, "The version is already loaded on every node, so the rollback is quick. Decisions made in the " +
		"meantime remain in effect. A second rollback undoes the first."}
}

func retireEffects(q *ruleChangeView) []string {
	says := []string{q.Rule.Version + " will stop evaluating content, and no other version replaces it. Its past " +
		"decisions remain in effect."}
	if q.Rule.Shadow != nil || q.Rule.Canary != nil {
		says = append(says, "The test of its new version also stops.")
	}
	othersRun := slices.ContainsFunc(q.set.Rules, func(r domain.Rule) bool {
		return r.Name != q.Rule.Name && !r.Active.IsZero()
	})
	if !othersRun && !q.inSpace {
		says = append(says, "This is the last rule that is on. Without one, all new content waits for a moderator.")
	}
	return append(says, "You can turn the rule on again at any time.")
}

func fillShadow(f *edge.Form, r *domain.Rule, cmd *domain.SetRule) (err error) {
	cmd.Shadow, err = formCandidate(f, r)
	return err
}

// formCandidate reads a version and its config from a form. The config defaults to the rule's.
func formCandidate(f *edge.Form, r *domain.Rule) (*domain.Candidate, error) {
	d, config, err := formVersionConfig(f, "digest")
	if err != nil {
		return nil, err
	}
	if err := checkConfig("config", &config); err != nil {
		return nil, err
	}
	c := &domain.Candidate{Digest: d, Config: config}
	if (r != nil && len(c.Config) == 0) || (r != nil && indentConfig(c.Config) == indentConfig(r.Config)) {
		c.Config = bytes.Clone(r.Config)
	}
	return c, nil
}

func fillCanary(f *edge.Form, r *domain.Rule, cmd *domain.SetRule) error {
	c, err := formCandidate(f, r)
	if err != nil {
		return err
	}
	var faults domain.Fields
	percent, err := strconv.ParseFloat(f.Get("percent"), 64)
	if err != nil || !(percent >= 0.01 && percent <= 100) {
		faults.Add("percent", "The percentage must be a number from 0.01 to 100.")
	} else {
		c.Share = uint32(percent*domain.CanaryShares/100 + 0.5)
	}
	c.MinJudged = formNumber(&faults, f, "items", 1_000_000_000)
	c.MinSeconds = 60 * formNumber(&faults, f, "minutes", 60*24*30)
	if c.Auto = f.Get("auto") != ""; !c.Auto {
		c.MinJudged = 0
		c.MinSeconds = 0
	}
	if err := faults.Err(); err != nil {
		return err
	}
	cmd.Canary = c
	cmd.Older = f.Get("older") != ""
	if cmd.Shadow != nil && cmd.Shadow.Digest == c.Digest {
		cmd.Shadow = nil // the shadow becomes the canary
	}
	return nil
}

// formNumber parses a whole number up to most. An empty field yields 0, which selects the default.
func formNumber(faults *domain.Fields, f *edge.Form, name string, most uint64) uint32 {
	text := f.Get(name)
	if text == "" {
		return 0
	}
	n, err := strconv.ParseUint(text, 10, 32)
	if err != nil || n > most {
		faults.Add(name, "Enter a whole number up to %d.", most)
	}
	return uint32(n)
}

func fillActivation(f *edge.Form, r *domain.Rule, cmd *domain.SetRule) error {
	c, err := formCandidate(f, r)
	if err != nil {
		return err
	}

	cmd.Active = c.Digest
	cmd.Config = c.Config
	cmd.Older = f.Get("older") != ""
	preserveOtherSettings(r, cmd)
	return confirmRemovedLists(r, cmd, f)
}

func fillPromotion(_ *edge.Form, r *domain.Rule, cmd *domain.SetRule) error {
	next, err := promotionCommand(r, &api.Promotion{To: string(domain.VersionActive)})
	if err == nil {
		*cmd = next
	}
	return err
}

// ruleChangeView is the data of the page that confirms a rule change.
type ruleChangeView struct {
	pluginTop
	ruleChange
	Says   []string
	Refuse string // why the change is not possible
	Digest string // this and the following fields are the form's values
	Text   string // the config
	From   string // describes the source of a prefilled config
	Share  string
	Items  string
	Wait   string
	Why    string
	Drops  string // names the lists that the config removes, until the user confirms
	Auto   bool
	Older  bool

	inSpace bool
}

// Chosen returns the version that the change is about, or nil.
func (q *ruleChangeView) Chosen() *domain.PluginVersion { return q.Named(q.Digest) }

// ChoosesOlder reports whether the chosen version was uploaded before the active one.
func (q *ruleChangeView) ChoosesOlder() bool {
	position := func(digest string) int {
		return slices.IndexFunc(q.Versions, func(v domain.PluginVersion) bool { return v.Digest.String() == digest })
	}
	return q.Judges() && position(q.Digest) > position(q.Rule.Active.String())
}

// ruleChangeOf finds the change that the path names.
func ruleChangeOf(c *edge.Call) (ruleChange, error) {
	name, _ := c.UserValue("change").(string)
	i := slices.IndexFunc(ruleChanges, func(r ruleChange) bool { return r.Path == name })
	if i < 0 || (ruleChanges[i].Shares && c.Space != nil) { // spaces have no canaries
		return ruleChange{}, edge.NotFound()
	}
	return ruleChanges[i], nil
}

func (g *Handlers) ChangePage(c *edge.Call) error {
	if name, _ := c.UserValue("change").(string); name == "resume" && c.Space == nil {
		return g.showResumeConfirmation(c, http.StatusOK, nil)
	}
	change, err := ruleChangeOf(c)
	if err != nil {
		return err
	}
	return g.showChangeConfirmation(c, http.StatusOK, change, nil, nil)
}

// showChangeConfirmation renders the confirmation page for a rule change. sent is a form that was refused, or nil.
func (g *Handlers) showChangeConfirmation(c *edge.Call, status int, change ruleChange, sent *edge.Form,
	f *web.FormErrors) error {
	top, err := g.pluginTop(c, "change/"+change.Path)
	if err != nil {
		return err
	}
	q := ruleChangeView{
		pluginTop:  top,
		ruleChange: change,
		Refuse:     change.refusal(top.Rule),
		Share:      "10",
		Auto:       true,
		inSpace:    c.Space != nil,
	}
	if q.Refuse == "" {
		q.Says = change.effects(&q)
		if err := q.prefill(g, c); err != nil {
			return err
		}
	}
	if sent != nil {
		q.Digest = sent.Get("digest")
		q.Text = sent.Get("config")
		q.From = ""
		q.Why = sent.Get("why")
		q.Older = sent.Get("older") != ""
		q.Drops = f.Of("drop")
		q.Share = sent.Get("percent")
		q.Items = sent.Get("items")
		q.Wait = sent.Get("minutes")
		q.Auto = sent.Get("auto") != ""
	}
	return g.Render(c, status, "plugin_change.html", web.View{
		Title:  change.Title + ": " + top.Title(),
		Tab:    "plugins",
		Wide:   true,
		Errors: f,
		Data:   &q,
	})
}

// prefill sets the form's defaults. The version is the one in the URL, or else the current candidate, or else the
// newest inactive one, or else the active one. The config is that version's candidate config, or else its preset.
func (q *ruleChangeView) prefill(g *Handlers, c *edge.Call) error {
	asked, err := c.Query("version")
	if err != nil {
		return err
	}
	q.Digest = asked
	for _, v := range q.Versions {
		if q.Digest == "" && v.State.Runnable() && !q.Active(v.Digest) {
			q.Digest = v.Digest.String()
		}
	}
	if q.Digest == "" && q.Judges() {
		q.Digest = q.Rule.Active.String()
	}
	var old *domain.Candidate
	if q.Rule != nil {
		if old = q.Rule.Canary; old == nil {
			old = q.Rule.Shadow
		}
	}
	if old != nil && (asked == "" || old.Digest.String() == asked) {
		q.Digest = old.Digest.String()
		if old.Share > 0 {
			q.Share = strconv.FormatFloat(float64(old.Share)*100/domain.CanaryShares, 'g', -1, 64)
			q.Auto = old.Auto
			q.Items = emptyIfZero(old.MinJudged)
			q.Wait = emptyIfZero(old.MinSeconds / 60)
		}
	}
	q.Text, q.From = g.preset(&q.pluginCard, q.Named(q.Digest))
	return nil
}

func emptyIfZero(n uint32) string {
	if n == 0 {
		return ""
	}
	return strconv.FormatUint(uint64(n), 10)
}

func (g *Handlers) ChangeForm(c *edge.Call) error {
	if name, _ := c.UserValue("change").(string); name == "resume" && c.Space == nil {
		c.AuditAction("plugin.resume")
		return g.resumeForm(c)
	}
	change, err := ruleChangeOf(c)
	if err != nil {
		return err
	}
	name, f, err := c.NamedForm()
	if err != nil {
		return err
	}
	step, _ := c.UserValue("change").(string)
	c.AuditDetail("change", step)
	notice, err := g.makeChange(c, &change, name, f)
	if err != nil {
		return g.RedisplayForm(c, err, func(status int,
			fs *web.FormErrors) error {
			return g.showChangeConfirmation(c, status, change, f, fs)
		})
	}
	return web.RedirectWithFlash(c, "/plugins/"+name+web.InSpace(c.Slug()), notice)
}

// makeChange applies a confirmed rule change, and returns the name of the flash message to show.
func (g *Handlers) makeChange(c *edge.Call, change *ruleChange, name string, f *edge.Form) (notice string, err error) {
	match, err := edge.FormVersion(f)
	if err != nil {
		return "", err
	}
	set, err := c.Rules().RuleSet(c.Context())
	if err != nil {
		return "", domain.Wrap("gateway.makeChange", err)
	}
	r := web.FindRule(&set, name)
	if r != nil && r.Changed != match {
		return "", staleRule(domain.Errorf(domain.Precondition, ""), &set) // takes precedence over the refusal below
	}
	if why := change.refusal(r); why != "" {
		return "", domain.Errorf(domain.Conflict, "%s", why)
	}
	cmd := domain.SetRule{Name: name}
	if r != nil {
		cmd = baseCommand(r)
	}
	if err := change.fill(f, r, &cmd); err != nil {
		return "", err
	}
	cmd.IfMatch = match
	cmd.Why = f.Get("why")
	if err := confirmCandidateRemovedLists(r, cmd.Canary, f); err != nil {
		return "", err
	}
	if notice = change.notice; notice == "shadowed" && cmd.Active.IsZero() {
		notice = "watching"
	}
	if cmd.Rollback && r != nil && r.Canary != nil {
		notice = "uncanaried"
	}
	return notice, g.sendChange(c, cmd)
}
