package hooks

import (
	"net/http"

	"ticketing/domain"
	"ticketing/internal/delivery/chat"
)

var (
	errNeedsChatURL = domain.Errorf(domain.Conflict,
		"This webhook's URL was lost when a backup was restored. Enter the URL again first.")
	errChatHasNoSecret = domain.Errorf(domain.Conflict,
		"A chat webhook has no signing secret. Create a new URL in the chat service, and enter it here.")
)

// applyChatSettings stores the encrypted URL of a chat webhook, and checks the settings that w already has from c.
func applyChatSettings(w *domain.Webhook, c *domain.SetWebhook) error {
	if w.URL == "" || (c.URL != nil && c.SealedURL == nil) {
		return domain.InvalidField("url", "A chat webhook needs the URL from the chat service.")
	}
	if err := domain.CheckChatEvents(w.Events); err != nil {
		return err
	}

	if len(w.Events) == 0 {
		w.Events = domain.ChatEvents()
	}
	if c.SealedURL != nil {
		w.SealedURL = *c.SealedURL
		w.NeedsSecret = false
	}

	if w.NeedsSecret && w.OffSince.IsZero() {
		return errNeedsChatURL
	}
	return nil
}

// isChatGone reports whether a status means that a chat's URL will never work again. Discord restricts clients that
// keep using a webhook after a 404.
func isChatGone(w *domain.Webhook, status int) bool {
	return (status == http.StatusGone && w.IsChat()) || (status == http.StatusNotFound && chat.IsDiscord(w))
}
