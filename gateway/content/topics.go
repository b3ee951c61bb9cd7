package content

import (
	"ticketing/api"
	"ticketing/domain"
	"ticketing/gateway/edge"
)

// spaceScope covers only the request's space.
func spaceScope(c *edge.Call) domain.Scope {
	scope := domain.Scope{Viewer: c.Viewer().ID}
	if c.CanRead(c.Slug()) { // a page of the whole server can name the default space
		scope.Spaces = []domain.SpaceAccess{c.Access()}
	}
	return scope
}

func (g *Handlers) hasListedTopics(in domain.SpaceAccess) bool {
	return g.Services.Forum.HasTopics(in.Slug) && !g.Services.Forum.HasOnlyPages(in)
}

// forumScope covers the default space and every other space that the caller can read and that has topics. It also
// returns those other spaces, sorted by slug.
func (g *Handlers) forumScope(c *edge.Call) (scope domain.Scope, spaces []domain.Space, err error) {
	var roles map[string]domain.Roles
	if g.AnySpace() {
		if spaces, err = c.Spaces(); err != nil {
			return scope, nil, err
		}
		if roles, err = c.Memberships(); err != nil {
			return scope, nil, err
		}
	}

	scope = domain.Scope{Viewer: c.Self().Viewer().ID, Spaces: make([]domain.SpaceAccess, 0, len(spaces)+1)}
	if c.CanRead(domain.FirstSpace) {
		scope.Spaces = append(scope.Spaces, c.AccessTo(nil, 0))
	}
	withTopics := spaces[:0]
	for i := range spaces {
		if in := c.AccessTo(&spaces[i], roles[spaces[i].Slug]); g.hasListedTopics(in) {
			scope.Spaces = append(scope.Spaces, in)
			withTopics = append(withTopics, spaces[i])
		}
	}
	return scope, withTopics, nil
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
	for i := range found.Topics {
		c.ApplyAutoLock(&found.Topics[i].Post)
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
