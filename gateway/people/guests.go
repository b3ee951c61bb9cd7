package people

import (
	"context"
	"time"

	"ticketing/domain"
	"ticketing/gateway/edge"
)

// addGuestsWithEmail adds the guests who get replies at exactly this address, so that an operator can find the sender
// of an erasure request. The read model does not have these addresses. During an outage, the search does without them.
func (g *Handlers) addGuestsWithEmail(c *edge.Call, found *domain.PeoplePage, text string) {
	address, err := domain.NormalizeEmail(text)
	if err != nil {
		return
	}

	ctx, cancel := context.WithTimeout(c.Context(), 2*time.Second)
	defer cancel()
	guests, err := g.Services.Notifications.GuestsWithEmail(ctx, address)
	if err != nil {
		g.Log.Warn("searching the guests' addresses failed", "error", err)
	}
	for _, id := range guests {
		if u, err := g.Services.Query.User(c.Context(), id); err == nil {
			found.People = append(found.People, u)
		}
	}
}
