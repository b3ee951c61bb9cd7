package hooks

import (
	"context"

	"ticketing/domain"
	"ticketing/runtime/shard"
	"ticketing/runtime/system"
)

// recordAddress updates a webhook's custody for a command that has a URL. The URL of a chat is its secret.
func recordAddress(w *domain.Webhook, c *domain.SetWebhook) {
	switch {
	case c.New || w.IsChat() || w.URL == "":
		w.Custody = domain.Custody{Holder: c.Holder}
	case *c.URL != w.URL:
		w.Custody.AddressedBy = c.Holder
	}
}

func (s *service) changeCredential(tx *shard.Tx, c *domain.ChangeCredential) (struct{}, error) {
	w, err := findForUpdate(tx, c.By, c.ID)
	if err != nil {
		return struct{}{}, err
	}
	if err := domain.NeedsFormat(tx.Format(), c.Format()); err != nil {
		return struct{}{}, err
	}

	if c.Action == domain.AdoptCredential {
		w.Custody = domain.Custody{Holder: c.By.ID}
	} else if tx.At().Before(w.OverlapUntil) {
		w.OverlapUntil = tx.At()
		w.OlderUntil = nil
	}
	s.saveEdited(tx, &w)
	return struct{}{}, nil
}

// ChangeCredential implements domain.WebhookService.
func (c Client) ChangeCredential(ctx context.Context, cmd domain.ChangeCredential) error {
	_, _, err := system.Command[struct{}](ctx, c.sys, Name, 0, opChangeCredential, &cmd)
	return err
}
