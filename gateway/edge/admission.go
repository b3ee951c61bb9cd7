package edge

import (
	"cmp"
	"context"
	"slices"
	"strings"

	"ticketing/domain"
)

// admit resolves the request's space, and refuses a caller who lacks the route's Access in that space.
func (g *Edge) admit(c *Call) error {
	a := c.Route.Access
	if c.Route.Where == Anywhere && a > User {
		r, err := c.AccessibleSpaces(a)
		if err == nil && !r.Any() {
			err = domain.Errorf(domain.Forbidden, "")
		}
		return err
	}

	err := g.locate(c)
	switch closed := domain.KindOf(err) == domain.NotFound; {
	case err != nil && !closed && c.deletesOutsideTokenSpace():
		c.Outsider = true
		return nil
	case err != nil && !closed:
		return err
	case closed && c.Caller == nil && c.Route.Page: // the visitor may be a member
		return unauthorized()
	case closed && c.Caller != nil && c.Caller.home != "" && banOf(err) == nil:
		return err
	case a > User && !a.grants(c.Caller.Roles):
		return domain.Errorf(domain.Forbidden, "")
	case closed && c.Route.Where == OfTicket, closed && c.deletesInThread(), closed && c.mayReplayOutside():
		c.Outsider = true
		return nil
	case banOf(err) != nil:
		return c.refuseBanned(banOf(err))
	case closed && c.Route.Where == OfPost:
		return NotFound()
	}
	return err
}

// deletesInThread reports whether a request deletes something in a thread, or asks for the form that does.
func (c *Call) deletesInThread() bool {
	return c.Route.Where == OfPost && (c.IsDelete() || strings.HasSuffix(c.Route.Pattern, "/delete"))
}

// deletesOutsideTokenSpace reports whether a restricted token deletes something in a thread that has left its space.
func (c *Call) deletesOutsideTokenSpace() bool {
	post, _ := c.ID("post")
	return c.deletesInThread() && c.leftTokenSpace(post)
}

// locate resolves the request's space according to [Route.Where].
func (g *Edge) locate(c *Call) (err error) {
	slug := domain.FirstSpace
	switch c.Route.Where {
	case Anywhere:
		return nil
	case InPath:
		name, _ := c.UserValue("space").(string)
		slug = strings.Clone(name) // fasthttp reuses the path's buffer
	case InQuery:
		slug, err = c.spaceInQuery()
	case OfPost:
		if c.Excluded() { // also in the default space, which anybody can enter
			return errNoSpace()
		}
		slug, err = g.spaceOfPost(c)
	case OfTicket, OfKey, OfWebhook:
		slug, err = g.spaceOfResource(c)
	case OfBulkAction:
		slug, err = g.spaceOfBulkAction(c)
	}

	if domain.KindOf(err) == domain.NotFound && (c.Caller == nil || c.Caller.home == "") {
		return nil // the handler reports which resource is missing
	}
	if err != nil {
		return domain.Wrap("gateway.locate", err)
	}
	if slug == domain.FirstSpace && g.Private() && c.Route.readsItsSpace() {
		if _, _, err := g.visit(c.Context(), c.Self(), slug); err != nil {
			return err
		}
	}
	return c.enter(slug)
}

// readsItsSpace reports whether a request is only for those who may read its space, even if that is the default space.
func (r *Route) readsItsSpace() bool {
	return r.Where == OfPost || (r.Where != OnServer && !r.NonMembers)
}

// spaceOfPost reads the post's space from the read model, or from the posts service if the post is too recent.
func (g *Edge) spaceOfPost(c *Call) (string, error) {
	id, err := c.ID("post")
	if err != nil {
		return "", err
	}
	if slug, known, err := g.Services.Query.SpaceOf(id); known || err != nil {
		return slug, err
	}
	p, err := g.Services.Posts.Post(c.Context(), id)
	return p.Space, err
}

// spaceOfBulkAction returns the space of the bulk action in the path, unless the request or its API key names a space.
func (g *Edge) spaceOfBulkAction(c *Call) (string, error) {
	slug, err := c.spaceInQuery()
	if err != nil || slug != "" || len(c.QueryArgs().Peek("space")) > 0 || !g.AnySpace() {
		return slug, err
	}
	id, err := c.ID("id")
	if err != nil {
		return "", err
	}
	a, err := g.Services.Investigations.BulkAction(c.Context(), id)
	return a.Search.Space, err
}

// spaceOfResource returns the space of a ticket, API key or webhook. It skips the lookup, and returns the default
// space, if no space role could add to the caller's server roles.
func (g *Edge) spaceOfResource(c *Call) (string, error) {
	if c.IsOperator() {
		return domain.FirstSpace, nil
	}
	if roles, err := c.Memberships(); err != nil || len(roles) == 0 {
		return domain.FirstSpace, err
	}
	return g.lookUpSpace(c)
}

// lookUpSpace returns the space of the ticket, key or webhook in the path.
func (g *Edge) lookUpSpace(c *Call) (string, error) {
	id, err := c.ID("id")
	if err != nil {
		return "", err
	}

	switch c.Route.Where {
	case OfKey:
		all, err := g.Services.Programs.APIKeys(c.Context())
		if i := slices.IndexFunc(all, func(k domain.APIKey) bool { return k.ID == id }); i >= 0 {
			return all[i].Space, nil
		}
		return "", cmp.Or(err, NotFound())
	case OfWebhook:
		all, err := g.Services.Webhooks.Webhooks(c.Context())
		if i := slices.IndexFunc(all, func(w domain.Webhook) bool { return w.ID == id }); i >= 0 {
			return all[i].Space, nil
		}
		return "", cmp.Or(err, NotFound())
	}

	t, err := g.Services.Tickets.Ticket(c.Context(), id)
	return t.Space, err
}

// visibleHints filters hints by the stream owner's current access to each space.
func (g *Edge) visibleHints(s *Stream, hints []domain.Hint) []domain.Hint {
	who := s.Caller
	if who.User.IsZero() {
		who = nil
	}

	ctx, cancel := context.WithTimeout(s.Ctx, g.Config.RequestTimeout)
	defer cancel()

	known := map[string]*domain.SpaceAccess{} // nil for a space that is closed
	return slices.DeleteFunc(hints, func(h domain.Hint) bool {
		if h.Space == domain.FirstSpace && h.IsPersonal() { // about any space
			return s.Caller.home != ""
		}

		in, ok := known[h.Space]
		if !ok {
			if space, there, err := g.visit(ctx, who, h.Space); err == nil {
				in = new(g.accessTo(space, there))
			}
			known[h.Space] = in
		}
		if in == nil || (h.Staff && !in.Moderates) {
			return true
		}
		return h.Kind == domain.HintFeed && h.ID != g.ThreadOf(s.post).Root && g.LeavesOut(*in, h.ID)
	})
}

// checkSpaceRoles returns the reason to end a stream that was opened with roles in a space, or nil if the roles are
// unchanged.
func (g *Edge) checkSpaceRoles(s *Stream) error {
	if s.there == nil || s.there.Space == "" {
		return nil
	}
	ctx, cancel := context.WithTimeout(s.Ctx, g.Config.RequestTimeout)
	defer cancel()
	switch _, now, err := g.visit(ctx, s.Caller, s.there.Space); {
	case domain.KindOf(err) == domain.Unavailable:
		return errStopping
	case err != nil || now.Roles != s.there.Roles:
		return errRolesChanged
	}
	return nil
}
