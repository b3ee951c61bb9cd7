package tickets

import (
	"slices"

	"ticketing/api"
	"ticketing/domain"
	"ticketing/gateway/edge"
	"ticketing/gateway/web"
)

// maxReportedVersions is how many versions the tickets service stores for one ticket.
const maxReportedVersions = 10

// earlierVersion is a revision that a ticket shows beside the current one.
type earlierVersion struct {
	web.StaffFields
	Changed []domain.PublicField
	// If neither is set, it is the revision that readers see, or the one that was reported.
	Edited, Removed bool // by a moderator
	Newer           bool // than the revision that the ticket decides
	Supplied        bool // the text came with a report, and differs from the stored revision
	EndsFullList    bool // the ticket may have dropped further versions
	Rev             uint32

	fields   domain.PublicFields
	reported bool
}

func compare(now *subjectView, earlier domain.PublicFields) *earlierVersion {
	return &earlierVersion{
		StaffFields: web.StaffFieldsWithWebsite(now.Content.Space, earlier, now.website),
		Changed:     now.Changed(earlier),
		fields:      earlier,
	}
}

// otherVersions returns the stored versions that a ticket shows beside its item: the reported ones that differ from it,
// and the newest revision of external content, which has no thread where a moderator could read it.
func (g *Handlers) otherVersions(c *edge.Call, t *domain.Ticket, now *subjectView, reported []domain.ReportedVersion,
	decisions []domain.Decision) (all []*earlierVersion, err error) {
	// Rules and earlier releases record only the ticket's revision.
	onlyRevision := t.Kind == domain.TicketReport && (len(reported) == 0 || reported[0].Rev != t.Rev)
	if onlyRevision {
		reported = slices.Concat([]domain.ReportedVersion{{Rev: t.Rev}}, reported)
	}

	versions := slices.Clip(reported)
	newest := domain.ReportedVersion{Rev: newestRevision(decisions)}
	if now.Outside && newest.Rev > now.Content.Rev && !slices.Contains(versions, newest) {
		versions = append(versions, newest)
	}

	for i, version := range versions {
		fields := now.PublicFields
		otherRevision := version.Rev != now.Content.Rev
		if otherRevision {
			item, err := g.revision(c, version.Rev, decisions)
			if err != nil {
				return nil, err
			}
			if item == nil {
				continue
			}
			fields = item.PublicFields()
		}
		if i > 0 || !onlyRevision {
			fields = version.PublicFields(fields)
		}

		other := compare(now, fields)
		other.Rev = version.Rev
		other.reported = i < len(reported)
		other.Newer = version.Rev > now.Content.Rev
		other.Supplied = version.Supplied()
		if otherRevision || len(other.Changed) > 0 {
			all = append(all, other)
		}
	}

	if len(reported) >= maxReportedVersions && len(all) > 0 {
		all[len(all)-1].EndsFullList = true
	}
	return all, nil
}

// addVersions adds the versions and attributes that the ticket's page shows to a moderator's case, which must have its
// decisions.
func (g *Handlers) addVersions(c *edge.Call, out *api.Case, found *domain.TicketCase) error {
	now, err := g.subject(c, &found.Ticket)
	if err != nil || now == nil {
		return err
	}

	others, err := g.otherVersions(c, &found.Ticket, now, found.Reported, out.Decisions)
	if err != nil {
		return err
	}

	if out.Outside != nil {
		out.Outside.Attributes = api.AttributesOf(now.Attributes)
		out.Outside.Author.Attributes = api.AttributesOf(now.AuthorAttributes)
	}

	out.CurrentRevision = &now.Content.Rev
	for _, v := range others {
		out.OtherVersions = append(out.OtherVersions, api.TicketVersion{
			Revision: v.Rev,
			Reported: v.reported,
			Title:    v.fields.Title,
			Text:     v.fields.Text,
			Tags:     v.fields.Tags,
			Images:   api.ReviewImagesOf(v.fields.Images.All()),
		})
	}
	return nil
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

	published, ok := publishedRevision(v.Decisions)
	if !v.Item.Outside || !ok || published >= v.Item.Content.Rev || v.Kind == domain.TicketReport {
		return nil, nil
	}

	item, err := g.revision(c, published, v.Decisions)
	if err != nil || item == nil {
		return nil, err
	}
	return compare(v.Item, item.PublicFields()), nil
}
