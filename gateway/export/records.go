package export

import (
	"cmp"
	"strings"
	"time"

	"ticketing/api"
	"ticketing/domain"
	"ticketing/internal/text/locale"
)

// statusDeleted marks the placeholder of a deleted comment, which keeps its replies in place.
const statusDeleted = "deleted"

// maxDecisions limits the history of one imported item.
const maxDecisions = 10_000

var lockNames = map[domain.ThreadLock]string{domain.LockManual: "locked", domain.LockLifted: "unlocked"}

// spaceRecord describes a space, or the default space if it is nil.
func spaceRecord(space *domain.Space, embed domain.EmbedSettings) *api.Record {
	r := &api.Record{Type: api.RecordSpace, Public: true}
	if space != nil {
		r.Space, r.Name, r.URL = space.Slug, space.Name, space.Link
		r.Public, r.AutoLockDays = space.Public, space.AutoLockDays
	}
	if len(embed.Origins) > 0 {
		r.Embed = &embed
	}
	return r
}

func userRecord(u *domain.User, withEmail bool) *api.Record {
	r := &api.Record{Type: api.RecordUser, ID: u.ID, Name: u.Name, Handle: u.Handle, Guest: u.Guest,
		CreatedAt: u.CreatedAt}
	if withEmail && u.Email != "" && !strings.HasSuffix(u.Email, ".invalid") {
		r.Email, r.Verified = u.Email, u.Verified
	}
	return r
}

func postRecord(p *domain.Post) *api.Record {
	r := contentRecord(&p.Content, p.ShownTitle, p.ShownBody)
	r.Type, r.ID, r.Space, r.Author, r.Title, r.Text = api.RecordPost, p.ID, p.Space, p.Author.ID, p.Title, p.Body
	r.PinnedAt, r.Lock, r.Embedded = p.PinnedAt, lockNames[p.Lock], p.Embedded
	return r
}

func commentRecord(c *domain.Comment) *api.Record {
	r := &api.Record{Status: statusDeleted, CreatedAt: c.CreatedAt}
	if !c.Deleted {
		r = contentRecord(&c.Content, "", c.ShownText)
		r.Author, r.Text = c.Author.ID, c.Text
	}
	r.Type, r.ID, r.Post, r.Parent = api.RecordComment, c.ID, c.Post, c.Parent
	return r
}

func contentRecord(c *domain.Content, shownTitle, shownText string) *api.Record {
	r := &api.Record{Status: c.Status.String(), Reason: c.Reason, Removed: c.Removed, Revision: c.Rev, Locale: c.Locale,
		CreatedAt: c.CreatedAt, EditedAt: c.EditedAt, PublishedAt: c.PublishedAt}
	if c.Format == domain.Markdown {
		r.Format = c.Format.String()
	}
	if c.ShownRev != 0 && c.ShownRev != c.Rev {
		r.Published = &api.PublishedRevision{Revision: c.ShownRev, Title: shownTitle, Text: shownText}
	}
	return r
}

func decisionRecord(d *domain.Decision) api.RecordDecision {
	r := api.RecordDecision{Revision: d.Rev, Status: d.Status, Reason: d.Reason, By: d.By, At: d.At}
	for _, o := range d.Rules {
		if action := o.Effect(); action >= domain.ActionFlag {
			r.Rules = append(r.Rules, api.RecordOutcome{Rule: o.Rule, Action: action, Score: o.Score, Labels: o.Labels})
		}
	}
	return r
}

// normalizeTimes checks a record's times, and truncates them to the milliseconds that the server stores.
func normalizeTimes(r *api.Record, now time.Time) error {
	times := []*time.Time{&r.CreatedAt, &r.EditedAt, &r.PublishedAt, &r.PinnedAt}
	for i := range r.Decisions {
		r.Decisions[i].At = cmp.Or(r.Decisions[i].At, now)
		times = append(times, &r.Decisions[i].At)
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

// parseContent checks what posts and comments have in common. by is the user who imports the record.
func parseContent(r *api.Record, by domain.ID) (s *domain.Standing, format domain.TextFormat, err error) {
	switch {
	case r.ID.IsZero() || r.CreatedAt.IsZero():
		return nil, format, domain.Errorf(domain.Invalid, "A %s needs an id and a createdAt time.", r.Type)
	case r.Status == statusDeleted && r.Type == api.RecordComment:
		r.Text = ""
		return &domain.Standing{By: by, Status: domain.Approved, Deleted: true}, format, nil
	case r.Format == domain.Markdown.String():
		format = domain.Markdown
	case r.Format != "":
		return nil, format, domain.InvalidField("format", "The format must be markdown, or be omitted.")
	}
	s = &domain.Standing{By: by}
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
	h := &domain.Restored{Rev: max(r.Revision, 1), Reason: r.Reason, EditedAt: r.EditedAt, PublishedAt: r.PublishedAt,
		Removed: r.Removed}
	err := domain.CheckReason(r.Reason)
	if p := r.Published; p != nil {
		h.ShownRev, h.ShownTitle, h.ShownText = p.Revision, p.Title, p.Text
		if p.Revision == 0 || p.Revision >= h.Rev || status == domain.Approved {
			return nil, domain.InvalidField("published",
				"The published revision must precede one that is not approved.")
		}
		if r.Type == api.RecordPost {
			err = cmp.Or(err, (&domain.CreatePost{Title: p.Title, Body: p.Text, Import: true}).Check())
		} else {
			err = cmp.Or(err, domain.CheckComment(p.Text))
		}
	}
	last := uint32(1)
	for i, d := range r.Decisions {
		if d.Revision < last || d.Revision > h.Rev || d.Status == 0 || i == maxDecisions {
			return nil, domain.InvalidField("decisions",
				"There can be up to %d decisions, each with a status, in the order of their revisions.", maxDecisions)
		}
		last, err = d.Revision, cmp.Or(err, domain.CheckReason(d.Reason))
		one := domain.Decision{Rev: d.Revision, Status: d.Status, Reason: d.Reason, By: d.By, At: d.At}
		for _, o := range d.Rules {
			one.Rules = append(one.Rules, domain.RuleOutcome{Rule: o.Rule, Action: o.Action, Labels: o.Labels,
				Score: min(o.Score, domain.FullScore)})
		}
		h.Decisions = append(h.Decisions, one)
	}
	return h, err
}
