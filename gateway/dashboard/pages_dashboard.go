package dashboard

import (
	"net/http"
	"slices"
	"time"

	"ticketing/domain"
	"ticketing/gateway/account"
	"ticketing/gateway/edge"
	"ticketing/gateway/web"
)

// dashboardLength is the number of entries in each section of the dashboard.
const dashboardLength = 5

// dashboard is the data of the caller's dashboard page.
type dashboard struct {
	Posts    []domain.FeedPost
	Comments []ownComment
	Tickets  []web.OwnTicket
	Notices  []web.NoticeView
	Unread   int
	Verified bool
	CanMail  bool
	Waits    []queueCount // open tickets, for moderators
}

// queueCount is the number of open tickets of one kind.
type queueCount struct {
	Kind string
	N    uint64
}

// queueCounts counts the open tickets in the spaces that the caller moderates. It returns nil for other users.
func (g *Handlers) queueCounts(c *edge.Call) ([]queueCount, error) {
	moderated, err := c.AccessibleSpaces(edge.Moderator)
	if err != nil || !moderated.Any() {
		return nil, err
	}
	totals, err := g.QueueTotals(c, moderated)
	if err != nil {
		return nil, domain.Wrap("gateway.queueCounts", err)
	}
	var all []queueCount
	for _, kind := range domain.TicketKinds {
		if n := totals.Open[kind.String()]; n > 0 {
			all = append(all, queueCount{kind.String(), n})
		}
	}
	return all, nil
}

func (g *Handlers) DashboardPage(c *edge.Call) error {
	const op = "gateway.dashboardPage"
	first := domain.Page{Limit: dashboardLength}
	posts, err := g.ownPosts(c, 0, first)
	if err != nil {
		return domain.Wrap(op, err)
	}
	comments, _, err := g.ownComments(c, 0, first)
	if err != nil {
		return domain.Wrap(op, err)
	}
	tickets, err := c.Tickets(domain.TicketFilter{Opener: c.Caller.User, State: domain.TicketOpen}, first)
	if err != nil {
		return domain.Wrap(op, err)
	}
	notices, err := g.NoticesOf(c, first)
	if err != nil {
		return err
	}
	out := dashboard{
		Posts:    posts.Posts,
		Comments: comments,
		Tickets:  web.OwnTickets(c, &tickets),
		Notices:  web.NoticesForPage(c, notices.Notices),
		Unread:   notices.Unread,
		Verified: c.Caller.Verified,
		CanMail:  g.account.CanMail() && account.HasMailbox(c.Caller.Email),
	}
	if out.Waits, err = g.queueCounts(c); err != nil {
		return err
	}
	return g.Render(c, http.StatusOK, "dashboard.html", web.View{Title: "Dashboard", Tab: "dashboard", Data: &out})
}

func (g *Handlers) NoticesPage(c *edge.Call) error {
	page, err := c.Page("my-notices")
	if err != nil {
		return err
	}
	found, err := g.NoticesOf(c, page)
	if err != nil {
		return err
	}
	if page.After == "" && found.Unread > 0 && len(found.Notices) > 0 && g.openedByUser(c) &&
		g.markListRead(c, found.Notices[0].At) == nil {
		found.Unread = 0 // the entries keep their "new" label on this page
	}
	v := web.View{
		Title: "Notifications",
		Tab:   "dashboard",
		Data: &dashboard{
			Notices:  web.NoticesForPage(c, found.Notices),
			Unread:   found.Unread,
			Verified: c.Caller.Verified,
			CanMail:  g.account.CanMail() && account.HasMailbox(c.Caller.Email),
		},
	}
	web.Links(c, &v, "/dashboard/notices", page, c.Next("my-notices", found.Next))
	return g.Render(c, http.StatusOK, "notices.html", v)
}

