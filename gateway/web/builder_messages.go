package web

import (
	"context"
	"html/template"
	"path"
	"slices"
	"strings"

	"ticketing/domain"
	"ticketing/gateway/edge"
	"ticketing/gateway/translation"
	"ticketing/internal/text/markdown"
)

// BuilderMessages are the texts about one item that a moderator wrote in the rule builder. Those are Markdown. Any
// other reason or message is plain text, because a plugin can quote a member. A nil value has no texts.
type BuilderMessages struct{ texts []string }

// FindBuilderMessages looks up which of an item's reason and messages come from the rule builder. The item stores only
// their texts, so the answer is in its decisions. If those have expired or cannot be read, the texts stay plain.
func FindBuilderMessages(ctx context.Context, e *edge.Edge, author, subject domain.ID,
	c *domain.Content) *BuilderMessages {
	if !mayHaveMarkup(c.Reason) && !slices.ContainsFunc(c.Messages.Texts(), mayHaveMarkup) {
		return nil
	}

	decisions, err := e.Services.Moderation.Decisions(ctx, author, subject)
	if err != nil {
		return nil
	}
	return builderMessagesOf(decisions)
}

func builderMessagesOf(decisions []domain.Decision) *BuilderMessages {
	var texts []string
	for i := range decisions {
		for _, o := range decisions[i].Rules {
			if path.Base(o.Rule) == domain.ConditionsRule && len(o.Matches) > 0 {
				texts = append(texts, o.Detail)
			}
		}
		for _, m := range decisions[i].SentMessages() {
			if m.Match != "" { // the host took the text from a rule's configuration
				texts = append(texts, m.Text)
			}
		}
	}

	texts = slices.DeleteFunc(texts, func(text string) bool { return !mayHaveMarkup(text) })
	if len(texts) == 0 {
		return nil
	}
	return &BuilderMessages{texts}
}

// mayHaveMarkup rules out the texts that look the same as plain text and as Markdown, which saves most lookups.
func mayHaveMarkup(text string) bool {
	return strings.ContainsAny(text, "\n[*_~`") || strings.Contains(text, "://") || strings.Contains(text, "www.")
}

// cut splits a text after the builder message that it starts with, which is "" if there is none. The rest is what the
// denial of an appeal has appended.
func (m *BuilderMessages) cut(text string) (message, rest string) {
	if m == nil {
		return "", text
	}
	if slices.Contains(m.texts, text) {
		return text, ""
	}

	original, denial, _ := domain.CutAppealDenied(text)
	denied := func(one string) bool { return strings.HasPrefix(text, domain.DeniedAppealReason(one, "")) }
	if denial != "" && slices.ContainsFunc(m.texts, denied) {
		return original, text[strings.Index(text, denial):]
	}
	return "", text
}

// Has reports whether a reason or a message has a part to render.
func (m *BuilderMessages) Has(text string) bool {
	message, _ := m.cut(text)
	return message != ""
}

// MessageHTML renders a rule's message without block elements.
func (m *BuilderMessages) MessageHTML(text string) template.HTML {
	if m.Has(text) {
		return m.ReasonHTML(nil, text)
	}
	return template.HTML(template.HTMLEscapeString(text))
}

// ReasonHTML translates the reason for a decision, and renders it without block elements.
func (m *BuilderMessages) ReasonHTML(l *translation.Language, text string) template.HTML {
	message, rest := m.cut(text)
	plain := template.HTMLEscapeString(l.Reason(rest))
	if message == "" {
		return template.HTML(plain)
	}
	return template.HTML(strings.TrimSpace(markdown.InlineHTML(message) + " " + plain))
}

// DraftNoteHTML renders a note as the same message is shown after the content is sent.
func DraftNoteHTML(l *translation.Language, note domain.DraftNote) template.HTML {
	var written *BuilderMessages
	if note.Markdown && mayHaveMarkup(note.Message) {
		written = &BuilderMessages{[]string{note.Message}}
	}
	return written.ReasonHTML(l, note.Message)
}

// ForEmail returns a reason or a message as plain text, in which links have their absolute addresses.
func (m *BuilderMessages) ForEmail(text, home string) string {
	message, rest := m.cut(text)
	if message == "" {
		return text
	}
	return strings.TrimSpace(markdown.InlineForEmail(message, home) + " " + rest)
}
