package moderation

import "ticketing/domain"

const (
	// authorFailureFuel is how much of a scarce budget the failures on one author's items may use.
	authorFailureFuel = 20 * failureFuel
	// maxFailingAuthors bounds the memory of a space on a shard. The failures of further authors are not attributed.
	maxFailingAuthors = 256
)

// failureCosts is the fuel that was spent on each author's failed items, since the space's budget was last full. It
// keeps an author whose items make a rule fail from using up the budget, which would hold everybody's content.
type failureCosts map[domain.ID]float64

func (c failureCosts) add(author domain.ID, fuel float64) {
	if _, known := c[author]; known || len(c) < maxFailingAuthors {
		c[author] += fuel
	}
}

func (c failureCosts) exceeded(author domain.ID) bool { return c[author] >= authorFailureFuel }
