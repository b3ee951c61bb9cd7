package gateway

import (
	"context"
	"time"

	"ticketing/domain"
	"ticketing/gateway/edge"
)

// noRules is a server without plugins.
type noRules struct{ domain.PluginService }

func (noRules) RuleSet(context.Context) (domain.RuleSet, error) { return domain.RuleSet{}, nil }

func (noRules) Plugins(context.Context) ([]domain.PluginVersion, error) { return nil, nil }

// memoryModeration leaves posts and comments pending until a test calls [memory.judge].
type memoryModeration struct {
	domain.ModerationService
	*memory
}

// judge records a decision about the latest revision of a post or comment.
func (m *memory) judge(id domain.ID, s domain.Status, reason string) {
	m.mu.Lock()
	defer m.mu.Unlock()
	m.version++
	d := domain.Decision{
		ID:      domain.NewID(id.Slot(), time.UnixMilli(0), m.version),
		Subject: id,
		Status:  s,
		Reason:  reason,
		At:      time.UnixMilli(0).UTC(),
	}
	apply := func(c *domain.Content) {
		d.Rev = c.Rev
		c.Status, c.Reason, c.Moved, c.ReviewedAt = s, reason, c.Moved+1, c.Reviewed(s, time.UnixMilli(0).UTC())
		if s == domain.Approved {
			c.ShownRev = c.Rev
		}
	}
	if p := m.posts[id]; p != nil {
		d.Kind, d.Author = domain.KindPost, p.Author.ID
		apply(&p.Content)
	} else if c := m.comments[id]; c != nil {
		d.Kind, d.Author = domain.KindComment, c.Author.ID
		apply(&c.Content)
	}
	m.decisions = append(m.decisions, d)
}

func (m memoryModeration) Decisions(_ context.Context, author, subject domain.ID) (out []domain.Decision, err error) {
	m.mu.Lock()
	defer m.mu.Unlock()
	for _, d := range m.decisions {
		if d.Author == author && d.Subject == subject {
			out = append(out, d)
		}
	}
	return out, nil
}

func (memoryModeration) Record(context.Context, domain.ID, []domain.ID) (domain.AuthorRecord, error) {
	return domain.AuthorRecord{}, nil
}

// Judge approves every item.
func (m memoryModeration) Judge(ctx context.Context, meta domain.Meta,
	texts []domain.JudgeText) (all []domain.Verdict, err error) {
	if m.stalled != nil {
		select {
		case <-m.stalled:
		case <-ctx.Done():
		}
	}
	if err := ctx.Err(); err != nil {
		return nil, &domain.Error{Kind: domain.Unavailable, Err: err}
	}
	m.judged.Add(int64(len(texts)))
	for _, c := range texts {
		item := c.Item(meta.At)
		d := domain.Decision{
			ID:      domain.NewID(item.Author.ID.Slot(), meta.At, 1),
			Kind:    domain.KindText,
			Subject: item.ID,
			Rev:     c.Rev,
			Author:  item.Author.ID,
			At:      meta.At,
			Status:  domain.Approved,
		}
		all = append(all, d.Verdict())
	}
	return all, nil
}

type memoryTickets struct {
	domain.TicketService
	*memory
}

func (m memoryTickets) OpenTicket(_ context.Context, c domain.OpenTicket) (domain.TicketChange, error) {
	return once(m.memory, c.Meta, func() (domain.TicketChange, error) {
		t := &domain.Ticket{
			ID:        c.ID,
			Kind:      c.Kind,
			State:     domain.TicketOpen,
			Item:      c.Item,
			Subject:   c.Subject,
			Rev:       c.Rev,
			Author:    c.Author,
			Opener:    c.By.ID,
			Text:      c.Text,
			CreatedAt: c.At,
			Post:      c.Post,
			Origin:    c.Origin,
			Outside:   c.Outside,
		}
		if c.Kind == domain.TicketReport {
			t.Reporters = []domain.ID{c.By.ID}
		}
		m.tickets = append(m.tickets, t)
		return domain.TicketChange{Ticket: *t, Position: m.position()}, nil
	})
}

func (m memoryTickets) DecideTicket(_ context.Context, c domain.DecideTicket) (domain.TicketChange, error) {
	return once(m.memory, c.Meta, func() (domain.TicketChange, error) {
		for _, t := range m.tickets {
			if t.ID != c.ID {
				continue
			}
			if t.State == domain.TicketClosed {
				return domain.TicketChange{}, domain.Errorf(domain.Conflict, "The ticket is closed.")
			}
			t.State, t.Outcome, t.Note, t.ClosedAt, t.DecidedBy, t.Moved = domain.TicketClosed, c.Outcome, c.Note, c.At,
				c.By.ID, t.Moved+1
			return domain.TicketChange{Ticket: *t, Position: m.position()}, nil
		}
		return domain.TicketChange{}, edge.NotFound()
	})
}

func (m memoryTickets) Ticket(ctx context.Context, id domain.ID) (domain.Ticket, error) {
	m.mu.Lock()
	defer m.mu.Unlock()
	if err := m.checkLeader(ctx); err != nil {
		return domain.Ticket{}, err
	}
	for _, t := range m.tickets {
		if t.ID == id {
			return *t, nil
		}
	}
	return domain.Ticket{}, edge.NotFound()
}

func (m memoryTickets) Case(ctx context.Context, id domain.ID) (domain.TicketCase, error) {
	t, err := m.Ticket(ctx, id)
	return domain.TicketCase{Ticket: t}, err
}
