package notifications

import (
	"context"
	"strings"

	"ticketing/domain"
	"ticketing/gateway/web"
)

// messages notifies an author of the messages that rules have just sent about their item, which n identifies.
func (d *dispatcher) messages(ev *domain.Event, n domain.EmailNotification, c *domain.Content) error {
	sent := c.Messages.LatestAt()
	if c.Messages == nil || !fresh(sent, ev) {
		return nil
	}

	n.Categories = domain.EmailDecisions
	n.Version = sent.UnixMilli()
	n.Message = true
	return d.notify(ev.Author, n, c.Space)
}

// messageEntry quotes the rules' messages. It returns nil if their item is no longer published.
func (g *Handlers) messageEntry(ctx context.Context, u *domain.User, n *domain.EmailNotification,
	s *subject) (*entry, error) {
	texts := s.content.Messages.SentAt(n.Version)
	if len(texts) == 0 || !s.content.Visible() {
		return nil, nil
	}

	_, reads, err := g.PrincipalIn(ctx, u, s.root.Space)
	if !reads || s.ThreadStatus != "" {
		s.entry = entry{path: noticesPath}
	}
	s.headline = web.NoticeText(domain.Notice{Kind: domain.NoticeMessage, Post: s.Post, Comment: s.Comment})
	builder := web.FindBuilderMessages(ctx, g.Edge, s.by.ID, n.Subject, s.content)
	for i, text := range texts {
		texts[i] = builder.ForEmail(text, g.Home())
	}
	s.text = strings.Join(texts, "\n\n")
	return &s.entry, err
}
