package moderation

import (
	"cmp"
	"net/http"
	"strconv"

	"ticketing/api"
	"ticketing/domain"
	"ticketing/gateway/edge"
)

// itemIDs reads ?author= and ?id=. Both are required, so that a DELETE never selects more than was meant.
func itemIDs(c *edge.Call) (domain.OutsideText, error) {
	author, authorErr := c.Query("author")
	id, idErr := c.Query("id")
	var f domain.Fields
	domain.ValidateExternalID(&f, "author", author)
	domain.ValidateExternalID(&f, "id", id)
	return domain.OutsideText{Space: c.Slug(), Writer: author, Key: id},
		cmp.Or(authorErr, idErr, f.Err())
}

// GetItem responds with the current state of a stored item, and its tickets.
func (g *Handlers) GetItem(c *edge.Call) error {
	const op = "moderation.GetItem"
	ids, err := itemIDs(c)
	if err != nil {
		return err
	}
	rev, err := revisionParam(c)
	if err != nil {
		return err
	}
	item, err := g.Services.External.ExternalItem(c.Context(), ids, rev)
	if err != nil {
		return domain.Wrap(op, err)
	}
	cases, err := g.Services.External.ExternalTickets(c.Context(), item.Current().Author, item.Current().Subject)
	if err != nil {
		return domain.Wrap(op, err)
	}
	out := g.externalItem(&item)
	for i := range cases {
		out.Tickets = append(out.Tickets, externalTicket(&cases[i], domain.ID{}))
		if t := &cases[i].Ticket; t.Notices > 0 {
			out.NoticeTickets = append(out.NoticeTickets, t.ID)
		}
	}
	return c.Reply(http.StatusOK, &out)
}

// revisionParam reads ?revision=, and returns nil if it is missing.
func revisionParam(c *edge.Call) (*uint32, error) {
	text, err := c.Query("revision")
	if text == "" {
		return nil, err
	}
	n, err := strconv.ParseUint(text, 10, 32)
	if err != nil {
		return nil, domain.InvalidField("revision", "The revision must be a whole number, 0 or greater.")
	}
	return new(uint32(n)), nil
}

func (g *Handlers) externalItem(it *domain.ExternalItem) api.ExternalItem {
	t, d := &it.Text, it.Current()
	decided := d.Verdict()
	decided.Superseded = it.Superseded
	decided.AddMessages(it.Decisions)
	v := g.verdict(&decided, &domain.JudgeText{Keep: true, Text: *t, Locale: it.Locale})
	out := api.ExternalItem{
		ID:         t.Key,
		Revision:   d.Rev,
		Author:     api.Writer{ID: t.Writer, Name: t.Name},
		Title:      t.Title,
		Text:       t.Text,
		Language:   it.Locale,
		Link:       t.Link,
		Parent:     api.Answered{ID: t.ParentKey, Text: t.ParentText},
		Action:     v.Action,
		Labels:     v.Labels,
		Reason:     v.Reason,
		Decision:   d.ID,
		By:         v.By,
		Appeal:     v.Appeal,
		Statement:  g.StatementJSON(d.Statement()),
		Images:     api.ItemImagesOf(t.Images),
		Superseded: it.Superseded,
		CreatedAt:  it.CreatedAt().UTC(),
		DecidedAt:  d.At.UTC(),
	}
	out.Author.Handle = it.Handle
	out.Author.URL = t.WriterURL
	out.Author.Established = it.Established
	out.Trial = v.Trial
	out.Messages = v.Messages
	out.Author.Attributes = api.AttributesOf(it.Attributes)
	out.Type = t.Type
	out.Attributes = api.AttributesOf(it.ItemAttributes)
	return out
}

// externalTicket describes a ticket. Of the reports' reasons, it includes only that of reporter.
func externalTicket(c *domain.TicketCase, reporter domain.ID) api.ExternalTicket {
	t := &c.Ticket
	out := api.ExternalTicket{
		ID:        t.ID,
		Kind:      t.Kind,
		State:     t.State,
		Outcome:   t.Outcome,
		Sanction:  t.Sanction,
		Revision:  t.Rev,
		Reports:   len(t.Reporters),
		CreatedAt: t.CreatedAt.UTC(),
	}
	if t.Outside != nil {
		out.Item = t.Outside.Key
	}
	if t.Kind == domain.TicketAppeal {
		out.Reason = t.Text
	}
	for _, e := range c.Timeline {
		switch {
		case e.Kind == domain.EntryMessage && e.Text != "":
			out.Messages = append(out.Messages, api.ExternalMessage{Text: e.Text, At: e.At.UTC()})
		case !reporter.IsZero() && e.By.ID == reporter:
			out.Reason = e.Text
		}
	}
	return out
}

// DeleteItem erases the text of all revisions of an item. Its decisions stay.
func (g *Handlers) DeleteItem(c *edge.Call) error {
	ids, err := itemIDs(c)
	if err != nil {
		return err
	}
	return g.erase(c, ids)
}

// erase responds with 204 once the erasure is complete, or with 202 if it continues in the background. An erasure is
// idempotent, so it needs no Idempotency-Key.
func (g *Handlers) erase(c *edge.Call, ids domain.OutsideText) error {
	c.AuditPerson(ids.Author().ID)
	done, err := g.Services.External.EraseExternal(c.Context(), c.RetryMeta(), ids)
	if err != nil {
		return domain.Wrap("moderation.erase", err)
	}
	c.SetStatusCode(http.StatusAccepted)
	if done {
		c.SetStatusCode(http.StatusNoContent)
	}
	return nil
}
