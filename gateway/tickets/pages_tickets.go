package tickets

import (
	"cmp"
	"net/http"
	"net/url"

	"ticketing/api"
	"ticketing/domain"
	"ticketing/gateway/edge"
	"ticketing/gateway/web"
	"ticketing/internal/text/markdown"
	"ticketing/internal/text/words"
)

// ticketList is the data of the page that lists the caller's tickets.
type ticketList struct {
	State   string
	Tickets []web.OwnTicket
}

func (g *Handlers) TicketsPage(c *edge.Call) error {
	filter := domain.TicketFilter{Opener: c.Caller.User}
	state, err := c.Query("state")
	if err != nil {
		return err
	}
	if state != "" && filter.State.UnmarshalText([]byte(state)) != nil {
		return edge.NotFound()
	}
	scope := "my-tickets/" + state
	page, err := c.Page(scope)
	if err != nil {
		return err
	}
	found, err := c.Tickets(filter, page)
	if err != nil {
		return domain.Wrap("gateway.ticketsPage", err)
	}
	v := web.View{Title: "Your tickets", Tab: "tickets", Data: ticketList{state, web.OwnTickets(c, &found)}}
	path := "/tickets"
	if state != "" {
		path += "?state=" + state
	}
	web.Links(c, &v, path, page, c.Next(scope, found.Next))
	return g.Render(c, http.StatusOK, "tickets.html", v)
}

// ticketPageView is a ticket as shown to its opener, or to the author of its item.
type ticketPageView struct {
	domain.Ticket
	Timeline []domain.TicketEntry
	Item     *subjectView
	Text     string // the form's current value
	Writes   bool   // the viewer may write to the moderators
	Hidden   bool   // the item exists, but the viewer may not see it
}

// WriteLabel returns the label of the message form. Replying to a closed support request reopens it.
func (t *ticketPageView) WriteLabel() string {
	if t.State == domain.TicketClosed {
		return "Still need help? Reply to reopen this ticket"
	}
	return "Message to the moderators"
}

// caseFor reads the ticket in the path for a page.
func (g *Handlers) caseFor(c *edge.Call) (domain.TicketCase, error) {
	id, err := c.ID("id")
	if err != nil {
		return domain.TicketCase{}, err
	}
	tc, err := c.ReadableTicket(id)
	for i := range tc.Timeline {
		e := &tc.Timeline[i]
		e.Outcome = web.OutcomeWords(&tc.Ticket, e.Outcome)
	}
	return tc, err
}

func (g *Handlers) TicketPage(c *edge.Call) error { return g.showTicket(c, http.StatusOK, "", nil) }

func (g *Handlers) showTicket(c *edge.Call, status int, text string, f *web.FormErrors) error {
	tc, err := g.caseFor(c)
	if err != nil {
		return err
	}
	out := ticketPageView{Ticket: tc.Ticket, Timeline: tc.Timeline, Text: text}
	out.Writes = tc.Ticket.Opener == c.Caller.User &&
		(tc.Ticket.Kind == domain.TicketSupport || (tc.Ticket.Kind == domain.TicketAppeal && tc.Ticket.State == domain.TicketOpen))
	if !tc.Ticket.Subject.IsZero() {
		if out.Item, err = g.subject(c, &tc.Ticket); err != nil {
			return err
		}
		if out.Item == nil && tc.Ticket.Item.Judged() && tc.Ticket.Outside == nil {
			hit, _, err := g.existingItem(c, tc.Ticket.Item, tc.Ticket.Subject)
			if err != nil && domain.KindOf(err) != domain.NotFound {
				return domain.Wrap("gateway.showTicket", err)
			}
			out.Hidden = err == nil && !predatesStandIn(&tc.Ticket, authorOf(hit))
		}
	}
	return g.Render(c, status, "ticket.html", web.View{
		Title:  web.TicketTitle(&tc.Ticket),
		Tab:    "tickets",
		Errors: f,
		Data:   &out,
	})
}

// itemLink returns the path of a ticket's post or comment.
func itemLink(t *domain.Ticket) string {
	if t.Item == domain.KindComment {
		return web.LinkToComment(t.Post, t.Subject)
	}
	return "/posts/" + t.Subject.String()
}

