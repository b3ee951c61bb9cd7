package hooks

import (
	"slices"
	"time"

	"ticketing/domain"
	"ticketing/runtime/shard"
)

type nothing struct{}

// interest is a webhook's subscription.
type interest struct {
	ID        domain.ID `cbor:"1,keyasint"`
	Events    []string  `cbor:"2,keyasint,omitempty"` // empty: all but the opt-in types
	Kept      bool      `cbor:"3,keyasint,omitempty"` // the webhook has no URL, so its events are only stored
	Deletions bool      `cbor:"4,keyasint,omitempty"` // see Webhook.Deletions
	Chat      bool      `cbor:"5,keyasint,omitempty"`
}

func interestOf(w *domain.Webhook) *interest {
	return &interest{ID: w.ID, Events: w.Events, Kept: w.URL == "", Deletions: w.Deletions, Chat: w.IsChat()}
}

func (i *interest) in(event string) bool {
	if len(i.Events) == 0 {
		return !domain.IsOptInEvent(event) && (i.Deletions || domain.IsOriginalEvent(event))
	}
	return slices.Contains(i.Events, event)
}

// checkOperator returns an error unless the caller is an operator.
func checkOperator(by domain.Principal) error {
	if !by.Roles.Has(domain.RoleOperator) {
		return domain.Errorf(domain.Forbidden, "Only an operator can change webhooks.")
	}
	return nil
}

// find returns a webhook with its spool.
func find(v *shard.View, id domain.ID) (w domain.Webhook, err error) {
	if !v.Get(webhookKey(id), &w) {
		return w, domain.Errorf(domain.NotFound, "Webhook not found.")
	}
	v.Get(spoolKey(id), &w.WebhookSpool)
	return w, nil
}

// findForUpdate returns a webhook after checking that the caller may change it.
func findForUpdate(tx *shard.Tx, by domain.Principal, id domain.ID) (w domain.Webhook, err error) {
	if err := checkOperator(by); err != nil {
		return w, err
	}
	w, err = find(&tx.View, id)
	if err == nil && by.Space != "" && by.Space != w.Space {
		err = errOtherSpace
	}
	return w, err
}

var errOtherSpace = domain.CodeOtherSpace.Errorf("This webhook does not belong to the API key's space.")

// put stores a webhook. Its spool state has a separate key, because it changes far more often.
func put(tx *shard.Tx, w *domain.Webhook) {
	tx.Put(spoolKey(w.ID), &w.WebhookSpool)
	alone := *w
	alone.WebhookSpool = domain.WebhookSpool{}
	tx.Put(webhookKey(w.ID), &alone)
}

// saveEdited stores an edited webhook and clears its failure state, so that pending events are retried immediately.
func (s *service) saveEdited(tx *shard.Tx, w *domain.Webhook) {
	w.Changed++
	w.ChangedAt = tx.At()
	w.FailingAt = time.Time{}
	w.Failure = ""
	put(tx, w)
	s.wakeSender()
}

func (s *service) set(tx *shard.Tx, c *domain.SetWebhook) (w domain.Webhook, err error) {
	if c.New {
		w, err = create(tx, c)
	} else {
		w, err = findForUpdate(tx, c.By, c.ID)
	}
	if err != nil {
		return w, err
	}
	if c.URL != nil {
		if err := domain.CheckWebhookURL(*c.URL); err != nil {
			return w, err
		}
		recordAddress(&w, c)
		if w.URL = *c.URL; w.URL == "" {
			w.Done = w.Last
		}
	}
	if c.Events != nil {
		if err := domain.CheckWebhookEvents(*c.Events, w.Space); err != nil {
			return w, err
		}
		w.Events = *c.Events
	}

	switch {
	case c.On == nil:
	case *c.On:
		w.OffSince = time.Time{}
		w.OffReason = ""
	case w.OffSince.IsZero():
		w.OffSince = tx.At()
		w.OffReason = domain.WebhookOffByOperator
	}

	if w.IsChat() {
		if err := applyChatSettings(&w, c); err != nil {
			return w, err
		}
	}
	if w.NeedsSecret && w.OffSince.IsZero() && w.URL != "" {
		return w, errNeedsSecret
	}

	s.saveEdited(tx, &w)
	setSubscription(tx, &w, interestOf(&w))
	return w, nil
}

