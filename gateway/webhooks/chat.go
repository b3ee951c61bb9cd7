package webhooks

import (
	"fmt"
	"strings"

	"ticketing/api"
	"ticketing/domain"
	"ticketing/gateway/edge"
	"ticketing/internal/delivery/chat"
)

// setNewFormat adds the format of a new webhook to cmd. For a chat format, it also encrypts the URL.
func (g *Handlers) setNewFormat(cmd *domain.SetWebhook, name string) (err error) {
	cmd.Format, err = domain.ParseChatFormat(name)
	if err != nil || cmd.Format == "" {
		return err
	}

	if cmd.URL == nil {
		cmd.URL = new(string)
	}
	return g.sealURL(cmd, cmd.Format)
}

// keepFormat refuses a change of the format, and encrypts a chat webhook's new URL in cmd.
func (g *Handlers) keepFormat(c *edge.Call, cmd *domain.SetWebhook, in *api.NewWebhook) error {
	if in.URL == nil && in.Format == "" {
		return nil
	}
	format, err := domain.ParseChatFormat(in.Format)
	if err != nil {
		return err
	}
	w, err := g.find(c)
	switch {
	case err != nil:
		return err
	case in.Format != "" && format != w.Format:
		return domain.InvalidField("format", "The format of a webhook cannot be changed. Create a new webhook instead.")
	case !w.IsChat() || in.URL == nil:
		return nil
	case *in.URL == w.URL: // the client has sent back the shortened URL that it read
		cmd.URL = nil
		return nil
	}
	return g.sealURL(cmd, w.Format)
}

// sealURL replaces the URL in cmd with its origin and its encryption, so that it reaches no Raft log.
func (g *Handlers) sealURL(cmd *domain.SetWebhook, format domain.ChatFormat) error {
	origin, sealed, err := chat.SealURL(g.Keys.Secret(), cmd.ID, format, strings.TrimSpace(*cmd.URL))
	if err != nil {
		return err
	}

	cmd.URL = &origin
	cmd.SealedURL = &sealed
	return nil
}

// warning returns why a webhook's messages may not work in a chat, or "".
func (g *Handlers) warning(w *domain.Webhook) string {
	if w.IsChat() && g.Config.PublicURL == "" {
		return fmt.Sprintf("The setting public.url is not set, so the links in messages lead to %s.", g.Home())
	}
	if format := chat.Suggest(w.URL); format != "" && !w.IsChat() {
		return fmt.Sprintf("This looks like the URL of a chat service, which cannot display signed events. If so, "+
			"delete this webhook, and create one with the format %s.", format)
	}
	return ""
}