// subjectView is the item that a ticket is about, as far as the viewer may see it.
type subjectView struct {
	Link    string
	Post    domain.ID // of a comment
	Parent  domain.ID // the comment that a comment replies to
	Author  domain.Author
	Content domain.Content
	Outside bool // external content, whose URL is Link

	ThreadStatus api.ThreadStatus // of a comment
	source       string           // the text as it was typed; empty for external content
	ParentText   string           // that external content replies to
	website      string           // of an external author

	Type                         string // of external content, like the attributes
	Attributes, AuthorAttributes map[string]string

	domain.PublicFields                     // without Markdown
	shown               domain.PublicFields // of the published revision, while a newer one is not approved

	NewCategory *domain.Category // see requestedCategory

	StandIn bool // Author has no account
}

// TextFor returns the text for a member's view of a ticket. A report is about another author, so it covers spoilers.
func (v *subjectView) TextFor(kind domain.TicketKind) string {
	if kind != domain.TicketReport || v.source == "" {
		return v.Text
	}
	return markdown.Covered(v.Content.Format, v.source)
}

// staffFields prepares the item for a staff page.
func (v *subjectView) staffFields(space string, by ...*words.Marker) web.StaffFields {
	return web.StaffFieldsWithWebsite(space, v.PublicFields, v.website, by...)
}

// subject returns a ticket's item, or nil if it was deleted or the viewer may not see it.
func (g *Handlers) subject(c *edge.Call, t *domain.Ticket) (*subjectView, error) {
	if t.Outside != nil {
		return g.externalSubject(c, t)
	}
	v, err := g.loadSubject(c, t.Kind, t.Item, t.Subject)
	if domain.KindOf(err) == domain.NotFound || (err == nil && predatesStandIn(t, v.Author.ID)) {
		return nil, nil
	}
	return v, err
}

// loadSubject reads the item of a ticket of a kind, which may not be open yet. A report is about the published revision
// if there is one, even if the viewer may see a newer one.
func (g *Handlers) loadSubject(c *edge.Call, kind domain.TicketKind, item domain.ItemKind,
	id domain.ID) (*subjectView, error) {
	hit, err := g.visibleItem(c, item, id)
	if domain.KindOf(err) == domain.NotFound && kind != domain.TicketReport { // authors keep their words everywhere
		if hit, _, err = g.existingItem(c, item, id); err == nil && authorOf(hit) != c.Caller.User {
			err = edge.NotFound()
		}
		hit = c.OwnItem(hit)
	}
	if err != nil {
		return nil, domain.Wrap("gateway.loadSubject", err)
	}
	if p := hit.Post; p != nil {
		if shown, ok := p.Public(); ok && kind == domain.TicketReport {
			p = &shown
		}
		p.HideErased(p.Author)
		return &subjectView{
			Link:         "/posts/" + p.ID.String(),
			Author:       p.Author,
			Content:      p.Content,
			source:       p.Body,
			PublicFields: markdown.ReadableFields(p.Format, p.PublicFields()),
			shown:        markdown.ReadableFields(p.Format, p.ShownFields()),
			NewCategory:  g.requestedCategory(p),
			StandIn:      p.Disowned(),
		}, nil
	}
	m := hit.Comment
	if shown, ok := m.Public(); ok && kind == domain.TicketReport {
		m = &shown
	}
	m.HideErased(m.Author)
	return &subjectView{
		Link:         web.LinkToComment(m.Post, m.ID),
		Post:         m.Post,
		Parent:       m.Parent,
		Author:       m.Author,
		Content:      m.Content,
		PublicFields: markdown.ReadableFields(m.Format, m.PublicFields()),
		shown:        markdown.ReadableFields(m.Format, m.ShownFields()),
		ThreadStatus: c.ThreadStatus(m.Post),
		source:       m.Text,
	}, nil
}