// ReadNoticesForm marks notifications as read, up to the newest one that the page showed.
func (g *Handlers) ReadNoticesForm(c *edge.Call, f *edge.Form) error {
	upTo, err := time.Parse(time.RFC3339Nano, f.Get("upTo"))
	if err != nil {
		return domain.Errorf(domain.BadRequest, "The form is incomplete. Reload the page and try again.")
	}
	if upTo.After(c.At) {
		upTo = c.At
	}
	meta, err := c.Meta()
	if err != nil {
		return err
	}
	pos, err := g.Services.Users.ReadNotices(c.Context(), domain.ReadNotices{
		Meta: meta,
		User: c.Caller.User,
		UpTo: upTo.UTC(),
	})
	if err != nil {
		return domain.Wrap("gateway.readNoticesForm", err)
	}
	c.SetPosition(pos)
	if f.Get("from") == "list" {
		return web.RedirectWithFlash(c, "/dashboard/notices", "read")
	}
	return web.RedirectWithFlash(c, "/dashboard", "read")
}

// ownList is a list of the caller's posts or comments.
type ownList struct {
	Path     string
	Status   string // the status filter; "" for all
	Statuses []string
	Posts    []domain.FeedPost
	Comments []ownComment
	Builder  map[domain.ID]*web.BuilderMessages // by item
}

func (l *ownList) findBuilderMessages(c *edge.Call) {
	l.Builder = map[domain.ID]*web.BuilderMessages{}
	find := func(id domain.ID, content *domain.Content) {
		if content.Reason != "" { // the list shows no messages
			l.Builder[id] = web.FindBuilderMessages(c.Context(), c.Edge, c.Caller.User, id, content)
		}
	}

	for i := range l.Posts {
		find(l.Posts[i].Post.ID, &l.Posts[i].Post.Content)
	}
	for i := range l.Comments {
		find(l.Comments[i].ID, &l.Comments[i].Content)
	}
}

var ownStatuses = []string{"pending", "approved", "held", "rejected"}

// statusFilter parses the parameter "status", and also returns its text.
func statusFilter(c *edge.Call) (domain.Status, string, error) {
	text, err := c.Query("status")
	if err != nil || text == "" {
		return 0, "", err
	}
	var s domain.Status
	if !slices.Contains(ownStatuses, text) {
		return 0, "", edge.NotFound()
	}
	return s, text, s.UnmarshalText([]byte(text))
}

// ownPage renders a list of the caller's content. read fills the list and returns the next cursor.
func (g *Handlers) ownPage(c *edge.Call, path, title string,
	read func(domain.Status, domain.Page, *ownList) (string, error)) error {
	status, text, err := statusFilter(c)
	if err != nil {
		return err
	}
	scope := path + "/" + text
	page, err := c.Page(scope)
	if err != nil {
		return err
	}
	out := ownList{Path: path, Status: text, Statuses: ownStatuses}
	next, err := read(status, page, &out)
	if err != nil {
		return domain.Wrap("gateway.ownPage", err)
	}
	out.findBuilderMessages(c)
	v := web.View{Title: title, Tab: "dashboard", Data: &out}
	if text != "" {
		path += "?status=" + text
	}
	web.Links(c, &v, path, page, c.Next(scope, next))
	return g.Render(c, http.StatusOK, "own.html", v)
}

func (g *Handlers) OwnPostsPage(c *edge.Call) error {
	return g.ownPage(c, "/dashboard/posts", "Your topics",
		func(s domain.Status, p domain.Page, out *ownList) (string, error) {
			found, err := g.ownPosts(c, s, p)
			out.Posts = found.Posts
			return found.Next, err
		})
}

func (g *Handlers) OwnCommentsPage(c *edge.Call) error {
	return g.ownPage(c, "/dashboard/comments", "Your comments",
		func(s domain.Status, p domain.Page, out *ownList) (next string, err error) {
			out.Comments, next, err = g.ownComments(c, s, p)
			return next, err
		})
}
