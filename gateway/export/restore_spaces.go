package export

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"strconv"
	"time"

	"ticketing/api"
	"ticketing/domain"
)

// readSpace returns a space. The default space has no record, so it is the zero value.
func (r *restorer) readSpace(ctx context.Context, slug string) (domain.Space, error) {
	if slug == domain.FirstSpace {
		return domain.Space{}, nil
	}
	return r.g.Services.Spaces.Space(ctx, slug)
}

// space creates a space. An existing space keeps its settings, but gets the embed settings if it has none.
func (r *restorer) space(rec *api.Record) (created bool, err error) {
	services := &r.g.Services
	if rec.Space == domain.FirstSpace {
		if rec.Embed != nil && r.g.EmbedSettings(nil).IsZero() {
			_, err = services.Site.ChangeSite(r.ctx,
				domain.ChangeSite{Meta: r.meta(r.at), By: r.by, Embed: rec.Embed, IfMatch: domain.AnyMatch})
		}
		if site := r.g.Site(); err == nil && site.Purpose == "" && !site.StaffThreads &&
			(rec.Purpose != "" || rec.StaffThreads) {
			_, err = services.Site.ChangeSite(r.ctx, domain.ChangeSite{
				Meta:         r.meta(r.at),
				By:           r.by,
				Purpose:      &rec.Purpose,
				StaffThreads: &rec.StaffThreads,
				IfMatch:      domain.AnyMatch,
			})
		}
		return false, err
	}
	space, err := services.Spaces.Space(r.ctx, rec.Space)
	if created = domain.KindOf(err) == domain.NotFound; created {
		space = domain.Space{
			Slug:         rec.Space,
			Name:         cmp.Or(rec.Name, rec.Space),
			Link:         rec.URL,
			Public:       rec.Public,
			AutoLockDays: rec.AutoLockDays,
			Purpose:      rec.Purpose,
			StaffThreads: rec.StaffThreads,
			ImageUploads: rec.ImageUploads,
		}
		space.ForbidKeyTrials = rec.ForbidKeyTrials
		space.Description = rec.Description
		space.Order = rec.Order
		// ImageUploads is the setting that was in effect. It stays in effect if this site's setting differs.
		space.InheritImageUploads = rec.InheritImageUploads && rec.ImageUploads == r.g.ImageUploads(nil)
		space.SetTrial(rec.Trial, r.at) // otherwise the move would start to enforce the rules
		space, err = services.Spaces.CreateSpace(r.ctx, domain.CreateSpace{Meta: r.meta(r.at), By: r.by, Space: space})
	}
	if err == nil && rec.Embed != nil && space.Embed.IsZero() {
		_, err = services.Spaces.ChangeSpace(r.ctx,
			domain.ChangeSpace{Meta: r.meta(r.at), By: r.by, Slug: rec.Space, Embed: rec.Embed})
	}
	return created, err
}

// sourceSpace keeps the baselines of different exported spaces apart, if they are imported into the same one.
func sourceSpace(rec *api.Record) string {
	return cmp.Or(rec.Origin, &api.RecordOrigin{}).Space.String()
}

func roleSetting(rec *api.Record, space *domain.Space, user domain.ID, here, file domain.Roles) *setting {
	return &setting{
		owner: user,
		name:  "role " + space.ID.String() + sourceSpace(rec),
		here:  here.SpaceRole(),
		file:  file.SpaceRole(),
	}
}

// member gives a user their role in a space. The default space has no members.
func (r *restorer) member(rec *api.Record) (result api.RecordResult, err error) {
	roles, err := domain.ParseSpaceRole(rec.Role)
	if err != nil || rec.Space == domain.FirstSpace {
		return result, err
	}
	u, err := r.users.get(r.ctx, rec.User)
	if err != nil || u.Removed {
		return result, err
	}
	space, err := r.spaces.get(r.ctx, rec.Space)
	if err != nil {
		return result, err
	}
	have, err := r.g.Services.Spaces.RolesOf(r.ctx, rec.User)
	if err != nil {
		return result, err
	}
	outcome, err := r.mergeSetting(rec, roleSetting(rec, &space, u.ID, have[rec.Space], roles),
		func() error { return r.setRole(rec, u.ID, roles) })
	if outcome == domain.RestoreUpdated && have[rec.Space] == 0 {
		outcome = domain.RestoreCreated
	}
	report(&result, outcome, "%s keeps the role that they have in %s on this server.", u.Name, rec.Space)
	return result, err
}

