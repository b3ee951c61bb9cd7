package export

import (
	"context"
	"errors"
	"slices"
	"strconv"
	"time"

	"ticketing/api"
	"ticketing/domain"
)

// eachAuthorLabel visits the labels that a filter selects, and the removals that keep rules from adding them.
func (g *Handlers) eachAuthorLabel(f domain.AuthorLabelFilter, visit func(*domain.AuthorLabel) error) error {
	f.Removals = true
	for p := (domain.Page{Limit: domain.MaxLimit}); ; {
		page, err := step(func(ctx context.Context) (domain.AuthorLabelPage, error) {
			return g.Services.AuthorLabels.AuthorLabels(ctx, f, p)
		})
		for i := 0; i < len(page.Labels) && err == nil; i++ {
			err = visit(&page.Labels[i])
		}
		if err != nil || page.Next == "" {
			return err
		}
		p.After = page.Next
	}
}

// writeAuthorLabels writes the labels in the exported spaces, except the caller's.
func (e *exporter) writeAuthorLabels() error {
	filter := domain.AuthorLabelFilter{At: e.g.Now(), AllSpaces: true}
	return e.g.eachAuthorLabel(filter, func(l *domain.AuthorLabel) error {
		if e.exported[l.Space] == nil || l.Author == e.caller {
			return nil
		}

		r := &api.Record{
			Type:       api.RecordAuthorLabel,
			Space:      l.Space,
			ExternalID: l.ExternalID,
			Name:       l.Name,
			Author:     l.By,
			Rule:       l.Rule,
			Match:      l.Match,
			Removed:    l.Removed,
			CreatedAt:  l.CreatedAt.UTC(),
			ExpiresAt:  l.ExpiresAt.UTC(),
		}
		if l.ExternalID == "" {
			r.User = l.Author
		}
		return e.write(r)
	})
}

// maxRuleName bounds the names of an imported label's rule, in bytes.
const maxRuleName = 800

// parseAuthorLabel checks a record of a label. A rule's label keeps its end, but not the link to its decision.
func parseAuthorLabel(rec *api.Record, now time.Time) (domain.AuthorLabel, error) {
	l := domain.AuthorLabel{
		Author:     rec.User,
		ExternalID: rec.ExternalID,
		Space:      rec.Space,
		Name:       rec.Name,
		By:         rec.Author,
		Rule:       rec.Rule,
		Match:      rec.Match,
		Removed:    rec.Removed,
		CreatedAt:  rec.CreatedAt,
		ExpiresAt:  rec.ExpiresAt.UTC().Truncate(time.Millisecond),
	}

	var faults domain.Fields
	domain.CheckAuthorLabel(&faults, l.Name)
	if rec.User.IsZero() == (rec.ExternalID == "") {
		faults.Add("user", "A label needs either a user or an externalId.")
	} else if rec.User.IsZero() {
		domain.ValidateExternalID(&faults, "externalId", rec.ExternalID)
		l.Author = (&domain.OutsideText{Space: l.Space, Writer: l.ExternalID}).Author().ID
	}
	if len(l.Rule)+len(l.Match) > maxRuleName {
		faults.Add("rule", "The name of the rule is too long.")
	}

	needsEnd := l.Rule != "" || l.Removed
	if (needsEnd && l.ExpiresAt.IsZero()) || l.ExpiresAt.After(now.AddDate(0, 0, domain.MaxAuthorLabelDays+1)) {
		faults.Add("expiresAt", "A rule's label and a removal need an end, and no end can be more than ten years away.")
	}
	if l.CreatedAt.IsZero() {
		l.CreatedAt = now
	}
	return l, faults.Err()
}

// authorLabel stores a label or its removal, unless staff have changed that label here.
func (r *restorer) authorLabel(rec *api.Record) (result api.RecordResult, err error) {
	l, err := parseAuthorLabel(rec, r.at)
	if err != nil || l.Expired(r.at) {
		return result, err
	}

	if l.ExternalID == "" {
		u, err := r.users.get(r.ctx, l.Author)
		if err != nil || u.Removed {
			return result, err
		}
	}
	space, err := r.spaces.get(r.ctx, l.Space)
	if err != nil {
		return result, err
	}
	have, err := domain.AllAuthorLabels(r.ctx, r.g.Services.AuthorLabels,
		domain.AuthorLabelFilter{At: r.at, Space: l.Space, Author: l.Author, Name: l.Name, Removals: true})
	if err != nil {
		return result, err
	}

	s := labelSetting(rec, &space, &l)
	s.file = labelState(&l)
	if len(have) > 0 {
		s.here = labelState(&have[0])
	}
	_, err = r.mergeSetting(rec, s, func() error {
		result.Created = len(have) == 0
		result.Changed = len(have) > 0
		return r.storeLabel(l)
	})
	return result, err
}

func (r *restorer) storeLabel(l domain.AuthorLabel) error {
	_, err := r.g.Services.AuthorLabels.ChangeAuthorLabel(r.ctx,
		domain.ChangeAuthorLabel{Meta: r.meta(r.at), Label: l, Imported: true})
	return err
}

// labelSetting names a label by a hash, because the baselines of imports outlast an author's erasure.
func labelSetting(rec *api.Record, space *domain.Space, l *domain.AuthorLabel) *setting {
	name := strconv.FormatUint(domain.Hash64(l.Author[:], []byte(l.Name)), 16)
	return &setting{owner: l.Author, name: "label " + name + space.ID.String() + sourceSpace(rec)}
}

// labelState returns the value of a label's setting.
func labelState(l *domain.AuthorLabel) string {
	end := l.ExpiresAt.UTC().Format(time.RFC3339Nano)
	if l.Removed {
		return "removed until " + end
	}
	return "until " + end
}

// deleteAbsentLabels is [restorer.deleteAbsentNotes] for labels.
func (r *restorer) deleteAbsentLabels(end *api.Record) (deleted bool, err error) {
	if end.Origin.User.IsZero() {
		return false, nil
	}

	exporter, err := r.mappedAccount(end.Origin.User)
	if err != nil {
		return false, err
	}
	space, err := r.spaces.get(r.ctx, end.Space)
	if err != nil {
		return false, err
	}

	var labels []domain.AuthorLabel
	err = r.g.eachAuthorLabel(domain.AuthorLabelFilter{At: r.at, Space: end.Space}, func(l *domain.AuthorLabel) error {
		if l.Decision.IsZero() && l.Author != exporter.User.ID && l.Author != end.Origin.User {
			labels = append(labels, *l)
		}
		return nil
	})
	if err != nil {
		return false, err
	}

	outcomes := make([]domain.RestoreOutcome, len(labels))
	err = errors.Join(r.g.RunConcurrently(len(labels), func(i int) (err error) {
		l := labels[i]
		s := labelSetting(end, &space, &l)
		s.here = labelState(&l)
		s.absent = true

		l.Removed = true
		l.ExpiresAt = r.at // it has ended already, so rules can add the label again
		outcomes[i], err = r.mergeSetting(end, s, func() error { return r.storeLabel(l) })
		return err
	})...)
	return slices.Contains(outcomes, domain.RestoreUpdated), err
}
