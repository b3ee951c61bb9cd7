package embed

import (
	"net/http"
	"net/url"
	"regexp"
	"strings"

	"ticketing/api"
	"ticketing/domain"
	"ticketing/gateway/edge"
	"ticketing/gateway/web"
)

// linksView is the data of the page on which moderators link and merge a thread.
type linksView struct {
	api.ThreadPages
	Post       domain.Post
	Threads    []domain.FeedPost // those merged into it
	Embeddable bool
	Form       url.Values
}

// LinksPage shows the pages and the merges of a thread. With ?comment=, it redirects to that comment on its page, for
// emails that must not contain the page's path.
func (g *Handlers) LinksPage(c *edge.Call) error {
	post, err := g.moderatedThread(c)
	if err != nil {
		return err
	}
	if comment, err := domain.ParseID(string(c.QueryArgs().Peek("comment"))); err == nil {
		if page := g.HostPageForStaff(c.Context(), post.ID, comment); page != nil {
			return c.SeeOther(page.URL)
		}
	}
	return g.showLinks(c, http.StatusOK, &post, nil)
}

func (g *Handlers) showLinks(c *edge.Call, status int, post *domain.Post, f *web.FormErrors) (err error) {
	v := linksView{Post: *post, Embeddable: len(g.EmbedSettings(c.Space).Origins) > 0}
	if v.ThreadPages, err = g.pagesOf(c, post.ID); err != nil {
		return err
	}
	if len(v.Merged) > 0 {
		listed, err := g.Services.Query.Feed(c.Context(), c.Viewer(), domain.Page{Space: c.Slug(), IDs: v.Merged})
		v.Threads = listed.Posts
		if err != nil {
			return domain.Wrap("embed.showLinks", err)
		}
	}
	if c.Sent != nil {
		v.Form = c.Sent.Values
	}
	return g.Render(c, status, "thread_pages.html",
		web.View{Title: "Link or merge", Assets: []string{"embed_admin.css"}, Errors: f, Data: &v})
}

// LinksForm handles all forms of [Handlers.LinksPage].
func (g *Handlers) LinksForm(c *edge.Call, f *edge.Form) error {
	post, err := g.moderatedThread(c)
	if err != nil {
		return err
	}
	if err := g.applyLinksForm(c, &post, f); err != nil {
		return g.RedisplayForm(c, err, func(status int,
			f *web.FormErrors) error {
			return g.showLinks(c, status, &post, f)
		})
	}
	return web.RedirectWithFlash(c, threadPath(g.Services.Pages.MergedInto(post.ID))+"/pages", "noted")
}

// threadReference matches a thread's ID, alone or in a link to the thread.
var threadReference = regexp.MustCompile(`(?:^|/posts/)([0-9a-z]{26})(?:$|[/?#])`)

func (g *Handlers) applyLinksForm(c *edge.Call, post *domain.Post, f *edge.Form) error {
	switch {
	case f.Values.Has("remove"):
		id, err := f.ID("remove")
		if err != nil {
			return err
		}
		return g.removePage(c, post, id)
	case f.Values.Has("unmerge"):
		id, err := f.ID("unmerge")
		if err != nil || g.Services.Pages.MergedInto(id) != g.Services.Pages.MergedInto(post.ID) {
			return err // or it is separate already
		}
		return g.unmerge(c, id)
	case f.Values.Has("into"):
		var into domain.ID
		match := threadReference.FindStringSubmatch(strings.TrimSpace(f.Get("into")))
		if match == nil || into.UnmarshalText([]byte(match[1])) != nil {
			return domain.InvalidField("into", "Enter the link to a topic on this server.")
		}
		return g.merge(c, post, into)
	}
	return g.addPage(c, post, api.EmbedPage{URL: f.Get("url"), Key: f.Get("key")})
}
