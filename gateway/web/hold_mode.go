package web

import (
	"ticketing/domain"
	"ticketing/gateway/edge"
	"ticketing/internal/conditions"
)

// HoldMode returns which of a space's posts and comments wait for a moderator. It follows from the space's own rules.
func (g *Web) HoldMode(c *edge.Call, space string) (domain.HoldMode, error) {
	set, err := g.BuilderRules(c, space)
	if err != nil {
		return "", err
	}
	if set.Paused() {
		return domain.HoldSuspicious, nil
	}
	return set.HoldMode(c.At), nil
}

// CheckHoldMode returns an error if a mode is unknown, or needs a newer cluster format.
func CheckHoldMode(c *edge.Call, mode domain.HoldMode) error {
	switch mode {
	case domain.HoldSuspicious:
		return nil
	case domain.HoldFirst, domain.HoldAll:
		return c.Needs(domain.Format9)
	}
	return domain.InvalidField("hold", "The value must be suspicious, first or all.")
}

// SetHoldMode changes a space's rules on behalf of the caller, unless they already have the mode. It does not affect
// other spaces or external content.
func (g *Web) SetHoldMode(c *edge.Call, space string, mode domain.HoldMode) error {
	if err := CheckHoldMode(c, mode); err != nil {
		return err
	}
	current, err := g.HoldMode(c, space)
	if err != nil || current == mode {
		return err
	}

	c.AuditDetail("hold", string(mode))
	return g.UpdateBuilderRules(c, space, func(set *BuilderRules) error {
		set.SetHoldMode(space, mode)
		return set.CheckResume((*conditions.Rule).SetsHoldMode)
	})
}
