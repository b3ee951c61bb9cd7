package moderation

import (
	"encoding/json/jsontext"
	"encoding/json/v2"
	"slices"
	"strconv"

	"ticketing/api"
	"ticketing/domain"
	"ticketing/internal/rules/ruleitem"
	"ticketing/internal/text/hypertext"
)

// sentContext is the newest messages of an item's context. Too much context must not fail a report, so older messages
// are dropped during decoding, and the context does not count toward the limit on the request's text.
type sentContext struct {
	messages []api.ContextMessage
	dropped  int
	size     int // of the JSON value
}

// UnmarshalJSONFrom decodes an array of messages.
func (s *sentContext) UnmarshalJSONFrom(d *jsontext.Decoder) error {
	*s = sentContext{}
	if d.PeekKind() != '[' {
		return json.UnmarshalDecode(d, &s.messages) // null, or the usual error
	}

	start := d.InputOffset()
	if _, err := d.ReadToken(); err != nil {
		return err
	}
	for d.PeekKind() != ']' {
		var m api.ContextMessage
		if err := json.UnmarshalDecode(d, &m); err != nil {
			return err
		}
		if len(s.messages) == domain.MaxContextMessages {
			s.messages = slices.Delete(s.messages, 0, 1)
			s.dropped++
		}
		s.messages = append(s.messages, m)
	}

	_, err := d.ReadToken()
	s.size = int(d.InputOffset() - start)
	return err
}

// readContext returns an item's context without the item itself, or nil if there is none. It adds every fault to f.
func (in *item) readContext(f *domain.Fields, space string) *domain.Conversation {
	var messages []domain.ContextMessage
	for i, m := range in.Context.messages {
		field := "context." + strconv.Itoa(in.Context.dropped+i)
		domain.ValidateExternalID(f, field+".id", m.ID)
		domain.ValidateExternalID(f, field+".author.id", m.Author.ID)
		if m.ID == in.ID && m.Author.ID == in.Author.ID {
			continue
		}

		text := domain.OutsideText{
			Space:  space,
			Key:    m.ID,
			Writer: m.Author.ID,
			Text:   contextText(in.Format, m.Text),
			Name:   withoutControls(firstChars(m.Author.Name, domain.MaxSpaceName)),
		}
		messages = append(messages, text.ContextMessage())
	}
	return domain.NewConversation(messages)
}

// contextText returns a message as plain text. HTML that cannot be parsed is shown as it was sent.
func contextText(format, sent string) string {
	text := firstChars(sent, domain.MaxContextBytes+1) // enough for the conversation to see that it is too long
	if format == formatHTML && len(sent) <= ruleitem.MaxHTML {
		if plain, _, err := hypertext.ForRulesAndBody(sent); err == nil {
			text = plain
		}
	}
	return withoutControls(text)
}
