package tickets

import (
	"cmp"
	"slices"

	"ticketing/domain"
	"ticketing/gateway/edge"
	"ticketing/gateway/web"
)

// maxCountedCauses is how many held tickets the queue reads to count their causes.
const maxCountedCauses = 1_000

// A causeLink narrows the queue to the tickets with one cause.
type causeLink struct {
	Cause        domain.HoldCause
	Plugin, Name string // see [domain.HoldCause.Rule]
	URL          string
	Current      bool
	Count        int
	AtLeast      bool // Count is a lower bound
}

// causeLinks returns the causes of the held tickets in some spaces, most frequent first. The selected cause is listed
// even if it has no tickets left.
func (g *Handlers) causeLinks(c *edge.Call, q *queueView, spaces []string) (links []causeLink, _ error) {
	selected := domain.HoldCause(q.Filter.Cause)
	otherKind := q.Filter.Kind != "" && q.Filter.Kind != domain.TicketHeld.String()
	if otherKind || q.Filter.Expired || (q.One != nil && selected == "") {
		return nil, nil
	}

	counts, partial, err := g.Services.Queue.CountHoldCauses(c.Context(), spaces, maxCountedCauses)
	if err != nil {
		return nil, domain.Wrap("gateway.causeLinks", err)
	}
	if selected == "" && len(counts) < 2 { // the filter by kind does the same
		return nil, nil
	}
	if _, listed := counts[selected]; !listed && selected != "" {
		counts[selected] = 0
	}

	for cause, n := range counts {
		link := causeLink{
			Cause:   cause,
			URL:     "/queue" + web.QueueFilter{Space: q.Filter.Space, Cause: string(cause)}.Query(),
			Current: cause == selected,
			Count:   n,
			AtLeast: partial,
		}
		link.Plugin, link.Name = cause.Rule()
		links = append(links, link)
	}
	slices.SortFunc(links, func(a, b causeLink) int { return cmp.Or(b.Count-a.Count, cmp.Compare(a.Cause, b.Cause)) })
	return links, nil
}
