package edge

import (
	"context"

	"ticketing/domain"
)

// Decline records that the owner of an address's mailbox wants no requests to confirm it for a guest. That lasts for
// [domain.DeclineLife], and is stored only as a keyed hash.
func (g *Edge) Decline(ctx context.Context, address string) error {
	_, err := g.Services.SignUps.Spend(ctx, g.declineQuota(address, 1))
	return err
}

// HasDeclined reports whether an earlier [Edge.Decline] still applies to an address. Commenters must not learn that.
func (g *Edge) HasDeclined(ctx context.Context, address string) (bool, error) {
	spent, err := g.Services.SignUps.Spend(ctx, g.declineQuota(address, 0))
	return spent == domain.SpentBefore, err
}

// declineQuota describes a decline as the one use of a quota. With a limit of 0, spending it only reads.
func (g *Edge) declineQuota(address string, limit int) domain.Spend {
	return domain.Spend{
		Key:     "declined guest confirmation " + domain.Mailbox(address),
		Limit:   limit,
		Until:   g.Now().Add(domain.DeclineLife),
		Holder:  1,
		Lasting: true,
	}
}
