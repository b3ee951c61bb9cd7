package builder

import (
	"cmp"
	"errors"
	"net/http"
	"strconv"

	"ticketing/domain"
	"ticketing/gateway/conditionform"
	"ticketing/gateway/edge"
	"ticketing/gateway/web"
	"ticketing/internal/rules/conditions"
)

// editorView is the data of the editor and of its parts.
type editorView struct {
	*draft
	*conditionform.Form
	Session  string // identifies this editor, so that its newer previews cancel its older ones
	Preview  *previewView
	Backtest *web.Backtest // of saving the rule and turning it on; nil until it has run
	Theirs   *RuleView     // the version that another moderator saved in the meantime
	Off      bool          // the stored rule is turned off
	Staff    bool          // the rules also run on content by staff

	set        *ruleSet
	Exemptable []string // other rules and plugins
}

// Exemptions returns the rules and plugins that an allow rule can exempt from.
func (v *editorView) Exemptions() []conditionform.Option {
	return conditionform.Options(v.Exemptable, v.Exempt)
}

// Actions returns the choices under "Then", the most common first.
func (v *editorView) Actions() []action { return actions }

// KnownLabels returns the author labels that the space's rules set or test.
func (v *editorView) KnownLabels() []string { return conditionform.AuthorLabelsOf(v.set.Rules) }

// InvolvesLabels reports whether the rule sets or tests an author label.
func (v *editorView) InvolvesLabels() bool {
	r := conditions.Rule{When: v.When.Node()}
	return v.AuthorLabel != "" || r.Uses(conditions.FieldAuthorLabels)
}

// Placeholders returns what a message to the author can contain.
func (v *editorView) Placeholders() []conditions.Placeholder { return conditions.Placeholders() }

// HasAdvanced reports whether one of the less common settings is in use.
func (v *editorView) HasAdvanced() bool {
	return v.Label+v.Note+v.Expires != "" || (v.Priority != "0" && v.Priority != "")
}

func (g *Handlers) newEditor(c *edge.Call, d *draft, set *ruleSet) (*editorView, error) {
	form, err := conditionform.New(c, g.Services.RuleEditor, Path+"/draft")
	if err != nil {
		return nil, domain.Wrap("builder.newEditor", err)
	}

	stored := set.find(d.Original)
	v := &editorView{
		draft:   d,
		Form:    form,
		set:     set,
		Staff:   set.JudgeStaff,
		Off:     stored != nil && stored.Disabled,
		Preview: newPreview(d, d.tests(stored)),
	}
	v.Preview.Loading = !d.When.Blank()
	v.Session = strconv.FormatUint(edge.Entropy(), 36)
	if c.Sent != nil {
		v.Session = c.Sent.Get("session")
	}

	for _, r := range set.Rules {
		if r.Name != d.Original && r.Action != conditions.Allow {
			v.Exemptable = append(v.Exemptable, r.Name)
		}
	}
	plugins, err := c.Rules().RuleSet(c.Context())
	for _, r := range plugins.Rules {
		if r.Name != conditions.Plugin && !r.Active.IsZero() {
			v.Exemptable = append(v.Exemptable, r.Name)
		}
	}
	return v, domain.Wrap("builder.newEditor", err)
}

func (g *Handlers) showEditor(c *edge.Call, status int, v *editorView) error {
	title := "Edit rule"
	if v.Original == "" {
		title = "New rule"
	}
	return g.render(c, status, "builder_edit.html", web.View{Title: title, Errors: v.Errors, Data: v})
}

// EditorPage opens a stored rule (?rule=), or a new one: empty, from a template (?template=), from a ticket
// (?ticket=) or from a search (?when=).
func (g *Handlers) EditorPage(c *edge.Call) error {
	if string(c.QueryArgs().Peek("template")) == "words" { // the target of Block a word
		return c.SeeOther(rulesURL(c) + "#words")
	}

	set, err := g.load(c)
	if err != nil {
		return err
	}
	d, err := g.openDraft(c, set)
	if err != nil {
		return err
	}
	v, err := g.newEditor(c, d, set)
	if err != nil {
		return err
	}
	return g.showEditor(c, http.StatusOK, v)
}

func (g *Handlers) openDraft(c *edge.Call, set *ruleSet) (*draft, error) {
	name, err1 := c.Query("rule")
	template, err2 := c.Query("template")
	ticket, err3 := c.Query("ticket")
	when, err4 := c.Query("when")
	switch err := errors.Join(err1, err2, err3, err4); {
	case err != nil:
		return nil, err
	case when != "":
		n, err := conditionform.ParseJSON([]byte(when))
		if err != nil {
			return nil, err
		}
		return draftOf(&conditions.Rule{When: n}), nil
	case ticket != "":
		return g.draftFromTicket(c, ticket)
	case name == "":
		d, err := g.draftFromTemplate(c, template)
		if err != nil || set.find(d.Name) == nil {
			return d, err
		}
		name = d.Name // the template is in use, and a second rule could not have the same name
	}
	r := set.find(name)
	if r == nil {
		return nil, errNoRule
	}
	d := draftOf(r)
	d.Original, d.Base = r.Name, fingerprint(*r)
	return d, nil
}

