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

// reportedVersions returns the reported versions of an item that have been replaced since and are still stored.
func (g *Handlers) reportedVersions(c *edge.Call, v *reviewView) (all []*earlierVersion, err error) {
	if v.Kind != domain.TicketReport {
		return nil, nil
	}
	// Rules, integrations and earlier releases record only the ticket's revision.
	versions := v.reported
	onlyRevision := len(v.reported) == 0 || v.reported[0].Rev != v.Rev
	if onlyRevision {
		versions = slices.Concat([]domain.ReportedVersion{{Rev: v.Rev}}, versions)
	}
	for i, version := range versions {
		fields := v.Item.PublicFields
		replaced := version.Rev < v.Item.Content.Rev
		if replaced {
			item, err := g.revision(c, version.Rev, v.Decisions)
			if err != nil {
				return nil, err
			} else if item == nil {
				continue
			}
			fields = item.PublicFields()
		}
		if i > 0 || !onlyRevision {
			fields = version.PublicFields(fields)
		}
		if earlier := compare(v.Item, fields); replaced || len(earlier.Changed) > 0 {
			all = append(all, earlier)
		}
	}
	return all, nil
}

// reportedProfiles returns the reported versions of a profile that differ from the current one.
func reportedProfiles(now domain.PublicFields, versions []domain.ReportedVersion) (all []*earlierVersion) {
	for _, version := range versions {
		fields := version.PublicFields(domain.PublicFields{})
		if changed := now.Changed(fields); len(changed) > 0 && len(fields.Values()) > 0 {
			shown := web.NewStaffFields(domain.FirstSpace, fields)
			all = append(all, &earlierVersion{StaffFields: shown, Changed: changed})
		}
	}
	return all
}

// previousVersion returns the revision to compare an edit with: one that a moderator has removed or edited, or else the
// published one. It returns nil if there is none.
func (g *Handlers) previousVersion(c *edge.Call, v *reviewView) (*earlierVersion, error) {
	if d := domain.TakenDown(v.Decisions, v.Rev); v.Kind == domain.TicketHeld && d != nil {
		rev := d.Rev
		edited := d.Editor != nil
		amended := func(o domain.Decision) bool { return o.Rev == rev && o.Editor != nil }
		for edited && slices.ContainsFunc(v.Decisions, amended) {
			rev-- // go back to the author's own revision
		}
		item, err := g.revision(c, rev, v.Decisions)
		if err != nil {
			return nil, err
		}
		if item != nil {
			version := compare(v.Item, item.PublicFields())
			version.Edited = edited
			version.Removed = !edited
			return version, nil
		}
	}
	if content := &v.Item.Content; content.Visible() && content.ShownRev != content.Rev && !v.Item.Outside {
		return compare(v.Item, v.Item.shown), nil
	}
	return nil, nil
}
