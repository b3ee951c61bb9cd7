// Package sample loads and removes the sample community, with which a newcomer tries a development server.
//
// It stores no state of its own. The IDs of the content follow from their positions, and loading fills in only the
// settings that are empty. Removing therefore clears whatever still has the sample's value, and leaves the rest to the
// owner.
package sample

import (
	"ticketing/domain"
	"ticketing/gateway/edge"
	"ticketing/gateway/sample/community"
	"ticketing/gateway/web"
)

// Handlers serves the forms that load and remove the sample.
type Handlers struct{ *web.Web }

// New returns the handlers.
func New(w *web.Web) *Handlers { return &Handlers{w} }

// Routes returns the routes that this package serves.
func (g *Handlers) Routes() []edge.Route {
	return []edge.Route{
		{Method: "POST", Pattern: "/sample", Handler: g.Load, Page: true, Access: edge.Operator,
			Audit: "sample.load", Timeout: edge.ImportExpiry},
		{Method: "POST", Pattern: "/sample/remove", Handler: g.Remove, Page: true, Access: edge.Operator,
			Audit: "sample.remove", Timeout: edge.ImportExpiry},
	}
}

// Load creates the sample, unless it is there already. It exists only in development mode.
func (g *Handlers) Load(c *edge.Call) error {
	if !g.Config.Dev {
		return edge.NotFound()
	}

	number, loaded, err := currentCopy(c.Context(), g.Services.Posts)
	if err == nil && !loaded {
		err = g.load(c, number)
	}
	if err != nil {
		return domain.Wrap("sample.Load", err)
	}
	return web.RedirectWithFlash(c, "/", "sample-loaded")
}

// load creates the first topic before it changes the look or the rules, so that an interrupted load can be removed.
func (g *Handlers) load(c *edge.Call, number copyNumber) error {
	topics, err := community.Topics()
	if err != nil {
		return err
	}
	slugs, err := g.addCategories(c)
	if err != nil {
		return err
	}

	l := newLoader(c, number, slugs)
	if err := l.addTopic(0, &topics[0], c.At); err != nil {
		return err
	}
	if err := g.addLook(c); err != nil {
		return err
	}
	if err := g.addScript(c); err != nil {
		return err
	}
	if err := g.addPriceRule(c, slugs[community.Market]); err != nil {
		return err
	}
	return l.addOtherTopics(topics)
}

// Remove deletes the sample. It also works outside development mode, for data that began as a development server's.
func (g *Handlers) Remove(c *edge.Call) error {
	number, loaded, err := currentCopy(c.Context(), g.Services.Posts)
	if err == nil && !loaded && !g.Config.Dev {
		return edge.NotFound()
	}
	if err == nil && loaded {
		err = g.remove(c, number)
	}
	if err != nil {
		return domain.Wrap("sample.Remove", err)
	}
	return web.RedirectWithFlash(c, "/", "sample-removed")
}

// remove deletes the first topic after the look and the rules, so that an interrupted removal can be repeated.
func (g *Handlers) remove(c *edge.Call, number copyNumber) error {
	topics, err := community.Topics()
	if err != nil {
		return err
	}
	if err := g.removePriceRule(c); err != nil {
		return err
	}
	if err := g.removeScript(c); err != nil {
		return err
	}
	if err := g.removeLook(c); err != nil {
		return err
	}
	if err := removeTopics(c, number, topics); err != nil {
		return err
	}
	return g.removeCategories(c)
}