// submitted reads the editor's form.
func (g *Handlers) submitted(c *edge.Call) (*editorView, error) {
	f, err := c.Form()
	if err != nil {
		return nil, err
	}
	d, err := parseDraft(f.Values)
	if err != nil {
		return nil, err
	}
	set, err := g.load(c)
	if err != nil {
		return nil, err
	}
	return g.newEditor(c, d, set)
}

// DraftForm applies a button of the editor and updates the preview. It saves nothing. A request from htmx gets only
// the part of the page that it replaces.
func (g *Handlers) DraftForm(c *edge.Call) error {
	v, err := g.submitted(c)
	if err != nil {
		return err
	}
	v.Focus = v.When.Edit(c.Sent.Get("do"))
	part := string(c.Request.Header.Peek("HX-Target"))
	if part == "conditions" {
		return g.render(c, http.StatusOK, "builder conditions", web.View{Data: v})
	}
	if part == "effect" {
		v.Backtest = g.backtestDraft(c, v)
		return g.render(c, http.StatusOK, "builder effect part", web.View{Data: v})
	}

	v.Preview, err = g.evaluate(c, v.draft, v.set, domain.PreviewRequest{Key: c.Caller.User.String() + v.Session})
	if problem, ok := problemOf(err); ok {
		v.Preview.Problem = problem
	} else if domain.KindOf(err) == domain.Conflict && part != "" { // superseded
		c.SetStatusCode(http.StatusNoContent)
		return nil
	} else if err != nil {
		return err
	}
	if part == "preview" {
		return g.render(c, http.StatusOK, "builder preview", web.View{Data: v})
	}

	if v.Preview.Result != nil {
		v.Backtest = g.backtestDraft(c, v)
	}
	return g.showEditor(c, http.StatusOK, v)
}

// backtestDraft returns the effect of saving the editor's rule and turning it on. The rule needs neither a name nor
// passing tests yet.
func (g *Handlers) backtestDraft(c *edge.Call, v *editorView) *web.Backtest {
	set, err := g.load(c) // the editor's own set must stay as it is stored
	if err != nil {
		return web.FailedBacktest(err)
	}

	d := *v.draft
	d.Name = cmp.Or(d.Name, d.Original, "(draft)")
	if err := d.apply(set, new(true)); err != nil {
		return web.FailedBacktest(d.explain(err, set.index(d.Name)))
	}
	set.find(d.Name).Tests = nil

	change, err := g.BuilderChange(c, c.Slug(), d.Name, set.BuilderRules).Draft()
	if err != nil {
		return web.FailedBacktest(err)
	}
	return g.Backtest(c, c.Slug(), change)
}

// SaveForm saves the draft. A refused draft is shown again with everything that was typed.
func (g *Handlers) SaveForm(c *edge.Call) error {
	v, err := g.submitted(c)
	if err != nil {
		return err
	}
	var enabled *bool
	if state := c.Sent.Get("state"); state != "" {
		on := state == "on"
		enabled = &on
	}
	if enabled != nil && !*enabled {
		web.SkipBacktest(c) // a rule that stays off changes nothing
	}
	if v.Original == "" {
		auditRule(c, "create", v.Name)
	} else {
		auditRule(c, "edit", v.Name)
	}
	notice := "builder-on"
	index := 0
	if err = g.checkTests(c, v); err == nil {
		err = g.update(c, func(set *ruleSet) error {
			err := v.apply(set, enabled)
			if index = set.index(v.Name); err == nil && set.Rules[index].Disabled {
				notice = "builder-draft"
			} else if !set.JudgeStaff {
				notice = "builder-members"
			}
			return err
		})
	}
	if err == nil {
		return web.RedirectWithFlash(c, Path+v.Query, notice)
	}
	if conflict := new(editConflict); errors.As(err, &conflict) {
		v.Base, v.Theirs = fingerprint(conflict.theirs), newRuleView(c, c.Slug(), &conflict.theirs)
	}
	return g.RedisplayForm(c, v.explain(err, index), func(status int, f *web.FormErrors) error {
		v.Errors = f
		return g.showEditor(c, status, v)
	})
}

// checkTests warns once if the draft fails one of its tests. If the tests cannot run, the save goes ahead.
func (g *Handlers) checkTests(c *edge.Call, v *editorView) error {
	if _, err := v.rule(nil); err != nil || v.Warned || len(v.Preview.Tests) == 0 {
		return err
	}
	if p, _ := g.evaluate(c, v.draft, v.set, domain.PreviewRequest{TestsOnly: true}); p.Failing == 0 {
		return nil
	}
	v.Warned = true
	return domain.Errorf(domain.Conflict, "This rule fails some of its tests. Change the rule, or save again to keep it.")
}
