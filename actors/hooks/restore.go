package hooks

import (
	"time"

	"ticketing/domain"
	"ticketing/runtime/shard"
	"ticketing/runtime/wire"
)

// RestoreValue returns the value to store for a key when a backup is restored. It disables webhooks, because the
// original cluster may still be running and sending to the same endpoints.
func RestoreValue(k shard.Key, value []byte, at time.Time) ([]byte, error) {
	return rewriteWebhook(k, value, func(w *domain.Webhook) {
		if w.OffSince.IsZero() {
			w.OffSince = at
			w.OffReason = "This server was restored from a backup."
		}
	})
}

// LoseSecret marks a webhook that is restored without the cluster's keys, from which its secrets were derived. They
// also encrypted the URL of a chat webhook. Other values of the state are returned unchanged.
func LoseSecret(k shard.Key, value []byte) ([]byte, error) {
	return rewriteWebhook(k, value, func(w *domain.Webhook) {
		w.NeedsSecret = w.URL != ""
		w.OverlapUntil = time.Time{}
		w.OlderUntil = nil
		w.SealedURL = nil
	})
}

func rewriteWebhook(k shard.Key, value []byte, change func(*domain.Webhook)) ([]byte, error) {
	if k.Table() != tableWebhook {
		return value, nil
	}
	var w domain.Webhook
	if err := wire.Unmarshal(value, &w); err != nil {
		return nil, err
	}
	change(&w)
	return wire.Marshal(&w), nil
}
