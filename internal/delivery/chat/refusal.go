package chat

import (
	"encoding/json"
	"fmt"
	"net/http"
	"strings"

	"ticketing/domain"
)

const replaceWebhook = "Create a new webhook in the chat service, and enter its URL."

// refusal has the fields that the services use in JSON error responses.
type refusal struct {
	Code        int    `json:"code"`        // Discord and ntfy
	Description string `json:"description"` // Telegram
	Parameters  struct {
		NewChatID int64 `json:"migrate_to_chat_id"`
	} `json:"parameters"` // Telegram
}

// ExplainRefusal returns the cause and the remedy of a known error response, or "". It never quotes text from the
// response, which may repeat the secret URL.
func ExplainRefusal(w *domain.Webhook, status int, body []byte) string {
	var r refusal
	_ = json.Unmarshal(body, &r) // any other body leaves the fields empty

	switch {
	case IsDiscord(w):
		return explainDiscord(status, &r)
	case w.Format == domain.ChatSlack:
		return explainSlack(strings.TrimSpace(string(body)))
	case w.Format == domain.ChatTelegram:
		return explainTelegram(status, &r)
	}
	return explainNtfy(status, &r)
}

// IsDiscord reports whether a chat webhook posts to Discord, which also has an endpoint for Slack's format.
func IsDiscord(w *domain.Webhook) bool {
	return w.Format == domain.ChatDiscord || (w.IsChat() && Suggest(w.URL) == domain.ChatDiscord)
}

func explainDiscord(status int, r *refusal) string {
	const (
		unknownChannel = 10003
		invalidToken   = 50027
		threadRequired = 220001
	)
	switch {
	case r.Code == threadRequired:
		return "The channel is a forum. Add ?thread_id= and the ID of one of its posts to the URL."
	case r.Code == unknownChannel:
		return "The channel or thread does not exist. Check thread_id, and enter the URL again."
	case r.Code == invalidToken:
		return "The webhook's token is not valid. Copy the whole URL from Discord, and enter it again."
	case status == http.StatusNotFound:
		return "The webhook does not exist in Discord. " + replaceWebhook
	}
	return ""
}

func explainSlack(code string) string {
	switch code {
	case "no_service", "no_team", "invalid_token":
		return "The webhook was removed, or its URL is incomplete. " + replaceWebhook
	case "channel_not_found", "channel_is_archived":
		return "The channel was deleted or archived. " + replaceWebhook
	case "action_prohibited":
		return "The workspace does not let this webhook post. Ask its administrator, or use another channel."
	}
	return ""
}

func explainTelegram(status int, r *refusal) string {
	switch {
	case r.Parameters.NewChatID != 0:
		return fmt.Sprintf("The group has become a supergroup. Enter the URL again with chat_id=%d.",
			r.Parameters.NewChatID)
	case strings.Contains(r.Description, "chat not found"):
		return "The bot does not know this chat. Add the bot to the chat, or enter the URL with the right chat_id."
	case strings.Contains(r.Description, "thread not found"):
		return "The topic does not exist. Enter the URL with another message_thread_id, or without one."
	case status == http.StatusForbidden || strings.Contains(r.Description, "rights to send"):
		return "The bot may not post in this chat. Add, start or unblock the bot, and allow it to send messages."
	case status == http.StatusUnauthorized || status == http.StatusNotFound:
		return "The bot's token or the path is wrong. Enter the URL again with the token from BotFather."
	}
	return ""
}

func explainNtfy(status int, r *refusal) string {
	const messageLimit = 42908
	switch {
	case r.Code == messageLimit:
		return "The daily message limit is used up. Wait until it resets, or use an account with a higher limit."
	case status == http.StatusUnauthorized || status == http.StatusForbidden:
		return "The topic needs an account that may publish. Enter the URL as https://USER:PASSWORD@HOST/TOPIC."
	}
	return ""
}
