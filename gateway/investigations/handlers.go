// Package investigations serves searches of past content, bulk actions on their results, and the blocking of an image
// together with its copies. A search uses the same conditions as the rule builder, and its page keeps the whole search
// in the URL, so that moderators can share it.
package investigations

import (
	"ticketing/gateway/builder"
	"ticketing/gateway/edge"
	"ticketing/gateway/web"
)

// Handlers serve the API and the pages of investigations.
type Handlers struct {
	*web.Web
	builder *builder.Handlers
}

// New returns the handlers. The rule builder suggests the conditions of a search that starts from a ticket.
func New(w *web.Web, b *builder.Handlers) *Handlers { return &Handlers{w, b} }

func (g *Handlers) render(c *edge.Call, status int, name string, v web.View) error {
	v.Tab = "queue"
	v.Assets = []string{"builder.css", "investigate.css", "builder.js", "investigate.js"}
	return g.Render(c, status, name, v)
}
