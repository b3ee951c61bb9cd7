package legalnotices

import (
	"cmp"
	"slices"
	"strings"

	"ticketing/domain"
	"ticketing/gateway/edge"
	"ticketing/gateway/web"
)

// Erase erases the sender's details from all notices with a reference.
func (g *Handlers) Erase(c *edge.Call) error {
	reference, err := c.ID("id")
	if err != nil {
		return err
	}
	return c.NoContent(g.erase(c, reference))
}

func (g *Handlers) erase(c *edge.Call, reference domain.ID) error {
	all, err := g.Services.Notices.Submission(c.Context(), reference)
	if err != nil {
		return domain.Wrap("legalnotices.erase", err)
	}
	return g.changeAll(c, all, domain.EraseNotice)
}

// TicketForm replies to a sender, attaches their notice to other content, or erases their details.
func (g *Handlers) TicketForm(c *edge.Call, f *edge.Form) error {
	id, err := c.ID("id")
	if err != nil {
		return err
	}
	found, err := c.ReadableTicket(id)
	i := slices.IndexFunc(found.Notices, func(n domain.LegalNotice) bool { return n.ID.String() == f.Get("notice") })
	if err != nil || i < 0 {
		return cmp.Or(err, edge.NotFound())
	}
	n := &found.Notices[i]
	done := "notice-replied"
	switch domain.NoticeAction(f.Get("do")) {
	case domain.EraseNotice:
		done, err = "notice-erased", domain.Errorf(domain.Forbidden, "")
		if c.Self().Roles.Has(domain.RoleOperator) {
			err = g.erase(c, n.Reference)
		}
	case domain.ReplyNotice:
		err = g.write(c, n, domain.ReplyNotice, strings.TrimSpace(f.Get("text")))
	case domain.AttachNotice:
		done = "notice-attached"
		id, err = g.attach(c, &found.Ticket, n.ID, strings.TrimSpace(f.Get("url")))
	default:
		err = edge.NotFound()
	}
	if err != nil {
		return err
	}
	if id.IsZero() {
		return web.RedirectWithFlash(c, "/queue", done)
	}
	return web.RedirectWithFlash(c, "/queue/"+id.String(), done)
}

// write adds a message to a notice.
func (g *Handlers) write(c *edge.Call, n *domain.LegalNotice, action domain.NoticeAction, text string) error {
	if err := domain.CheckTicketText("text", text); err != nil {
		return err
	}
	return g.change(c, domain.ChangeNotice{
		ID:           n.ID,
		Reference:    n.Reference,
		Action:       action,
		Text:         text,
		SenderHidden: n.SenderHidden,
	})
}

func (g *Handlers) change(c *edge.Call, cmd domain.ChangeNotice) (err error) {
	if cmd.Meta, err = c.Meta(); err != nil {
		return err
	}
	pos, err := g.Services.Notices.ChangeNotice(c.Context(), cmd)
	if err == nil && cmd.Action != domain.AnswerNotice { // a position would tell a sender the content's shard
		c.SetPosition(pos)
	}
	return domain.Wrap("legalnotices.change", err)
}

// attach moves a waiting notice to the ticket of the content at a URL. It returns that ticket, unless the caller may
// not read it. The copy is filed first, so a failure in between loses nothing, and a retry finds the same copy.
func (g *Handlers) attach(c *edge.Call, from *domain.Ticket, id domain.ID, link string) (none domain.ID, _ error) {
	n, err := g.storedNotice(c, from.ID, id)
	if err != nil {
		return none, err
	}

	to, err := g.resolve(c, link)
	if err != nil {
		return none, err
	}
	who, err := c.In(to.Space)
	switch {
	case n.Outcome != "" || n.Ticket != from.ID || n.External:
		return none, domain.Errorf(domain.Conflict, "This notice has just changed. Reload the page.")
	case !to.Found || err != nil || !who.Principal().Moderates(to.Space):
		return none, domain.InvalidField("url", "This link leads to no published post, comment or profile that you moderate.")
	case !from.Unattached && to.Subject == from.Subject && to.Author == from.Author:
		return from.ID, nil
	}

	if len(n.Concerns) == 0 && edge.ConcernsUnknownAuthor(&n) {
		n.Concerns = []domain.ID{edge.UnknownAuthor()}
	}
	if from.Author == c.Caller.User && !slices.Contains(n.Concerns, from.Author) {
		n.Concerns = append(n.Concerns, from.Author) // or moving the notice would reveal its sender
	}

	cmd := domain.ChangeNotice{ID: n.ID, Reference: n.Reference, Action: domain.AttachNotice}
	n.ID = domain.NewID(to.Author.Slot(), n.CreatedAt, domain.Hash64(n.ID[:], to.Author[:], to.Subject[:]))
	n.Private, cmd.MovedTo = g.isPrivate(c, &to), n.ID
	to.Policy = g.Policies(to.Space).ForCategory(n.Category)
	filed, err := g.Services.Notices.FileNotice(domain.WithoutAudit(c.Context()), domain.FileNotice{Notice: n, Target: to})
	if err == nil {
		err = g.change(c, cmd)
	}
	if err != nil || !filed.Ticket.HandledBy(who.Principal()) {
		return none, domain.Wrap("legalnotices.attach", err)
	}
	return filed.Ticket.ID, nil
}

// storedNotice returns one of a ticket's notices with the sender's details, which may be hidden from the caller.
func (g *Handlers) storedNotice(c *edge.Call, ticket, id domain.ID) (none domain.LegalNotice, _ error) {
	all, err := g.Services.Notices.TicketNotices(c.Context(), ticket)
	if err != nil {
		return none, domain.Wrap("legalnotices.storedNotice", err)
	}

	i := slices.IndexFunc(all, func(n domain.LegalNotice) bool { return n.ID == id })
	if i < 0 {
		return none, edge.NotFound()
	}
	return all[i], nil
}
