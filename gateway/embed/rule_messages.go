package embed

import (
	"slices"
	"strings"

	"ticketing/api"
	"ticketing/domain"
	"ticketing/gateway/edge"
	"ticketing/gateway/translation"
	"ticketing/gateway/web"
	"ticketing/internal/text/markdown"
)

// addRuleMessages adds what rules have told the viewer to the row of their own comment.
func (g *Handlers) addRuleMessages(c *edge.Call, row *api.EmbedRow, m *domain.Comment, language *translation.Language) {
	messages := m.CurrentMessages()
	row.Message = strings.Join(messages, "\n\n")

	builder := web.FindBuilderMessages(c.Context(), c.Edge, m.Author.ID, m.ID, &m.Content)
	if builder.Has(m.Reason) {
		row.ReasonHTML = markdown.AbsoluteLinks(string(builder.ReasonHTML(language, m.Reason)), g.Home())
	}
	if !slices.ContainsFunc(messages, builder.Has) {
		return
	}

	for i, text := range messages {
		messages[i] = string(builder.MessageHTML(text))
	}
	row.MessageHTML = markdown.AbsoluteLinks(strings.Join(messages, "<br><br>"), g.Home())
}