var errNeedsSecret = domain.Errorf(domain.Conflict,
	"This webhook's secret was lost when a backup was restored. Rotate the secret and update the receiver first.")

// create checks permissions and limits, and returns a new webhook. The webhook receives only future events.
func create(tx *shard.Tx, c *domain.SetWebhook) (w domain.Webhook, err error) {
	if err := checkOperator(c.By); err != nil {
		return w, err
	}
	if c.By.Space != "" && c.By.Space != c.Space {
		return w, errOtherSpace
	}

	const limitReached = "The limit of %d webhooks has been reached. Delete a webhook first."
	var inSpace []interest
	tx.Get(interestsKey(c.Space), &inSpace)
	if len(inSpace) >= domain.MaxWebhooks {
		return w, domain.Errorf(domain.Conflict, limitReached, domain.MaxWebhooks)
	}

	total := 0
	tx.Scan(at(tableWebhook), func(shard.Key, func(any)) bool {
		total++
		return true
	})
	if total >= domain.MaxWebhooksAll {
		return w, domain.Errorf(domain.Conflict, limitReached, domain.MaxWebhooksAll)
	}

	startNumbering(tx, c.ID)
	return domain.Webhook{
		ID:           c.ID,
		Space:        c.Space,
		CreatedAt:    tx.At(),
		Key:          1,
		Format:       c.Format,
		Deletions:    true,
		WebhookSpool: domain.WebhookSpool{First: 1},
	}, nil
}

// setSubscription stores a webhook's subscription, or removes it if wants is nil.
func setSubscription(tx *shard.Tx, w *domain.Webhook, wants *interest) {
	key := interestsKey(w.Space)
	var all []interest
	tx.Get(key, &all)
	all = slices.DeleteFunc(all, func(i interest) bool { return i.ID == w.ID })
	if wants != nil {
		all = append(all, *wants)
	}
	tx.Put(key, all)
}

func (s *service) rotate(tx *shard.Tx, c *domain.WebhookCommand) (domain.Webhook, error) {
	w, err := findForUpdate(tx, c.By, c.ID)
	if err != nil {
		return w, err
	}
	if w.IsChat() {
		return w, errChatHasNoSecret
	}

	signing := slices.DeleteFunc(append([]time.Time{w.OverlapUntil}, w.OlderUntil...),
		func(until time.Time) bool { return !tx.At().Before(until) })
	if len(signing)+2 > domain.MaxWebhookSecrets {
		return w, domain.Errorf(domain.Conflict, "Rotating again would revoke a secret that is valid until %s. Try "+
			"again after that time.", signing[len(signing)-1].UTC().Format("2 January 2006, 15:04 UTC"))
	}

	w.Key++
	if !w.NeedsSecret { // a lost secret cannot sign
		w.OverlapUntil = tx.At().Add(domain.WebhookOverlap)
		w.OlderUntil = signing
	}
	w.NeedsSecret = false
	w.Custody.Holder = c.Holder
	s.saveEdited(tx, &w)
	return w, nil
}

// delete deletes a webhook. It may have many events, so cleanup deletes them in batches.
func (s *service) delete(tx *shard.Tx, c *domain.WebhookCommand) (struct{}, error) {
	w, err := findForUpdate(tx, c.By, c.ID)
	if err != nil {
		return struct{}{}, err
	}
	tx.Delete(webhookKey(w.ID))
	setSubscription(tx, &w, nil)
	s.wakeSender()
	return struct{}{}, nil
}

// list returns all webhooks, oldest first, because IDs sort by creation time.
func (s *service) list(v *shard.View, _ *nothing) ([]domain.Webhook, error) {
	all := []domain.Webhook{}
	v.Scan(at(tableWebhook), func(_ shard.Key, decode func(any)) bool {
		var w domain.Webhook
		decode(&w)
		v.Get(spoolKey(w.ID), &w.WebhookSpool)
		all = append(all, w)
		return true
	})
	return all, nil
}
