package export

import (
	"cmp"
	"slices"
	"time"

	"ticketing/api"
	"ticketing/domain"
	"ticketing/internal/text/locale"
)

// sanctionID returns the ID that an exported sanction has here. It is in the slot of its author, and a repeated import
// finds it again. space is zero for the default space and for a server-wide sanction.
func sanctionID(exported, author, space domain.ID) domain.ID {
	return domain.NewID(author.Slot(), exported.Time(), domain.Hash64(exported[:], author[:], space[:]))
}

// findSanction returns the ID of an author's exported sanction in a space, and whether that sanction exists here. It
// can be the original, if the export comes from this server.
func (r *restorer) findSanction(exported, author domain.ID, slug string) (id domain.ID, found bool, err error) {
	space, err := r.spaces.get(r.ctx, slug)
	if err != nil {
		return id, false, err
	}
	inSpace := sanctionID(exported, author, space.ID)
	for _, id := range []domain.ID{inSpace, sanctionID(exported, author, domain.ID{}), exported} {
		s, err := r.sanctions.get(r.ctx, id)
		if found := err == nil && s.Author == author && s.Covers(slug); found || ignoreNotFound(err) != nil {
			return id, found, err
		}
	}
	return inSpace, false, nil
}

// sanction stores a sanction with its original times, or lifts one that an earlier import has stored.
func (r *restorer) sanction(rec *api.Record) (result api.RecordResult, err error) {
	s, err := parseSanction(rec)
	if err != nil {
		return result, err
	}
	id, found, err := r.findSanction(rec.ID, s.Author, s.Space)
	if err != nil || (found && id == rec.ID) {
		return result, err
	}
	s.ID = id
	s.ExportedAt = r.exportedAt(rec)
	if !found {
		if ok, err := r.mayCreateSanction(rec, &s, &result); !ok {
			return result, err
		}
	}
	cmd := domain.RestoreSanction{Meta: r.meta(r.at), Sanction: s}
	settings := r.g.Policies(s.Space).Strikes
	if s.Automatic && !s.External {
		cmd.Points = thresholdBehind(&s, &settings)
		cmd.Days = settings.Days
	}
	outcome, err := r.g.Services.Sanctions.RestoreSanction(r.ctx, cmd)
	if s.Suspends() && outcome != domain.RestoreUnchanged {
		r.g.RoleChanged(s.Author)
	}
	report(&result, outcome, "Sanction %s is lifted in the export, but stays because it was appealed here.", id)
	return result, err
}

// thresholdBehind returns the points of the lowest threshold that applies such a sanction, or 0.
func thresholdBehind(s *domain.Sanction, settings *domain.StrikeSettings) int {
	for _, t := range settings.Thresholds {
		if t.Kind == s.Kind.String() && s.Until.Sub(s.CreatedAt) == time.Duration(t.Hours)*time.Hour {
			return t.Points
		}
	}
	return 0
}

// mayCreateSanction decides whether a file may bring a new sanction. It sanctions neither this server's staff, nor an
// account that it has not created outside the imported space. An active sanction that is left out gets a warning.
func (r *restorer) mayCreateSanction(rec *api.Record, s *domain.Sanction, result *api.RecordResult) (bool, error) {
	if erased, err := r.g.Services.SanctionLists.SanctionVersion(r.ctx, s.ID); err != nil || erased > 0 {
		return false, err
	}
	origin, err := r.origins.get(r.ctx, s.Author)
	switch {
	case s.External && err == nil:
		return false, domain.InvalidField("sanction.externalHash", "This is the ID of an account.")
	case s.External: // an ended one is of no use without the content, and may have been erased here
		return s.Active(r.at), ignoreNotFound(err)
	case err != nil:
		return false, err
	case origin.User.Removed:
		s.Reason = ""
		return s.Suspends() && s.Active(r.at), nil
	}
	imported := !origin.Source.IsZero() && rec.Origin != nil && origin.Source == rec.Origin.User
	allowed := !origin.User.Roles.Moderates() && (imported || s.Space != domain.FirstSpace)
	if !allowed && s.Active(r.at) {
		report(result, domain.RestoreKept, "The sanction (%s) of %s was not applied, because account %s belongs to "+
			"this server. Apply it by hand if it should continue.", s.Kind, origin.User.Name, s.Author)
	}
	return allowed, nil
}