func (r *restorer) setRole(rec *api.Record, user domain.ID, roles domain.Roles) error {
	_, err := r.g.Services.Spaces.SetMembership(r.ctx,
		domain.SetMembership{Meta: r.meta(rec.CreatedAt), By: r.by, Space: rec.Space, User: user, Roles: roles})
	return err
}

// endOfSpace removes the members, notes and labels that an earlier import has added, and that this export does not
// have. The baselines of all others already have this export's time.
func (r *restorer) endOfSpace(rec *api.Record) (result api.RecordResult, err error) {
	if !r.hasBaselines(rec) || rec.Origin.Space.IsZero() {
		return result, nil
	}

	notes, err := r.deleteAbsentNotes(rec)
	if err != nil {
		return result, err
	}
	labels, err := r.deleteAbsentLabels(rec)
	result.Changed = notes || labels
	if err != nil || rec.Space == domain.FirstSpace {
		return result, err
	}

	space, err := r.spaces.get(r.ctx, rec.Space)
	for after, more := (domain.ID{}), true; more && err == nil; {
		var page []domain.Membership
		if page, err = r.g.Services.Spaces.Members(r.ctx, rec.Space, after, domain.MaxLimit); len(page) == 0 {
			break
		}
		outcomes := make([]domain.RestoreOutcome, len(page))
		err = errors.Join(r.g.RunConcurrently(len(page), func(i int) (err error) {
			s := roleSetting(rec, &space, page[i].User, page[i].Roles, 0)
			s.absent = true
			outcomes[i], err = r.mergeSetting(rec, s, func() error { return r.setRole(rec, page[i].User, 0) })
			return err
		})...)
		for _, outcome := range outcomes {
			report(&result, outcome, "Some former members stay in %s, because their role was changed here.", rec.Space)
		}
		after = page[len(page)-1].User
		more = len(page) == domain.MaxLimit
	}
	return result, err
}

// policies replaces the policies and strike settings of a space or of the server, unless they were edited here.
func (r *restorer) policies(rec *api.Record) (result api.RecordResult, err error) {
	space, err := r.spaces.get(r.ctx, rec.Space)
	if err != nil || rec.PolicySet == nil {
		return result, cmp.Or(err, domain.InvalidField("policySet", "The policies are missing."))
	}
	file := &domain.PolicySet{Policies: rec.PolicySet.Policies, Strikes: rec.PolicySet.Strikes}
	cmd := domain.ChangePolicies{Meta: r.meta(r.at), By: r.by, Space: rec.Space, Replace: file}
	s := &setting{owner: space.ID, name: "policies " + sourceSpace(rec), file: policyDigest(file)}
	// The empty value stands for what applies unless somebody edits it: the stock policies, or in a space the server's.
	stock := policyDigest(new(domain.Site).Policies(rec.Space))
	server := policyDigest(r.g.Policies(domain.FirstSpace))
	if rec.Space == domain.FirstSpace {
		s.here = emptyIf(stock, server)
		s.file = emptyIf(stock, s.file)
	} else {
		if here := r.g.Policies(rec.Space); here.Space == rec.Space {
			s.here = policyDigest(here)
		}
		if rec.PolicySet.Inherited && (len(file.Policies) == 0 || s.file == stock || s.file == server) {
			s.file = ""
			cmd.Replace = nil
			cmd.Inherit = true
		}
	}
	outcome, err := r.mergeSetting(rec, s, func() error {
		_, err := r.g.Services.Site.ChangePolicies(r.ctx, cmd)
		return err
	})
	report(&result, outcome, "The policies of %s stay as they were edited on this server.",
		cmp.Or(rec.Space, "the server"))
	return result, err
}

func emptyIf(unwanted, value string) string {
	if value == unwanted {
		return ""
	}
	return value
}

// policyDigest is a hash of a set's content, without the version numbers, which differ between servers.
func policyDigest(set *domain.PolicySet) string {
	strikes := set.Strikes
	strikes.Thresholds = append([]domain.StrikeThreshold{}, strikes.Thresholds...)
	parts := []any{strikes}
	for _, p := range set.Policies {
		p.Space = ""
		p.Version = 0
		p.Since = time.Time{}
		parts = append(parts, p)
	}
	return strconv.FormatUint(digest(parts...), 16)
}

// digest hashes the JSON of values that came from JSON, or that the API returns.
func digest(values ...any) uint64 {
	text, _ := json.Marshal(values) // such values always encode
	return domain.Hash64(text)
}
