package export

import (
	"fmt"
	"time"

	"ticketing/domain"
)

// accessInterval is how often a running export checks its access. It must be far shorter than the time for which a
// deleted space's slug stays reserved, because content is read by slug.
const accessInterval = time.Second

// checkAccess fails if the caller's role in the space has changed, or if an exported space was deleted. It runs after
// a record is read and before it is written, so nothing from a new space with the same slug is sent.
func (e *exporter) checkAccess() error {
	now := e.g.Now()
	if now.Sub(e.checked).Abs() < accessInterval {
		return nil
	}
	e.checked = now
	if err := e.checkRole(); err != nil {
		return fmt.Errorf("checking the caller's access to the space: %w", err)
	}
	if len(e.spaces) == 1 && e.spaces[0] == nil {
		return nil
	}
	current, err := step(e.g.Services.Spaces.Spaces)
	if err != nil {
		return err
	}
	exists := make(map[domain.ID]bool, len(current))
	for i := range current {
		exists[current[i].ID] = true
	}
	for _, space := range e.spaces {
		if space != nil && !exists[space.ID] {
			return fmt.Errorf("space %s was deleted", space.Slug)
		}
	}
	return nil
}