// visibleItem reads a post or comment as the caller sees it in its thread.
func (g *Handlers) visibleItem(c *edge.Call, kind domain.ItemKind, id domain.ID) (domain.SearchHit, error) {
	if kind == domain.KindPost {
		p, err := g.content.Post(c, id)
		return domain.SearchHit{Post: &p}, err
	}
	m, err := g.content.Comment(c, id)
	return domain.SearchHit{Comment: &m}, err
}

func (g *Handlers) MessageForm(c *edge.Call) error {
	id, err := c.ID("id")
	if err != nil {
		return err
	}
	if err := g.note(c, id); err != nil {
		return g.RedisplayForm(c, err, func(status int,
			f *web.FormErrors) error {
			return g.showTicket(c, status, c.Sent.Get("text"), f)
		})
	}
	return web.RedirectWithFlash(c, "/tickets/"+id.String(), "noted")
}

// note adds the form's text to a ticket's timeline.
func (g *Handlers) note(c *edge.Call, id domain.ID) error {
	f, err := c.Form()
	if err != nil {
		return err
	}
	if err := domain.CheckTicketText("text", f.Get("text")); err != nil {
		return err
	}
	meta, err := c.Meta()
	if err != nil {
		return err
	}
	changed, err := g.Services.Tickets.NoteTicket(c.Context(), domain.NoteTicket{
		Meta:    meta,
		By:      c.Caller.Principal(),
		ID:      id,
		Text:    f.Get("text"),
		Visible: f.Get("visible") != "",
	})
	if err != nil {
		return domain.Wrap("gateway.note", err)
	}
	c.SetPosition(changed.Position)
	return nil
}

// newTicketView is the data of the pages that open a ticket.
type newTicketView struct {
	Kind    domain.TicketKind
	Item    *subjectView // nil for a request for help
	Post    domain.ID
	Comment domain.ID
	Text    string
	Back    string
	Builder *web.BuilderMessages // for an appeal
}

// AuthorIsThere reports whether the item's author still has an account, and can thus be reported. It relies on
// [domain.RemovedName] being reserved for deleted accounts.
func (r *newTicketView) AuthorIsThere() bool {
	return r.Item != nil && r.Item.Author.Name != domain.RemovedName
}

// loadNewTicket loads the item for a new ticket, which the parameters "post" and, for a comment, "comment" identify.
func (g *Handlers) loadNewTicket(c *edge.Call, kind domain.TicketKind, get func(string) string) (newTicketView, error) {
	out := newTicketView{Kind: kind, Back: "/tickets"}
	if kind == domain.TicketSupport {
		return out, nil
	}
	var err error
	if out.Post, err = domain.ParseID(get("post")); err != nil {
		return out, edge.NotFound()
	}
	if out.Comment, err = edge.OptionalID(get("comment")); err != nil {
		return out, err
	}
	item := domain.KindPost
	id := out.Post
	if !out.Comment.IsZero() {
		item = domain.KindComment
		id = out.Comment
	}
	if out.Item, err = g.loadNewSubject(c, kind, item, id); err != nil {
		return out, err
	}
	if item == domain.KindComment && out.Item.Post != out.Post {
		return out, edge.NotFound()
	}
	out.Back = out.Item.Link
	if out.Item.Content.Inaccessible || out.Item.ThreadStatus != "" {
		out.Back = "/dashboard/" + item.String() + "s"
	}
	return out, nil
}

// ReportPage shows the form for a report. Signed-out readers get that for a legal notice, which links back here.
func (g *Handlers) ReportPage(c *edge.Call) error {
	if c.Caller != nil {
		return g.showNewTicketPage(c, domain.TicketReport)
	}
	return c.SeeOther("/legal-notices?" + c.QueryArgs().String())
}

func (g *Handlers) AppealPage(c *edge.Call) error { return g.showNewTicketPage(c, domain.TicketAppeal) }
func (g *Handlers) SupportPage(c *edge.Call) error {
	return g.showNewTicketPage(c, domain.TicketSupport)
}
func (g *Handlers) ReportForm(c *edge.Call) error {
	return g.raiseForm(c, domain.TicketReport, "reported")
}
func (g *Handlers) AppealForm(c *edge.Call) error {
	return g.raiseForm(c, domain.TicketAppeal, "appealed")
}
func (g *Handlers) SupportForm(c *edge.Call) error {
	return g.raiseForm(c, domain.TicketSupport, "asked")
}

