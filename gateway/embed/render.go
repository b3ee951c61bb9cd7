package embed

import (
	"cmp"
	"context"
	"html"
	"net/http"
	"strings"

	"ticketing/api"
	"ticketing/domain"
	"ticketing/gateway/edge"
	"ticketing/gateway/web"
	"ticketing/internal/text/markdown"
)

// render returns the text of a post or comment as sanitized HTML whose links work on any origin.
func (g *Handlers) render(ctx context.Context, m *domain.Content, text string) string {
	renames := g.RenamesIn(ctx, m, text)

	var rendered string
	switch {
	case m.Format != domain.Markdown:
		rendered = renderPlainText(markdown.PartsWithMentions(text, renames.ProfilePath))
	case g.Reevaluating():
		rendered = markdown.LegacyHTML(text)
	default:
		rendered = web.Decorate(markdown.HTMLWithMentions(text, renames.ProfilePath))
	}
	return markdown.AbsoluteLinks(rendered, g.Home())
}

func renderPlainText(parts []markdown.Part) string {
	var b strings.Builder
	for _, part := range parts {
		if part.Href == "" {
			b.WriteString(strings.ReplaceAll(html.EscapeString(part.Text), "\n", "<br>\n"))
		} else {
			b.WriteString(`<a href="` + html.EscapeString(part.Href) + `" rel="nofollow ugc noopener">` +
				html.EscapeString(part.Text) + "</a>")
		}
	}
	return "<p>" + b.String() + "</p>"
}

// Preview renders the Markdown in the widget's composer. Visitors can use it, because they write before they sign in.
func (g *Handlers) Preview(c *edge.Call) error {
	var in struct {
		Text string `json:"text"`
	}
	if err := cmp.Or(g.checkOrigin(c), c.JSON(&in)); err != nil {
		return err
	}
	if strings.TrimSpace(in.Text) == "" {
		return c.Reply(http.StatusOK, &api.EmbedPreview{})
	}
	if err := domain.CheckComment(in.Text); err != nil {
		return err
	}
	return c.Reply(http.StatusOK,
		&api.EmbedPreview{HTML: g.render(c.Context(), &domain.Content{Format: domain.Markdown}, in.Text)})
}
