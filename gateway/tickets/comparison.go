package tickets

import (
	"slices"

	"ticketing/domain"
	"ticketing/gateway/edge"
	"ticketing/gateway/web"
)

// earlierVersion is a revision that a ticket shows beside the current one.
type earlierVersion struct {
	web.StaffFields
	Changed []domain.PublicField
	// If neither is set, it is the revision that readers see, or the one that was reported.
	Edited, Removed bool // by a moderator
}

func compare(now *subjectView, earlier domain.PublicFields) *earlierVersion {
	return &earlierVersion{StaffFields: web.NewStaffFields(now.Content.Space, earlier), Changed: now.Changed(earlier)}
}

// reportedVersion returns the revision that was reported, if it has been replaced since and is still stored.
func (g *Handlers) reportedVersion(c *edge.Call, v *reviewView) (*earlierVersion, error) {
	if v.Kind != domain.TicketReport || v.Item.Content.Rev <= v.Rev {
		return nil, nil
	}
	item, err := g.revision(c, v.Rev, v.Decisions)
	if item == nil {
		return nil, err
	}
	return compare(v.Item, item.PublicFields()), err
}

// previousVersion returns the revision to compare an edit with: one that a moderator has removed or edited, or else the
// published one. It returns nil if there is none.
func (g *Handlers) previousVersion(c *edge.Call, v *reviewView) (*earlierVersion, error) {
	if d := domain.TakenDown(v.Decisions, v.Rev); v.Kind == domain.TicketHeld && d != nil {
		rev, edited := d.Rev, d.Editor != nil
		amended := func(o domain.Decision) bool { return o.Rev == rev && o.Editor != nil }
		for edited && slices.ContainsFunc(v.Decisions, amended) {
			rev-- // to the author's own words
		}
		item, err := g.revision(c, rev, v.Decisions)
		if err != nil {
			return nil, err
		}
		if item != nil {
			version := compare(v.Item, item.PublicFields())
			version.Edited, version.Removed = edited, !edited
			return version, nil
		}
	}
	if content := &v.Item.Content; content.Visible() && content.ShownRev != content.Rev && !v.Item.Outside {
		return compare(v.Item, v.Item.shown), nil
	}
	return nil, nil
}
