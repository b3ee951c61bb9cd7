package models

import (
	"cmp"
	"encoding/json/v2"
	"net/http"
	"strings"

	"ticketing/api"
	"ticketing/domain"
	"ticketing/gateway/edge"
)

// applyChange returns the draft that results from setting the change's fields on top of base.
func applyChange(base domain.ModelSettings, change *api.ModelChange) (domain.ModelDraft, error) {
	draft := domain.ModelDraft{Name: change.Name, Secret: change.Secret}
	for _, layer := range []any{base, change} { // the two types have the same JSON names
		fields, err := json.Marshal(layer)
		if err == nil {
			err = json.Unmarshal(fields, &draft.Settings)
		}
		if err != nil {
			return draft, domain.Wrap("gateway.applyModelChange", err)
		}
	}
	s := &draft.Settings
	s.URL = strings.TrimSpace(s.URL)
	if s.Format == domain.ModelFormatChat && change.Policy == nil {
		s.Policy = cmp.Or(s.Policy, defaultPolicy)
	}
	return draft, nil
}

// draft applies a change to the saved endpoint that it names, or to the defaults if it names none.
func (g *Handlers) draft(c *edge.Call, change *api.ModelChange) (domain.ModelDraft, error) {
	if change.Name == "" {
		change.Secret = cmp.Or(change.Secret, new(""))
		return applyChange(domain.DefaultModelSettings(), change)
	}
	saved, err := g.find(c, change.Name)
	if err != nil {
		return domain.ModelDraft{}, err
	}
	return applyChange(saved.ModelSettings, change)
}

func reply(c *edge.Call, status int, e *domain.ModelEndpoint) error {
	c.SetETag(e.Version)
	return c.Reply(status, e)
}

// List returns all endpoints.
func (g *Handlers) List(c *edge.Call) error {
	all, err := g.endpoints(c)
	return c.Respond(api.List[domain.ModelEndpoint]{Items: all}, err)
}

// Get returns one endpoint.
func (g *Handlers) Get(c *edge.Call) error {
	name, err := c.PathName()
	if err != nil {
		return err
	}
	e, err := g.find(c, name)
	if err != nil {
		return err
	}
	return reply(c, http.StatusOK, &e)
}

// Create registers an endpoint.
func (g *Handlers) Create(c *edge.Call) error {
	var in api.ModelChange
	if err := c.JSON(&in); err != nil {
		return err
	}
	in.Secret = cmp.Or(in.Secret, new(""))
	draft, err := applyChange(domain.DefaultModelSettings(), &in)
	if err != nil {
		return err
	}
	e, err := g.save(c, domain.SaveModelEndpoint{ModelDraft: draft, New: true})
	if err != nil {
		return err
	}
	c.Response.Header.Set("Location", "/api/models/"+e.Name)
	return reply(c, http.StatusCreated, &e)
}

// Change updates the fields that the request has.
func (g *Handlers) Change(c *edge.Call) error {
	var in api.ModelChange
	name, err := c.NamedJSON(&in)
	if err != nil {
		return err
	}
	if in.Name = cmp.Or(in.Name, name); in.Name != name {
		return domain.InvalidField("name", "An endpoint cannot be renamed. Create a new one instead.")
	}
	version, given, err := c.OptionalIfMatch()
	if err != nil {
		return err
	}
	e, err := g.find(c, name)
	if err != nil {
		return err
	}
	if !given || version == domain.AnyMatch {
		version = e.Version // the omitted fields come from this version, and must not undo a concurrent change
	}
	draft, err := applyChange(e.ModelSettings, &in)
	if err != nil {
		return err
	}
	if e, err = g.save(c, domain.SaveModelEndpoint{ModelDraft: draft, IfMatch: version}); err != nil {
		return err
	}
	return reply(c, http.StatusOK, &e)
}

// Delete removes an endpoint.
func (g *Handlers) Delete(c *edge.Call) error {
	name, err := c.PathName()
	if err == nil {
		err = g.delete(c, name)
	}
	if err == nil {
		c.SetStatusCode(http.StatusNoContent)
	}
	return err
}

// Test returns a model's answer about one text.
func (g *Handlers) Test(c *edge.Call) error {
	var in api.NewModelTest
	if err := c.JSON(&in); err != nil {
		return err
	}
	draft, err := g.draft(c, &in.Endpoint)
	if err != nil {
		return err
	}
	if in.Locale != "" {
		if in.Locale, err = c.Locale(in.Locale); err != nil {
			return err
		}
	}
	answer, err := g.test(c, draft, in.Text, in.Locale)
	return c.Respond(&answer, err)
}

// Trial runs one step of a policy trial.
func (g *Handlers) Trial(c *edge.Call) error {
	var in api.NewModelTrial
	if err := c.JSON(&in); err != nil {
		return err
	}
	draft, err := g.draft(c, &in.Endpoint)
	if err != nil {
		return err
	}
	result, err := g.stepTrial(c, draft, cmp.Or(in.Size, defaultTrialSize), in.Cursor)
	return c.Respond(&result, err)
}
