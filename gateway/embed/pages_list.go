package embed

import (
	"cmp"
	"net/http"
	"net/url"
	"slices"
	"strconv"
	"strings"
	"time"

	"ticketing/api"
	"ticketing/domain"
	"ticketing/gateway/edge"
	"ticketing/gateway/legalnotices"
	"ticketing/gateway/web"
)

const pagesPerList = 50

// A pageRow is a page of another site, as the admin pages show it.
type pageRow struct {
	ID       domain.ID
	Space    string
	Title    string // empty until one is approved
	Comments uint32 // that are published
	ActiveAt time.Time
	Closed   bool
	Removed  bool          // its post was removed, which hides its comments
	Host     *api.HostPage // nil if no page of the site's origins shows it
}

func pageRowOf(c *edge.Call, page *domain.FeedPost) pageRow {
	post := page.Post
	c.ApplyAutoLock(&post)
	row := pageRow{
		ID:       post.ID,
		Space:    post.Space,
		Comments: page.Comments,
		ActiveAt: page.ActiveAt,
		Closed:   post.Locked(),
		Removed:  !post.Visible(),
	}
	if !edge.IsUntitled(&post) {
		row.Title = post.Title
	}
	return row
}

// pagesView is the data of the list of pages.
type pagesView struct {
	Text    string // of the search
	Pages   []pageRow
	Removed int
	Noticed []domain.Ticket // about the removed pages
}

// PagesPage lists the pages of the caller's sites, the most recently active first.
func (g *Handlers) PagesPage(c *edge.Call) error {
	text, err := c.Query("q")
	if err != nil {
		return err
	}
	all, err := g.findPages(c, text)
	if err != nil {
		return err
	}

	v := pagesView{Text: text}
	for _, row := range all {
		if row.Removed {
			v.Removed++
		}
	}
	if v.Noticed, err = g.noticeTickets(c, all...); err != nil {
		return err
	}
	from := min(c.QueryArgs().GetUintOrZero("from"), len(all))
	v.Pages = all[from:min(from+pagesPerList, len(all))]
	for i := range v.Pages {
		v.Pages[i].Host = g.HostPageForStaff(c.Context(), v.Pages[i].ID, domain.ID{})
	}

	view := web.View{Title: "Pages", Data: &v}
	query := url.Values{"q": {text}, "space": {string(c.QueryArgs().Peek("space"))}}
	if from > 0 {
		view.First = edge.PagesPath + "?" + query.Encode()
	}
	if from+pagesPerList < len(all) {
		query.Set("from", strconv.Itoa(from+pagesPerList))
		view.Next = edge.PagesPath + "?" + query.Encode()
	}
	return g.Render(c, http.StatusOK, "pages.html", view)
}

// noticeTickets returns the tickets with legal notices about the removed ones among some pages.
func (g *Handlers) noticeTickets(c *edge.Call, pages ...pageRow) ([]domain.Ticket, error) {
	var removed []domain.ID
	for _, row := range pages {
		if row.Removed {
			removed = append(removed, row.ID)
		}
	}

	if len(removed) == 0 {
		return nil, nil
	}
	return legalnotices.AboutItems(g.Web, c, domain.ID{}, removed...)
}

// findPages returns the pages whose title or URL has a text. It leaves out those of which readers have seen nothing,
// because spammers make up paths.
func (g *Handlers) findPages(c *edge.Call, text string) (found []pageRow, err error) {
	spaces, err := c.SelectedSpaces(edge.Moderator)
	if err != nil {
		return nil, err
	}

	text = strings.ToLower(strings.TrimSpace(text))
	err = g.EachPage(c.Context(), spaces, func(page *domain.FeedPost) {
		row := pageRowOf(c, page)
		unseen := row.Comments == 0 && row.Title == "" && !row.Removed && !page.Post.Locked()
		matches := strings.Contains(strings.ToLower(page.Post.Title+"\n"+page.Post.Body), text)
		if matches && !unseen && page.MergedInto.IsZero() {
			found = append(found, row)
		}
	})
	slices.SortFunc(found, func(a, b pageRow) int {
		return cmp.Or(b.ActiveAt.Compare(a.ActiveAt), slices.Compare(a.ID[:], b.ID[:]))
	})
	return found, domain.Wrap("embed.findPages", err)
}

// RestorePagesForm restores all removed pages of the caller's sites.
func (g *Handlers) RestorePagesForm(c *edge.Call, f *edge.Form) error {
	all, err := g.findPages(c, f.Get("q"))
	if err != nil {
		return err
	}

	for _, row := range all {
		if !row.Removed {
			continue
		}
		post, err := g.Services.Posts.Post(c.Context(), row.ID)
		if err == nil {
			err = g.restorePage(c, &post)
		}
		if err != nil {
			return domain.Wrap("embed.RestorePagesForm", err)
		}
	}
	return web.RedirectWithFlash(c, g.Back(c, edge.PagesPath), "pages-restored")
}