func parseSanction(rec *api.Record) (s domain.Sanction, err error) {
	t := rec.Sanction
	if t == nil || rec.ID.IsZero() || rec.CreatedAt.IsZero() {
		return s, domain.InvalidField("sanction", "A sanction needs an id, a createdAt time and its terms.")
	}
	s = domain.Sanction{
		Kind:       t.Kind,
		Author:     rec.User,
		External:   rec.User.IsZero(),
		ServerWide: t.ServerWide,
		Reason:     rec.Reason,
		CreatedAt:  rec.CreatedAt,
		Until:      t.Until.UTC().Truncate(time.Millisecond),
		By:         t.By,
		Automatic:  t.Automatic,
		LiftedAt:   t.LiftedAt,
		LiftedBy:   t.LiftedBy,
	}
	if !s.ServerWide {
		s.Space = rec.Space
	}
	if s.External {
		s.Author = t.ExternalHash
		s.ExternalID = t.ExternalID
		if s.ExternalID != "" || s.Author.IsZero() {
			s.Author = (&domain.OutsideText{Space: s.Space, Writer: s.ExternalID}).Author().ID
		}
	}
	if c := t.Content; c != nil { // the export's content has its status, even if the removal was under way
		s.Removal = domain.ContentRemoval{State: domain.ContentRemoved, Removed: c.Removed, Restored: c.Restored}
		if c.State == domain.ContentRestoring.String() || c.State == domain.ContentRestored.String() {
			s.Removal.State = domain.ContentRestored
		}
	}
	s.Policy, s.Basis, err = parseGrounds(&t.Grounds)
	// An erasure leaves a sanction without the reason and the external ID, which a new one must have.
	whole := s
	whole.Reason = cmp.Or(s.Reason, "erased")
	if !t.ExternalHash.IsZero() {
		whole.ExternalID = cmp.Or(s.ExternalID, "erased")
	}
	return s, cmp.Or(err, whole.Validate())
}

// strike stores a strike for content that is deleted.
func (r *restorer) strike(rec *api.Record) (result api.RecordResult, err error) {
	if rec.Post.IsZero() || len(rec.Decisions) != 1 || rec.Decisions[0].Status != domain.Rejected ||
		!rec.Decisions[0].Grounds.Strike || rec.Decisions[0].Revision == 0 {
		return result, domain.InvalidField("decisions",
			"A strike needs a post, and one rejection that counts as a strike.")
	}
	d, err := parseDecision(&rec.Decisions[0])
	if err != nil {
		return result, err
	}
	d.Kind = domain.KindPost
	d.Subject = rec.Post
	d.Author = rec.Author
	d.Space = rec.Space
	if !rec.Comment.IsZero() {
		d.Kind = domain.KindComment
		d.Subject = rec.Comment
		d.Post = rec.Post
	}
	author, err := r.users.get(r.ctx, rec.Author)
	if err != nil {
		return result, err
	}
	if _, err := r.spaces.get(r.ctx, rec.Space); err != nil || author.Removed {
		return result, err
	}
	outcome, err := r.g.Services.Sanctions.RestoreStrike(r.ctx,
		domain.RestoreStrike{Meta: r.meta(r.at), Decision: d})
	result.Created = outcome == domain.RestoreCreated
	return result, err
}

// linkDecisions resolves what an item's decisions refer to: their editors' names, and the author's sanctions.
func (r *restorer) linkDecisions(h *domain.Restored, author *domain.User, space string) (err error) {
	if a := h.Amendment; a != nil && !a.By.ID.IsZero() {
		a.By, err = r.author(a.By.ID)
	}
	for i := 0; i < len(h.Decisions) && err == nil; i++ {
		d := &h.Decisions[i]
		d.Basis.Strike = d.Basis.Strike && !author.Removed // deleting an account erases its strikes
		if d.Editor != nil {
			*d.Editor, err = r.author(d.Editor.ID)
		}
		if err == nil && !d.Sanction.IsZero() {
			d.Sanction, _, err = r.findSanction(d.Sanction, author.ID, space)
		}
		if d.Origin() == domain.OriginBan { // undoing the ban finds its removals by this
			d.Ticket = d.Sanction
		}
	}
	return err
}

func parseGrounds(g *api.RecordGrounds) (domain.PolicyRef, domain.DecisionBasis, error) {
	basis := domain.DecisionBasis{
		Source:    g.Source,
		Published: g.Published,
		Detected:  g.Detected,
		Strike:    g.Strike,
		Bulk:      g.Bulk,
		Unseen:    g.Unseen,
	}
	sources := []string{"", domain.SourceReport, domain.SourceNotice, domain.SourceOwnInitiative, domain.SourceStrikes,
		domain.SourceSanction}
	if !slices.Contains(sources, g.Source) {
		return g.Policy, basis, domain.InvalidField("grounds.source",
			"The source must be report, own_initiative, strikes or sanction, or be omitted.")
	}
	var err error
	if basis.Locale, err = locale.Parse(g.Locale); err == nil && g.Policy != (domain.PolicyRef{}) {
		err = (&domain.Policy{PolicyRef: g.Policy, Reason: g.Policy.Name}).Validate()
	}
	return g.Policy, basis, err
}
