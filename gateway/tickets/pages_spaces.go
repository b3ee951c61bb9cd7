package tickets

import (
	"cmp"
	"math"
	"slices"

	"ticketing/domain"
	"ticketing/gateway/edge"
	"ticketing/gateway/web"
)

// maxQueueSpaces limits the spaces in the queue's switcher. The queues of other spaces are linked from their own pages.
const maxQueueSpaces = 8

// queueSpace is a space to switch to.
type queueSpace struct {
	Slug    string // the value of the parameter "space"
	Name    string // "" for the first space
	Waiting int
}

// queueSpaces lists the spaces that the caller moderates, if they are several: the chosen one, and those with the
// most open tickets.
func (g *Handlers) queueSpaces(c *edge.Call, chosen string) (out []queueSpace, err error) {
	const op = "gateway.queueSpaces"
	moderated, err := c.AccessibleSpaces(edge.Moderator)
	if err != nil || len(moderated.Spaces) == 1 || !g.AnySpace() {
		return nil, err
	}
	all, err := g.Services.Spaces.Spaces(c.Context())
	if err != nil {
		return nil, domain.Wrap(op, err)
	}
	for _, s := range append(all, domain.Space{}) {
		if !moderated.Has(s.Slug) {
			continue
		}
		totals, err := g.QueueTotals(c, edge.SpaceSet{Spaces: []string{s.Slug}})
		if err != nil {
			return nil, domain.Wrap(op, err)
		}
		if slug, n := cmp.Or(s.Slug, edge.FirstSpaceName), web.OpenTicketCount(totals); n > 0 || slug == chosen {
			out = append(out, queueSpace{slug, s.Name, n})
		}
	}
	rank := func(s queueSpace) int {
		if s.Slug == chosen {
			return math.MaxInt
		}
		return s.Waiting
	}
	slices.SortStableFunc(out, func(a, b queueSpace) int { return cmp.Compare(rank(b), rank(a)) })
	out = out[:min(len(out), maxQueueSpaces)]
	slices.SortFunc(out, func(a, b queueSpace) int { return cmp.Compare(a.Slug, b.Slug) })
	return out, nil
}
