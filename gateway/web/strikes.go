package web

import (
	"slices"

	"ticketing/domain"
	"ticketing/gateway/edge"
)

// StrikeRecords returns an author's strikes in the spaces of a reach. There are none before [domain.Format6].
func (g *Web) StrikeRecords(c *edge.Call, author domain.ID, in edge.SpaceSet) ([]domain.StrikeRecord, error) {
	if g.Services.Strikes == nil {
		return nil, nil
	}
	all, err := g.Services.Strikes.AllStrikes(c.Context(), author, c.At)
	return slices.DeleteFunc(all, func(r domain.StrikeRecord) bool { return !in.Has(r.Space) }), err
}
