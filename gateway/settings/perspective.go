package settings

import (
	"slices"

	"ticketing/domain"
	"ticketing/gateway/edge"
	"ticketing/gateway/web"
)

// PerspectiveForm switches the Perspective API's drop-in mode, or dismisses its warning on the overview.
func (g *Handlers) PerspectiveForm(c *edge.Call, f *edge.Form) error {
	change := domain.PerspectiveChange{DropIn: new(f.Get("dropIn") != "")}
	next := "/programs"
	if f.Get("dismiss") != "" {
		change = domain.PerspectiveChange{DismissGaps: true}
		next = "/admin"
	}

	if _, err := g.overwrite(c, domain.ChangeSite{Perspective: change}); err != nil {
		return err
	}
	return web.RedirectWithFlash(c, next, "noted")
}

// hasNewPerspectiveGaps reports whether the Perspective API has a recent gap that no operator has dismissed.
func (g *Handlers) hasNewPerspectiveGaps(c *edge.Call) bool {
	gaps := g.Site().Perspective.RecentGaps(c.At)
	return slices.ContainsFunc(gaps, func(gap domain.PerspectiveGap) bool { return !gap.Dismissed })
}
