package web

import (
	"slices"

	"ticketing/domain"
	"ticketing/gateway/edge"
)

// StrikeRecords returns an author's strikes in the spaces of a reach.
func (g *Web) StrikeRecords(c *edge.Call, author domain.ID, in edge.SpaceSet) ([]domain.StrikeRecord, error) {
	all, err := g.Services.Strikes.AllStrikes(c.Context(), author, c.At)
	return slices.DeleteFunc(all, func(r domain.StrikeRecord) bool { return !in.Has(r.Space) }), err
}
