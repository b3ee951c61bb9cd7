package gateway

import (
	"cmp"
	"context"
	"slices"

	"ticketing/domain"
)

// memoryWebhooks keeps webhooks, and sends nothing.
type memoryWebhooks struct {
	m      *memory
	all    []domain.Webhook
	events map[domain.ID][]domain.WebhookEntry
}

var errNoWebhook = domain.Errorf(domain.NotFound, "There is no such webhook.")

// theirs refuses a key for another space.
func theirs(by domain.Principal, space string) error {
	if by.Space != "" && by.Space != space {
		return domain.CodeOtherSpace.Errorf("")
	}
	return nil
}

// do changes a webhook.
func (h *memoryWebhooks) do(
	m domain.Meta,
	by domain.Principal,
	id domain.ID,
	change func(w *domain.Webhook) error,
) (domain.Webhook, error) {
	return once(h.m, m, func() (domain.Webhook, error) {
		i := slices.IndexFunc(h.all, func(w domain.Webhook) bool { return w.ID == id })
		if i < 0 {
			return domain.Webhook{}, errNoWebhook
		}
		w := h.all[i]
		if err := theirs(by, w.Space); err != nil {
			return w, err
		}
		if err := change(&w); err != nil {
			return w, err
		}
		h.all[i] = w
		return w, nil
	})
}

func (h *memoryWebhooks) SetWebhook(_ context.Context, c domain.SetWebhook) (domain.Webhook, error) {
	set := func(w *domain.Webhook) error {
		if c.URL != nil {
			w.URL = *c.URL
		}
		if c.Events != nil {
			w.Events = *c.Events
		}
		if w.OffSince = w.CreatedAt; c.On == nil || *c.On {
			w.OffSince = domain.Webhook{}.OffSince
		}
		if err := domain.CheckWebhookURL(w.URL); err != nil {
			return err
		}
		return domain.CheckWebhookEvents(w.Events, w.Space)
	}
	if !c.New {
		return h.do(c.Meta, c.By, c.ID, set)
	}
	return once(h.m, c.Meta, func() (domain.Webhook, error) {
		w := domain.Webhook{ID: c.ID, Space: c.Space, CreatedAt: c.At, Key: 1}
		if err := cmp.Or(theirs(c.By, c.Space), set(&w)); err != nil {
			return w, err
		}
		h.all = append(h.all, w)
		return w, nil
	})
}

func (h *memoryWebhooks) RotateWebhook(_ context.Context, c domain.WebhookCommand) (domain.Webhook, error) {
	return h.do(c.Meta, c.By, c.ID, func(w *domain.Webhook) error {
		w.Key, w.OverlapUntil = w.Key+1, c.At.Add(domain.WebhookOverlap)
		return nil
	})
}

func (h *memoryWebhooks) DeleteWebhook(_ context.Context, c domain.WebhookCommand) error {
	_, err := h.do(c.Meta, c.By, c.ID, func(w *domain.Webhook) error { w.OffSince = c.At; return nil })
	h.m.mu.Lock()
	defer h.m.mu.Unlock()
	if err == nil {
		h.all = slices.DeleteFunc(h.all, func(w domain.Webhook) bool { return w.ID == c.ID })
	}
	return err
}

func (h *memoryWebhooks) TestWebhook(
	_ context.Context,
	c domain.WebhookCommand,
) (e domain.WebhookEntry, err error) {
	_, err = h.do(c.Meta, c.By, c.ID, func(w *domain.Webhook) error {
		w.Last++
		e = domain.WebhookEntry{Number: w.Last, Delivery: domain.Delivery{State: domain.DeliveryWaiting},
			Event: domain.WebhookEvent{ID: domain.NewID(0, c.At, w.Last), Type: domain.HookTest, At: c.At}}
		if h.events == nil {
			h.events = map[domain.ID][]domain.WebhookEntry{}
		}
		h.events[w.ID] = append(h.events[w.ID], e)
		return nil
	})
	return e, err
}

func (h *memoryWebhooks) ReplayWebhook(_ context.Context, c domain.ReplayWebhook) (domain.Webhook, error) {
	return h.do(c.Meta, c.By, c.ID, func(w *domain.Webhook) error { w.Done = 0; return nil })
}

func (h *memoryWebhooks) Webhooks(ctx context.Context) ([]domain.Webhook, error) {
	h.m.mu.Lock()
	defer h.m.mu.Unlock()
	return slices.Clone(h.all), h.m.reach(ctx)
}

func (h *memoryWebhooks) WebhookEvents(
	ctx context.Context,
	q domain.ListWebhookEvents,
) ([]domain.WebhookEntry, error) {
	h.m.mu.Lock()
	defer h.m.mu.Unlock()
	if !slices.ContainsFunc(h.all, func(w domain.Webhook) bool { return w.ID == q.ID }) {
		return nil, errNoWebhook
	}
	all := slices.Clone(h.events[q.ID])
	if q.Newest {
		slices.Reverse(all)
	}
	all = slices.DeleteFunc(all, func(e domain.WebhookEntry) bool {
		return !q.Newest && e.Number <= q.From || q.Newest && q.From > 0 && e.Number >= q.From
	})
	return all[:min(q.Limit, len(all))], h.m.reach(ctx)
}
