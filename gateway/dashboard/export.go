package dashboard

import (
	"time"

	"ticketing/api"
	"ticketing/domain"
	"ticketing/gateway/account"
	"ticketing/gateway/edge"
	"ticketing/gateway/notifications"
	"ticketing/gateway/tickets"
	"ticketing/internal/text/markdown"
)

// personalData is the export of the data that is stored about the caller.
type personalData struct {
	ExportedAt time.Time         `json:"exportedAt"`
	Account    api.User          `json:"account"`
	Sessions   []api.Session     `json:"sessions"`
	Tickets    []api.Ticket      `json:"tickets"`
	Messages   []exportedMessage `json:"messages,omitempty"`

	Identities []api.LinkedIdentity `json:"identities,omitempty"`

	ReadMarkers []domain.ThreadRead `json:"readMarkers,omitempty"`
	Muted       []domain.Author     `json:"muted,omitempty"`
	Bookmarks   domain.Bookmarks    `json:"bookmarks,omitempty"`
	Passkeys    []api.Passkey       `json:"passkeys,omitempty"`
	Follows     []api.Follow        `json:"follows,omitempty"`
	Emails      *api.EmailSettings  `json:"emailSettings"`
	// Spaces maps the slug of each space that the user belongs to to their role in it.
	Spaces map[string]string `json:"spaces,omitempty"`
	// Posts and Comments include every status, newest first. Deleted content is not stored.
	Posts    []api.Post    `json:"posts"`
	Comments []api.Comment `json:"comments"`

	Likes []exportedLike `json:"likes,omitempty"`

	Sanctions []api.Sanction `json:"sanctions,omitempty"`

	Links []api.LinkUse `json:"links,omitempty"`

	images []api.RecordImage // see appendImages
}

// exportedMessage is a message that the user wrote in a ticket.
type exportedMessage struct {
	Ticket domain.ID `json:"ticket"`
	At     time.Time `json:"at"`
	Text   string    `json:"text"`
}

// ExportMe returns the caller's data as a JSON download.
func (g *Handlers) ExportMe(c *edge.Call) error {
	data, err := g.export(c)
	if err != nil {
		return err
	}
	if err := c.Reply(200, data); err != nil {
		return err
	}
	if err := g.appendImages(c, data.images); err != nil {
		return err
	}
	c.Response.Header.Set("Content-Disposition", `attachment; filename="ticketing-export.json"`)
	return nil
}

func (g *Handlers) export(c *edge.Call) (*personalData, error) {
	const op = "gateway.export"
	u, err := g.Services.Users.User(c.Context(), c.Caller.User)
	if err != nil {
		return nil, domain.Wrap(op, err)
	}
	out := &personalData{ExportedAt: c.At, Account: account.UserOf(u, c.At), Spaces: map[string]string{}}
	out.addPictures(&u)
	if out.Sessions, err = g.account.SessionsOf(c); err != nil {
		return nil, err
	}
	if out.ReadMarkers, err = g.Services.Forum.ReadMarkers(c.Context(), u.ID); err != nil {
		return nil, domain.Wrap(op, err)
	}
	if out.Passkeys, err = g.account.PasskeysOf(c); err != nil {
		return nil, err
	}
	if out.Identities, err = g.account.IdentitiesOf(c, u.ID); err != nil {
		return nil, err
	}
	if out.Muted, err = g.account.MutedAuthors(c); err != nil {
		return nil, err
	}
	if out.Bookmarks, err = c.Bookmarks(); err != nil {
		return nil, err
	}
	if out.Links, err = g.LinkUses(c, u.ID); err != nil {
		return nil, err
	}
	out.Emails = notifications.SettingsOf(u.Emails)
	if out.Follows, err = notifications.FollowedThreads(c); err != nil {
		return nil, err
	}
	memberships, err := c.Memberships()
	if err != nil {
		return nil, err
	}
	for slug, roles := range memberships {
		out.Spaces[slug] = roles.SpaceRole()
	}
	err = eachPage(func(p domain.Page) (string, error) {
		found, err := c.Tickets(domain.TicketFilter{Opener: c.Caller.User}, p)
		for i := range found.Tickets {
			if err := g.exportTicket(c, &found.Tickets[i], out); err != nil {
				return "", err
			}
		}
		return found.Next, err
	})
	if err == nil {
		err = g.exportItems(c, out)
	}
	if err == nil {
		err = g.exportLikes(c, out)
	}
	if err == nil {
		out.Sanctions, err = c.OwnSanctions()
	}
	return out, domain.Wrap(op, err)
}

// exportTicket adds a ticket and the user's messages in it.
func (g *Handlers) exportTicket(c *edge.Call, t *domain.Ticket, out *personalData) error {
	found, err := c.ReadableTicket(t.ID)
	if err != nil && domain.KindOf(err) != domain.NotFound { // NotFound: purged since it was listed
		return err
	}
	view := tickets.TicketOf(t, c.At)
	for _, e := range found.Timeline {
		switch {
		case e.By.ID != c.Caller.User:
		case e.Kind == domain.EntryOpened || e.Kind == domain.EntryJoined: // staff also see who reported first
			view.Text = e.Text
		case e.Kind == domain.EntryMessage:
			out.Messages = append(out.Messages, exportedMessage{t.ID, e.At.UTC(), e.Text})
		}
	}
	out.Tickets = append(out.Tickets, view)
	return nil
}

// exportItems adds the caller's posts and comments to out.
func (g *Handlers) exportItems(c *edge.Call, out *personalData) error {
	err := eachPage(func(p domain.Page) (string, error) {
		found, err := g.ownPosts(c, 0, p)
		for i := range found.Posts {
			if quotes := g.Services.Quotes; quotes != nil {
				if err := quotes.ConfirmPostQuotes(&found.Posts[i].Post); err != nil {
					return "", err
				}
			}

			out.addImages(&found.Posts[i].Post.Content)
			p := edge.FeedPostOf(&found.Posts[i])
			p.Body = markdown.Readable(p.Format, p.Body)
			p.Format = domain.PlainText
			out.Posts = append(out.Posts, p)
		}
		return found.Next, err
	})
	if err != nil {
		return err
	}
	return eachPage(func(p domain.Page) (string, error) {
		own, next, err := g.ownComments(c, 0, p)
		for i := range own {
			if quotes := g.Services.Quotes; quotes != nil {
				if err := quotes.ConfirmCommentQuotes(&own[i].Comment); err != nil {
					return "", err
				}
			}

			out.addImages(&own[i].Content)
			m := own[i].toAPI()
			m.Text = markdown.Readable(m.Format, m.Text)
			m.Format = domain.PlainText
			out.Comments = append(out.Comments, m)
		}
		return next, err
	})
}

// eachPage calls read for every page of a list. read returns the next page's cursor, or "" after the last page.
func eachPage(read func(domain.Page) (string, error)) error {
	p := domain.Page{Limit: domain.MaxLimit}
	for {
		next, err := read(p)
		if err != nil || next == "" {
			return err
		}
		p.After = next
	}
}
