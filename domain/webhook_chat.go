package domain

import (
	"slices"
	"strings"
)

// A ChatFormat makes a webhook post short messages to a chat service instead of signed CloudEvents. The zero value is
// an ordinary webhook.
type ChatFormat string

// The chat formats.
const (
	ChatSlack    ChatFormat = "slack" // also Mattermost
	ChatDiscord  ChatFormat = "discord"
	ChatTelegram ChatFormat = "telegram"
	ChatText     ChatFormat = "text" // plain text, for ntfy
)

// ParseChatFormat returns the format with a name or a synonym, or an Invalid error for the field "format". An empty
// name and "cloudevents" give the zero format.
func ParseChatFormat(name string) (ChatFormat, error) {
	switch f := ChatFormat(strings.ToLower(name)); f {
	case "", "cloudevents":
		return "", nil
	case ChatSlack, ChatDiscord, ChatTelegram, ChatText:
		return f, nil
	case "mattermost":
		return ChatSlack, nil
	case "ntfy":
		return ChatText, nil
	}
	return "", InvalidField("format",
		"The format must be slack, mattermost, discord, telegram, ntfy, text or cloudevents.")
}

// IsChat reports whether the webhook posts to a chat service.
func (w *Webhook) IsChat() bool { return w.Format != "" }

// ChatEvents returns the event types of a chat webhook that announces all tickets.
func ChatEvents() []string { return []string{HookTicketOpened, HookTicketUrgent} }

// CheckChatEvents returns an Invalid error if a chat webhook cannot subscribe to one of the event types.
func CheckChatEvents(events []string) error {
	if slices.ContainsFunc(events, func(event string) bool { return !IsOptInEvent(event) }) {
		return InvalidField("events",
			"A chat webhook announces only tickets. Use ticket.urgent for urgent ones, or omit the events for all.")
	}
	return nil
}

// MaxProblemMessage is the maximum number of characters in [AnnounceProblem.Message].
const MaxProblemMessage = 500

// AnnounceProblem reports a failed health check to the server-wide chat webhooks, and to the webhooks that subscribe to
// [HookServerProblem].
type AnnounceProblem struct {
	Meta    `cbor:"1,keyasint"`
	Check   string `cbor:"2,keyasint"` // the check's name
	Message string `cbor:"3,keyasint"` // the problem and its remedy, without user content
	// Solved makes the message an all-clear, which only chats get.
	Solved bool `cbor:"4,keyasint,omitempty"`
	// Retry means that an earlier command had the same message, so only chats get it again.
	Retry bool `cbor:"5,keyasint,omitempty"`
	// ChatMessage is the translation of Message that chats get. It is optional.
	ChatMessage string `cbor:"6,keyasint,omitempty"`
}

// A ServerProblem is the data of a [HookServerProblem] event.
type ServerProblem struct {
	Check   string `cbor:"1,keyasint" json:"check"`
	Message string `cbor:"2,keyasint" json:"message"`
	// Solved marks an all-clear in the queue of a chat.
	Solved bool `cbor:"3,keyasint,omitempty" json:"-"`
}
