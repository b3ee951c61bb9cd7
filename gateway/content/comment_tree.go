package content

import (
	"ticketing/api"
	"ticketing/domain"
	"ticketing/gateway/edge"
)

// treeRequest reads ?sort=, ?limit=, ?comment= and ?branch=.
func treeRequest(c *edge.Call) (r domain.TreeRequest, err error) {
	sort, err := c.Query("sort")
	if err != nil {
		return r, err
	}
	if r.Order, err = domain.ParseCommentOrder(sort); err != nil {
		return r, err
	}
	if r.Limit, err = c.Limit(); err != nil {
		return r, err
	}
	if r.Focus, err = queryID(c, "comment"); err != nil {
		return r, err
	}
	r.Branch, err = queryID(c, "branch")
	return r, err
}

// queryID reads an optional ID from the query string.
func queryID(c *edge.Call, name string) (domain.ID, error) {
	text, err := c.Query(name)
	if err != nil || text == "" {
		return domain.ID{}, err
	}
	id, err := domain.ParseID(text)
	if err != nil {
		return id, domain.InvalidField(name, "This is not a valid ID.")
	}
	return id, nil
}

// Tree reads a page of a post's comment tree. It takes the cursor from ?cursor=, and seals the cursors of the page.
func (g *Handlers) Tree(c *edge.Call, post domain.ID, r domain.TreeRequest) (domain.TreePage, error) {
	scope := "tree/" + post.String()
	page, err := c.Page(scope)
	if err != nil {
		return domain.TreePage{}, err
	}
	r.After = page.After
	t, err := g.Services.Forum.Tree(c.Context(), c.Viewer(), post, r)
	if err != nil && t.Post.Post.ID == post { // the post was found, but not the branch
		return t, domain.Wrap("gateway.Tree", err)
	}
	if err := g.refreshPost(c, post, &t.Post.Post, err); err != nil {
		return t, err
	}
	t.Previous = c.Next(scope, t.Previous)
	t.Next = c.Next(scope, t.Next)
	likes := g.completePosts(c, &t.Post.Post, t.MergedPosts)
	for i := range t.Rows {
		row := &t.Rows[i]
		likes.mark(&row.Comment)
		row.Cursor = c.Next(scope, row.Cursor)
	}
	return t, likes.err
}

// GetTree responds with a page of a post's comment tree.
func (g *Handlers) GetTree(c *edge.Call) error {
	post, err := c.ID("post")
	if err != nil {
		return err
	}
	r, err := treeRequest(c)
	if err != nil {
		return err
	}
	t, err := g.Tree(c, post, r)
	if err != nil {
		return err
	}
	out := api.CommentTree{
		Post:         edge.FeedPostOf(&t.Post),
		Rows:         make([]api.TreeRow, len(t.Rows)),
		BranchID:     t.Branch,
		Previous:     t.Previous,
		Next:         t.Next,
		Unread:       t.Unread,
		ReadUpTo:     t.ReadUpTo,
		PageReadUpTo: t.PageReadUpTo,
		MergedPosts:  edge.PostsOf(t.MergedPosts),
	}
	for i := range t.Rows {
		out.Rows[i] = TreeRowOf(&t.Rows[i])
	}
	return c.Reply(200, &out)
}

// TreeRowOf converts a row of a comment tree for the API.
func TreeRowOf(row *domain.TreeRow) api.TreeRow {
	out := api.TreeRow{Depth: row.Depth, ReplyCount: row.Replies, Unread: row.Unread}
	switch {
	case row.More > 0:
		out.More = &api.MoreReplies{ParentID: row.Comment.Parent, Count: row.More, Cursor: row.Cursor}
	case row.Placeholder:
		out.Placeholder = &domain.GoneComment{ID: row.Comment.ID, Parent: row.Comment.Parent}
	default:
		out.Comment = new(edge.CommentOf(&row.Comment))
	}
	return out
}
