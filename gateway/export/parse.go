package export

import (
	"cmp"
	"slices"
	"time"

	"ticketing/api"
	"ticketing/domain"
	"ticketing/internal/text/locale"
)

// maxDecisions limits the history of one imported item.
const maxDecisions = 10_000

// normalizeTimes checks a record's times, and truncates them to the milliseconds that the server stores.
func normalizeTimes(r *api.Record, now time.Time) error {
	times := []*time.Time{&r.CreatedAt, &r.EditedAt, &r.PublishedAt, &r.PinnedAt}
	for i := range r.Decisions {
		r.Decisions[i].At = cmp.Or(r.Decisions[i].At, now)
		times = append(times, &r.Decisions[i].At)
	}
	if r.Sanction != nil {
		times = append(times, &r.Sanction.LiftedAt)
	}
	if r.Origin != nil { // it only orders the exports of one server, so that server's clock may be wrong
		r.Origin.ExportedAt = r.Origin.ExportedAt.UTC().Truncate(time.Millisecond)
	}
	for _, t := range times {
		// The other server's clock may be ahead.
		if !t.IsZero() && (t.Year() < 1970 || t.After(now.Add(2*time.Hour))) {
			return domain.Errorf(domain.Invalid, "The time %s is before 1970 or in the future.", t.Format(time.RFC3339))
		}
		*t = t.UTC().Truncate(time.Millisecond)
	}
	return nil
}

// parseContent checks what posts and comments have in common.
func (r *restorer) parseContent(rec *api.Record) (*domain.Standing, domain.TextFormat, error) {
	s, format, err := parseStanding(rec)
	if err != nil {
		return nil, format, err
	}
	s.By = r.by.ID
	if r.hasBaselines(rec) {
		s.Restored = cmp.Or(s.Restored, &domain.Restored{})
		s.Restored.ExportedAt = rec.Origin.ExportedAt
		if rec.Origin.Version > 1 {
			s.Restored.Digest = digest(rec.Reason, rec.Decisions, rec.Mentions)
		}
	}
	return s, format, nil
}

func parseStanding(r *api.Record) (s *domain.Standing, format domain.TextFormat, err error) {
	switch {
	case r.ID.IsZero() || r.CreatedAt.IsZero():
		return nil, format, domain.Errorf(domain.Invalid, "A %s needs an id and a createdAt time.", r.Type)
	case r.Status == statusDeleted || r.Type == api.RecordDeletedPost:
		r.Text = ""
		r.Status = statusDeleted
		return &domain.Standing{Status: domain.Approved, Deleted: true}, format, nil
	case r.Format == domain.Markdown.String():
		format = domain.Markdown
	case r.Format != "":
		return nil, format, domain.InvalidField("format", "The format must be markdown, or be omitted.")
	}
	s = &domain.Standing{}
	if err := s.Status.UnmarshalText([]byte(r.Status)); err != nil {
		return nil, format, err
	}
	if s.Status == domain.Pending { // never publish what the other server had not approved
		s.Status = domain.Held
	}
	if r.Locale, err = locale.Parse(r.Locale); err == nil {
		s.Restored, err = parseHistory(r, s.Status)
	}
	return s, format, err
}

func parseHistory(r *api.Record, status domain.Status) (*domain.Restored, error) {
	h := &domain.Restored{
		Rev:         max(r.Revision, 1),
		Reason:      r.Reason,
		EditedAt:    r.EditedAt,
		PublishedAt: r.PublishedAt,
		Removed:     r.Removed,
	}
	err := cmp.Or(domain.CheckReason(r.Reason), r.Tags.Check(), checkImages(r))
	if p := r.Published; p != nil {
		h.ShownRev = p.Revision
		h.ShownTitle = p.Title
		h.ShownText = p.Text
		h.ShownAmended = p.EditedByModerator
		if p.Revision == 0 || p.Revision >= h.Rev || status == domain.Approved {
			return nil, domain.InvalidField("published",
				"The published revision must precede one that is not approved.")
		}
		h.ShownTags = p.Tags
		err = cmp.Or(err, checkTexts(r.Type, p.Title, textWithout(r.PublishedImages, p.Text)),
			p.Tags.Check())
	}
	if e := r.ModeratorEdit; e != nil {
		h.Amendment = &domain.Amendment{
			By:     domain.Author{ID: e.By},
			Reason: e.Reason,
			Title:  e.Title,
			Text:   e.Text,
			Tags:   e.Tags,
		}
		err = cmp.Or(err, domain.CheckReason(e.Reason), e.Tags.Check())
		if e.Title+e.Text != "" {
			err = cmp.Or(err, checkTexts(r.Type, e.Title, e.Text))
		}
	}
	last := uint32(1)
	for i, d := range r.Decisions {
		if d.Revision < last || d.Revision > h.Rev || d.Status == 0 || i == maxDecisions {
			return nil, domain.InvalidField("decisions",
				"There can be up to %d decisions, each with a status, in the order of their revisions.", maxDecisions)
		}
		one, invalid := parseDecision(&d)
		one.StoredCode = domain.ParseReasonCode(d.ReasonCode)
		last, err, h.Decisions = d.Revision, cmp.Or(err, invalid), append(h.Decisions, one)
	}
	return h, err
}

// checkTexts checks a revision of a post or comment.
func checkTexts(recordType, title, text string) error {
	if recordType == api.RecordPost {
		return (&domain.CreatePost{Title: title, Body: text, Import: true}).Check()
	}
	return domain.CheckComment(text)
}

func parseDecision(d *api.RecordDecision) (one domain.Decision, err error) {
	one = domain.Decision{Rev: d.Revision, Status: d.Status, Reason: d.Reason, By: d.By, At: d.At, Sanction: d.Sanction}
	if !d.Editor.IsZero() {
		one.Editor = &domain.Author{ID: d.Editor}
	}
	for _, o := range d.Rules {
		one.Rules = append(one.Rules, domain.RuleOutcome{
			Rule:        o.Rule,
			Action:      o.Action,
			Labels:      o.Labels,
			LabelScores: importedScores(o.Labels),
			Score:       min(o.Score, domain.FullScore),
		})
	}
	one.Policy, one.Basis, err = parseGrounds(&d.Grounds)
	one.Basis.Strike = one.Basis.Strike && d.Status == domain.Rejected
	return one, cmp.Or(err, domain.CheckReason(d.Reason))
}

// importedScores returns the scores of an imported outcome's labels, or nil if all of them count in full. An export has
// no scores, and the toxicity rule lists the label for self-harm even with a score of 0. Without a score, every text
// that it held would open a crisis ticket.
func importedScores(labels []string) []uint16 {
	if !slices.Contains(labels, domain.LabelSelfHarmIntent) {
		return nil
	}

	scores := make([]uint16, len(labels))
	for i, label := range labels {
		if label != domain.LabelSelfHarmIntent {
			scores[i] = domain.FullScore
		}
	}
	return scores
}
