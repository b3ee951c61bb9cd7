package moderation

import (
	"cmp"
	"maps"
	"math"
	"slices"

	"ticketing/domain"
	"ticketing/gateway/edge"
)

// reportedItem returns the revision that a report is about, and stores it first if the report supplies it.
func (g *Handlers) reportedItem(c *edge.Call, in *report) (it domain.ExternalItem, err error) {
	ids := domain.OutsideText{Space: c.Slug(), Writer: in.Author.ID, Key: in.ID}
	it, err = g.Services.External.ExternalItem(c.Context(), ids, in.Revision)
	switch {
	case domain.KindOf(err) == domain.NotFound:
		if in.Text == "" && !in.sent.Text.HasContent() {
			return it, domain.Errorf(domain.NotFound, "This item is not stored. Send its text with the report.")
		}
		if err := g.storeReported(c, in); err != nil {
			return it, err
		}
		it, err = g.Services.External.ExternalItem(c.Context(), ids, in.Revision)
	case err != nil:
		return it, err
	case in.Type != "" && it.Text.Type != "" && in.Type != it.Text.Type:
		return it, domain.CodeRevisionReused.Errorf(domain.OtherTypeMessage)
	case in.isNextRevision(&it):
		in.sent.Rev = it.Current().Rev + 1
		in.Revision = &in.sent.Rev
		return g.reportedItem(c, in)
	case in.Revision == nil && (in.sent.Text.Text == "" || in.hasOtherText(&it)):
		it, err = g.lastPublished(c, ids, it)
	}

	if domain.KindOf(err) == domain.NotFound || (err == nil && !it.Text.HasContent()) {
		err = errContentGone()
	}
	return it, err
}

// lastPublished returns the revision that a reporter can have seen, if the newest one was never published because of a
// moderator's rejection. Otherwise it returns the newest one.
func (g *Handlers) lastPublished(c *edge.Call, ids domain.OutsideText,
	newest domain.ExternalItem) (domain.ExternalItem, error) {
	current := newest.Current()
	if current.WasPublished() {
		return newest, nil
	}

	all, err := g.Services.Moderation.Decisions(c.Context(), current.Author, current.Subject)
	if err != nil || domain.StandingRemoval(all, current.Rev) == nil {
		return newest, err
	}

	for _, d := range slices.Backward(all) {
		if !d.WasPublished() {
			continue
		}

		seen, err := g.Services.External.ExternalItem(c.Context(), ids, &d.Rev)
		if err != nil || seen.Text.HasContent() {
			return seen, err
		}
		break
	}
	return newest, nil
}

// storeReported stores a report's item as published, with copies of its images.
func (g *Handlers) storeReported(c *edge.Call, in *report) error {
	if in.invalid != nil {
		return in.invalid
	}

	r := &request{space: c.Slug(), valid: []*item{&in.item}, texts: []domain.JudgeText{in.sent}}
	text := &r.texts[0]
	text.Keep = true
	text.Context = nil // it belongs to the report's ticket
	if err := g.checkImages(c, r); err != nil {
		return err
	}
	defer r.linkAuthors(c)()

	if domain.AnyRestricted(text.Text.Images.All()) { // such an item is rejected, however it arrives
		_, err := g.Services.Moderation.Judge(c.Context(), c.FreshMeta(), r.texts)
		return err
	}

	err := g.Services.External.StorePublished(c.Context(), c.FreshMeta(), *text)
	if in.check != nil && in.check.store {
		g.storedImages(c.Context(), in.check) // deletes the copies if another request came first
	}
	return err
}

// hasOtherText reports whether a report has a text or a title that differs from the stored revision's.
func (in *report) hasOtherText(stored *domain.ExternalItem) bool {
	sent := &in.sent.Text
	return (sent.Title != "" && sent.Title != stored.Text.Title) || (sent.Text != "" && sent.Text != stored.Text.Text)
}

// hasOtherAttributes reports whether a report has item attributes that differ from the stored revision's.
func (in *report) hasOtherAttributes(stored *domain.ExternalItem) bool {
	signals := in.sent.Signals
	return signals != nil && signals.ItemAttributes != nil && !maps.Equal(signals.ItemAttributes, stored.ItemAttributes)
}

// hasOtherImages reports whether a report has an image that the stored revision lacks.
func (in *report) hasOtherImages(stored *domain.ExternalItem) bool {
	for i, image := range in.sent.Text.Images.All() {
		if file := in.Images[i].Data.File; len(file) > 0 {
			image.SHA256 = domain.DigestOf(file)
		}

		same := func(known domain.Image) bool {
			return known.SHA256 == image.SHA256 && (!image.SHA256.IsZero() || known.PDQ == image.PDQ)
		}
		if !slices.ContainsFunc(stored.Text.Images.All(), same) {
			return true
		}
	}
	return false
}

// isNextRevision reports whether a report brings a new revision of an item that only reports store, such as a profile.
// A caller who sends the item to the rules numbers its revisions, and needs the next number for the next edit.
func (in *report) isNextRevision(newest *domain.ExternalItem) bool {
	first := &newest.Decisions[0]
	storedByReport := first.Generation == 0 && len(first.Rules) == 0 && first.Status != domain.Rejected
	if !storedByReport || in.Revision != nil || first.Rev == math.MaxUint32 {
		return false
	}

	sent := &in.sent.Text
	omitsContent := !sent.HasContent() || (sent.Event && !newest.Text.Event) ||
		(sent.Text == "" && newest.Text.Text != "")
	return !omitsContent && (in.hasOtherText(newest) || in.hasOtherAttributes(newest) || in.hasOtherImages(newest))
}

// suppliedVersion returns a report's own text for the ticket, or nil if it is that of the stored revision.
func (g *Handlers) suppliedVersion(in *report, stored *domain.ExternalItem) *domain.ReportedVersion {
	if !in.hasOtherText(stored) {
		return nil
	}

	return &domain.ReportedVersion{
		Rev:   stored.Current().Rev,
		Title: firstChars(cmp.Or(in.sent.Text.Title, stored.Text.Title), domain.MaxTitle),
		Text:  firstChars(cmp.Or(in.sent.Text.Text, stored.Text.Text), domain.MaxBody),
	}
}
