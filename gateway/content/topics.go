package content

import (
	"slices"

	"ticketing/api"
	"ticketing/domain"
	"ticketing/gateway/edge"
)

// spaceScope covers only the request's space.
func spaceScope(c *edge.Call) domain.Scope {
	v := c.Viewer()
	return domain.Scope{Viewer: v.ID, Spaces: []domain.SpaceAccess{{Slug: c.Slug(), Moderates: v.Moderates}}}
}

// forumScope covers the default space and every other space that the caller can read and that has topics. It also
// returns those other spaces, sorted by slug.
func (g *Handlers) forumScope(c *edge.Call) (scope domain.Scope, spaces []domain.Space, err error) {
	self := c.Self().Viewer()
	var roles map[string]domain.Roles
	if g.AnySpace() {
		if spaces, err = c.Spaces(); err != nil {
			return scope, nil, err
		}
		if roles, err = c.Memberships(); err != nil {
			return scope, nil, err
		}
	}
	spaces = slices.DeleteFunc(spaces, func(s domain.Space) bool { return !g.Services.Forum.HasTopics(s.Slug) })
	scope = domain.Scope{Viewer: self.ID, Spaces: make([]domain.SpaceAccess, 0, len(spaces)+1)}
	if _, err := c.In(domain.FirstSpace); err == nil { // it is closed only to another space's API key
		scope.Spaces = append(scope.Spaces, domain.SpaceAccess{Moderates: self.Moderates})
	}
	for i := range spaces {
		slug := spaces[i].Slug
		scope.Spaces = append(scope.Spaces,
			domain.SpaceAccess{Slug: slug, Moderates: self.Moderates || roles[slug].Moderates()})
	}
	return scope, spaces, nil
}

// topics reads the page of a topic list that ?category=, ?tag=, ?cursor= and ?limit= select, and seals its cursor.
func (g *Handlers) topics(c *edge.Call, scope domain.Scope, active bool) (domain.TopicPage, error) {
	tag, possible, err := tagFilter(c)
	if err != nil || !possible {
		return domain.TopicPage{}, err
	}
	category, err := c.CategoryInQuery()
	if err != nil {
		return domain.TopicPage{}, err
	}
	if tag != "" && category.Slug != "" {
		return domain.TopicPage{}, domain.InvalidField("category", "Filter by either a tag or a category.")
	}

	list := "topics/" + placeKey(c.Slug(), category.Slug) + "/" + feedScope(active)
	if tag != "" {
		list = "tags/" + c.Slug() + "/" + tag
	}
	page, err := c.Page(list)
	if err != nil {
		return domain.TopicPage{}, err
	}
	page.Active = active
	page.Unread = onlyUnread(c)
	page.Tag = tag
	page.Category = category.Slug
	found, err := g.Services.Forum.Topics(c.Context(), scope, page)
	found.Next = c.Next(list, found.Next)
	hasMarkers := g.HasFormat(domain.Format6)
	for i := range found.Topics {
		c.ApplyAutoLock(&found.Topics[i].Post)
		if !hasMarkers {
			found.Topics[i].Unread = domain.UnreadState{}
		}
	}
	return found, domain.Wrap("gateway.topics", err)
}

// ListTopics responds with the topics of the space that ?space= names, or else of all that the caller can read.
func (g *Handlers) ListTopics(c *edge.Call) error {
	sort, err := c.Query("sort")
	if err != nil {
		return err
	}
	if sort != "" && sort != "newest" && sort != "active" {
		return domain.InvalidField("sort", "Sort by newest or active.")
	}
	if sort == "active" && len(c.QueryArgs().Peek("tag")) > 0 {
		return domain.InvalidField("sort", "The topics with a tag can only be sorted by newest.")
	}
	scope := spaceScope(c)
	if len(c.QueryArgs().Peek("space")) == 0 {
		if scope, _, err = g.forumScope(c); err != nil {
			return err
		}
	}
	found, err := g.topics(c, scope, sort == "active")
	if err != nil {
		return err
	}
	out := api.List[api.Topic]{Items: make([]api.Topic, len(found.Topics)), Next: found.Next}
	for i := range found.Topics {
		t := &found.Topics[i]
		out.Items[i] = api.Topic{Post: edge.FeedPostOf(&t.FeedPost), Participants: t.Participants, Unread: t.Unread}
	}
	return c.Reply(200, &out)
}
