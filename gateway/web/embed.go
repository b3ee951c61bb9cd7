package web

import (
	"cmp"
	"io"
)

// ExecuteIn renders a template that is not a whole page, in the language with the given tag.
func (g *Web) ExecuteIn(w io.Writer, tag, name string, data any) error {
	return g.execute(w, cmp.Or(g.editions.byTag(tag), g.defaultEdition), name, data)
}
