package content

import (
	"cmp"
	"net/http"
	"slices"
	"strconv"

	"ticketing/api"
	"ticketing/domain"
	"ticketing/gateway/edge"
	"ticketing/gateway/web"
)

// item reads the post or comment with an ID, as the caller may see it.
func (g *Handlers) item(c *edge.Call, id domain.ID) (domain.SearchHit, error) {
	post, err := g.Post(c, id)
	if domain.KindOf(err) != domain.NotFound {
		return domain.SearchHit{Post: &post}, err
	}
	comment, err := g.Comment(c, id)
	if domain.KindOf(err) == domain.NotFound {
		err = edge.NotFound() // the same for what is hidden and what does not exist
	}
	return domain.SearchHit{Comment: &comment}, err
}

// A savedItem is a bookmark with its item, which is zero if the caller can no longer see it.
type savedItem struct {
	domain.Bookmark
	domain.SearchHit
}

// savedItems reads a page of the caller's bookmarks, newest first. The cursor is the number of older bookmarks.
func (g *Handlers) savedItems(c *edge.Call) (items []savedItem, page domain.Page, next string, err error) {
	const list = "bookmarks"
	page, err = c.Page(list)
	if err != nil {
		return nil, page, "", err
	}
	all, err := c.Bookmarks()
	if err != nil {
		return nil, page, "", err
	}
	if older, err := strconv.Atoi(page.After); err == nil {
		all = all[:min(older, len(all))]
	}
	if older := len(all) - cmp.Or(page.Limit, domain.DefaultLimit); older > 0 {
		all = all[older:]
		next = c.Next(list, strconv.Itoa(older))
	}
	for _, b := range slices.Backward(all) {
		hit, err := g.item(c, b.Item)
		if kind := domain.KindOf(err); kind == domain.NotFound || kind == domain.Forbidden {
			hit = domain.SearchHit{}
		} else if err != nil {
			return nil, page, "", err
		}
		items = append(items, savedItem{b, hit})
	}
	return items, page, next, nil
}

// ListBookmarks responds with the caller's bookmarks.
func (g *Handlers) ListBookmarks(c *edge.Call) error {
	items, _, next, err := g.savedItems(c)
	if err != nil {
		return err
	}

	out := api.List[api.Bookmark]{Items: make([]api.Bookmark, len(items)), Next: next}
	for i, s := range items {
		out.Items[i] = api.Bookmark{ID: s.Item, CreatedAt: s.At}
		if post := s.SearchHit.Post; post != nil {
			listed, _ := g.Services.Query.Thread(c.Context(), c.Viewer(), post.ID, domain.Page{Limit: 1}) // for the counts
			g.addThreadState(c, post, &listed.Post.Post)
			out.Items[i].Post = new(edge.PostOf(post, listed.Post.Comments))
		} else if s.Comment != nil {
			if _, err := g.addLikes(c, s.Comment); err != nil {
				return err
			}
			out.Items[i].Comment = new(edge.CommentOf(s.Comment))
		}
	}
	return c.Reply(200, &out)
}

// AddBookmark bookmarks the post or comment in the path.
func (g *Handlers) AddBookmark(c *edge.Call) error {
	id, meta, err := c.Command(nil)
	if err == nil {
		_, err = g.setBookmark(c, domain.SetBookmark{Meta: meta, Item: id, Saved: true})
	}
	return c.NoContent(err)
}

// RemoveBookmark removes a bookmark, even if the caller can no longer see its item.
func (g *Handlers) RemoveBookmark(c *edge.Call) error {
	id, meta, err := c.Command(nil)
	if err == nil {
		_, err = g.setBookmark(c, domain.SetBookmark{Meta: meta, Item: id})
	}
	return c.NoContent(err)
}

// BookmarkForm adds a bookmark and returns to its item, or removes one and shows the others.
func (g *Handlers) BookmarkForm(c *edge.Call, f *edge.Form) error {
	id, err := c.ID("id")
	if err != nil {
		return err
	}
	path, err := g.setBookmark(c, domain.SetBookmark{Meta: c.FreshMeta(), Item: id, Saved: f.Get("on") == "1"})
	return toggled(c, err, cmp.Or(path, "/bookmarks"))
}

// setBookmark completes and sends the command. For a new bookmark, it returns the path of the item's page.
func (g *Handlers) setBookmark(c *edge.Call, cmd domain.SetBookmark) (path string, err error) {
	cmd.User = c.Caller.User
	if cmd.Saved {
		hit, err := g.item(c, cmd.Item)
		if err != nil {
			return "", err
		}
		cmd.Post = cmd.Item
		path = "/posts/" + cmd.Item.String()
		if hit.Comment != nil {
			cmd.Post = hit.Comment.Post
			path = web.LinkToComment(hit.Comment.Post, cmd.Item)
		}
	}
	position, err := g.Services.ProfileEdits.SetBookmark(c.Context(), cmd)
	if err != nil {
		return "", domain.Wrap("gateway.setBookmark", err)
	}
	c.SetPosition(position)
	c.AwaitVisible(position)
	return path, nil
}

// bookmarkRow is a row of the bookmarks page.
type bookmarkRow struct {
	Item   domain.ID
	Result *searchResult // nil if the item is not available
}

// BookmarksPage shows the caller's bookmarks.
func (g *Handlers) BookmarksPage(c *edge.Call) error {
	items, page, next, err := g.savedItems(c)
	if err != nil {
		return err
	}
	spaces, err := c.Spaces()
	if err != nil {
		return err
	}
	rows := make([]bookmarkRow, len(items))
	labels := spaceLabels(spaces)
	for i, s := range items {
		rows[i].Item = s.Item
		if s.SearchHit != (domain.SearchHit{}) {
			rows[i].Result = &g.searchResults(c, []domain.SearchHit{s.SearchHit}, labels)[0]
		}
	}
	v := web.View{Title: "Bookmarks", Assets: []string{"forum.css"}, Data: rows}
	web.Links(c, &v, "/bookmarks", page, next)
	return g.Render(c, http.StatusOK, "bookmarks.html", v)
}
