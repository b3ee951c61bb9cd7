package models

import (
	"net/http"
	"net/url"
	"slices"
	"strings"

	"ticketing/api"
	"ticketing/domain"
	"ticketing/gateway/edge"
	"ticketing/gateway/web"
)

const listPath = "/moderation/models"

// ListPage shows all endpoints with their status.
func (g *Handlers) ListPage(c *edge.Call) error {
	all, err := g.endpoints(c)
	if err != nil {
		return err
	}
	view := web.View{Title: "External models", Assets: []string{"models.css"}, Data: all}
	return g.Render(c, http.StatusOK, "models.html", view)
}

// editor is the page on which an endpoint is registered, changed, tested and tried.
type editor struct {
	Saved   *domain.ModelEndpoint // nil for a new endpoint
	Form    form
	Bands   []bandRow
	Plugins []string
	Spaces  []domain.Space
	Here    string
	Query   string // that selects the saved endpoint

	Answer *domain.ModelAnswer
	trialPanel
}

// trialPanel is the state of a trial on a page.
type trialPanel struct {
	TrialURL    string // receives each step
	Trial       *api.ModelTrial
	PanelFaults map[string]*web.FormErrors
	Paused      bool // the trial does not continue by itself
}

// openEditor finds the endpoint that the query names, if any, and reads the form if one was sent.
func (g *Handlers) openEditor(c *edge.Call) (*editor, error) {
	name, err := c.Query("name")
	if err != nil {
		return nil, err
	}
	e := &editor{Form: formOf(&domain.ModelEndpoint{ModelSettings: domain.DefaultModelSettings()})}
	if name != "" {
		saved, err := g.find(c, name)
		if err != nil {
			return nil, err
		}
		e.Saved, e.Form, e.Query = &saved, formOf(&saved), "?name="+url.QueryEscape(name)
	}
	e.Here = listPath + "/edit" + e.Query
	e.TrialURL = listPath + "/trial" + e.Query
	if c.IsPost() {
		sent, err := c.Form()
		if err != nil {
			return nil, err
		}
		e.Form = form{sent.Values}
	}
	return e, nil
}

func (e *editor) draft() domain.ModelDraft {
	if e.Saved == nil {
		return e.Form.draft("")
	}
	return e.Form.draft(e.Saved.Name)
}

func (g *Handlers) showEditor(c *edge.Call, status int, e *editor, faults *web.FormErrors) (err error) {
	if e.Spaces, err = c.Spaces(); err != nil {
		return err
	}
	set, err := g.Services.Plugins.RuleSet(c.Context())
	if err != nil {
		return domain.Wrap("gateway.modelEditor", err)
	}
	for i := range set.Rules {
		e.Plugins = append(e.Plugins, set.Rules[i].Name)
	}
	e.Bands = e.Form.bands()
	for _, row := range e.Bands {
		e.Plugins = append(e.Plugins, row.Plugin)
	}
	slices.Sort(e.Plugins)
	e.Plugins, e.Bands = slices.Compact(e.Plugins), append(e.Bands, bandRow{Min: "30", Max: "95"})
	view := web.View{Title: "External model", Errors: faults, Assets: []string{"models.css"}, Data: e}
	return g.Render(c, status, "model_edit.html", view)
}

// EditorPage shows a saved endpoint, or the defaults for a new one.
func (g *Handlers) EditorPage(c *edge.Call) error {
	e, err := g.openEditor(c)
	if err != nil {
		return err
	}
	return g.showEditor(c, http.StatusOK, e, nil)
}

// SaveForm registers or changes an endpoint.
func (g *Handlers) SaveForm(c *edge.Call) error {
	e, err := g.openEditor(c)
	if err != nil {
		return err
	}
	cmd := domain.SaveModelEndpoint{ModelDraft: e.draft(), New: e.Saved == nil}
	if cmd.New {
		cmd.Name = strings.TrimSpace(e.Form.Get("name"))
	} else if cmd.IfMatch, err = edge.FormVersion(c.Sent); err != nil {
		return err
	}
	saved, err := g.save(c, cmd)
	if domain.KindOf(err) == domain.Precondition {
		e.Form.Set("version", formOf(e.Saved).Get("version"))
		err = domain.Errorf(domain.Precondition,
			"This model was changed while you were editing it. Save again to overwrite that change.")
	}
	if err != nil {
		return g.RedisplayForm(c, err, func(status int,
			f *web.FormErrors) error {
			return g.showEditor(c, status, e, f)
		})
	}
	return web.RedirectWithFlash(c, listPath+"/edit?name="+saved.Name, "edited")
}

// DeleteForm removes an endpoint.
func (g *Handlers) DeleteForm(c *edge.Call) error {
	f, err := c.Form()
	if err == nil {
		err = g.delete(c, f.Get("endpoint"))
	}
	if err != nil {
		return err
	}
	return web.RedirectWithFlash(c, g.Back(c, listPath), "deleted")
}

// TestForm shows the editor with the answer to its sample text.
func (g *Handlers) TestForm(c *edge.Call) error {
	return g.try(c, "test", func(e *editor) error {
		answer, err := g.test(c, e.draft(), e.Form.Get("text"), "")
		if err == nil {
			e.Answer = &answer
		}
		return err
	})
}

// TrialForm starts, continues or pauses a policy trial, and shows the editor with the result so far.
func (g *Handlers) TrialForm(c *edge.Call) error {
	return g.try(c, "trial", func(e *editor) error { return g.advanceTrial(c, &e.trialPanel, e.draft(), e.Form) })
}

// advanceTrial runs the step that a form asks for, and puts the result so far into the panel.
func (g *Handlers) advanceTrial(c *edge.Call, panel *trialPanel, draft domain.ModelDraft, f form) error {
	step := f.Get("step")
	cursor := f.Get("cursor")
	if step == "start" {
		cursor = ""
	}
	if t, err := parseCursor(cursor); err == nil { // stays on the page if this step fails
		if before, err := t.report(); err == nil {
			panel.Trial = &before
			panel.Paused = true
		}
	}
	if step == "pause" {
		return nil
	}

	result, err := g.stepTrial(c, draft, number(f.Get("size")), cursor)
	if err == nil {
		panel.Trial = &result
		panel.Paused = false
	}
	return err
}

// try runs an action that saves nothing, and shows the editor with the result or the faults in a panel.
func (g *Handlers) try(c *edge.Call, panel string, action func(*editor) error) error {
	e, err := g.openEditor(c)
	if err != nil {
		return err
	}
	if !c.Resumed() { // a form that was restored after signing in is only shown
		err = action(e)
	}
	if err == nil {
		return g.showEditor(c, http.StatusOK, e, nil)
	}
	return g.RedisplayForm(c, err, func(status int, f *web.FormErrors) error {
		e.PanelFaults = map[string]*web.FormErrors{panel: f}
		return g.showEditor(c, status, e, nil)
	})
}
