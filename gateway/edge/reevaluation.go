package edge

// Reevaluating reports whether the cluster is still re-evaluating Markdown that an earlier release approved without
// seeing all of it. A [Health] says so with an optional method of the same name.
func (g *Edge) Reevaluating() bool {
	h, ok := g.health.(interface{ Reevaluating() bool })
	return ok && h.Reevaluating()
}