func (g *Handlers) showNewTicketPage(c *edge.Call, kind domain.TicketKind) error {
	var fault error
	r, err := g.loadNewTicket(c, kind, func(name string) string {
		s, err := c.Query(name)
		if err != nil {
			fault = err
		}
		return s
	})
	if fault != nil {
		return fault
	}
	if err != nil {
		return err
	}
	if kind == domain.TicketAppeal { // check for an existing appeal before the user writes another
		id := r.Comment
		if id.IsZero() {
			id = r.Post
		}
		if had, err := g.content.AppealFor(c, id, &r.Item.Content); err != nil {
			return err
		} else if !had.IsZero() {
			return c.SeeOther("/tickets/" + had.String())
		}
	}
	return g.showRaise(c, http.StatusOK, &r, nil)
}

var raiseTitles = map[domain.TicketKind]string{
	domain.TicketReport:  "Report to the moderators",
	domain.TicketAppeal:  "Appeal",
	domain.TicketSupport: "Contact the moderators",
}

func (g *Handlers) showRaise(c *edge.Call, status int, r *newTicketView, f *web.FormErrors) error {
	v := web.View{Title: raiseTitles[r.Kind], Tab: "tickets", Errors: f, Data: r}
	if r.Item != nil {
		v.Policies = g.Policies(r.Item.Content.Space)
	}
	if r.Kind == domain.TicketAppeal {
		subject := cmp.Or(r.Comment, r.Post)
		r.Builder = web.FindBuilderMessages(c.Context(), c.Edge, c.Caller.User, subject, &r.Item.Content)
	}
	return g.Render(c, status, "raise.html", v)
}

func (g *Handlers) raiseForm(c *edge.Call, kind domain.TicketKind, done string) error {
	f, err := c.Form()
	if err != nil {
		return err
	}
	r, err := g.loadNewTicket(c, kind, f.Get)
	if err != nil {
		return err
	}
	r.Text = web.Reason(f, "text")
	made, err := g.submitTicket(c, &r)
	if err != nil {
		return g.RedisplayForm(c, err, func(status int,
			f *web.FormErrors) error {
			return g.showRaise(c, status, &r, f)
		})
	}
	c.SetPosition(made.Position)
	return web.RedirectWithFlash(c, "/tickets/"+url.PathEscape(made.Ticket.ID.String()), done)
}

// submitTicket opens the report, appeal or support request that a form describes.
func (g *Handlers) submitTicket(c *edge.Call, r *newTicketView) (domain.TicketChange, error) {
	if err := domain.CheckTicketText("text", r.Text); err != nil {
		return domain.TicketChange{}, err
	}
	meta, err := c.Meta()
	if err != nil {
		return domain.TicketChange{}, err
	}
	cmd := domain.OpenTicket{Meta: meta, By: c.Caller.Principal(), Kind: r.Kind, Text: r.Text, Space: c.Slug()}
	slot := c.Caller.User.Slot()
	if r.Item != nil {
		cmd.Item = domain.KindPost
		cmd.Subject = r.Post
		cmd.Rev = r.Item.Content.Rev
		cmd.Author = r.Item.Author.ID
		if !r.Comment.IsZero() {
			cmd.Item = domain.KindComment
			cmd.Subject = r.Comment
			cmd.Post = r.Post
		}
		slot = cmd.Author.Slot()
		cmd.Space = r.Item.Content.Space
	}
	if r.Kind == domain.TicketAppeal {
		return g.openAppeal(c, cmd)
	}
	if r.Kind == domain.TicketReport {
		if err := c.CheckApproval(); err != nil {
			return domain.TicketChange{}, err
		}
		cmd.Policy = c.CitedBy(cmd.Space, cmd.Text)
		cmd.Reported = r.Item.AsReported(cmd.Rev)
	}
	cmd.ID = c.NewID(slot, meta)
	made, err := g.Services.Tickets.OpenTicket(c.Context(), cmd)
	return made, domain.Wrap("gateway.submitTicket", err)
}
