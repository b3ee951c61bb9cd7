package export

import (
	"ticketing/api"
	"ticketing/domain"
)

// markPrivate changes a space's record so that importing it does not publish a private forum. Where the export cannot
// make the whole forum private, the space itself is.
func (e *exporter) markPrivate(r *api.Record) {
	if !e.g.Site().Private {
		return
	}

	r.PrivateForum = r.Space == domain.FirstSpace
	if r.PrivateForum || !e.wholeServer || e.version == 1 {
		r.Public = false
	}
}

// spaceWithPrivacy imports a space's record. If that is the default space of a private forum, it first makes this forum
// private. An import never makes a forum public.
func (r *restorer) spaceWithPrivacy(rec *api.Record) (result api.RecordResult, err error) {
	if rec.PrivateForum && rec.Space == domain.FirstSpace && !r.g.Site().Private {
		cmd := domain.ChangeSite{Meta: r.meta(r.at), By: r.by, Private: new(true), IfMatch: domain.AnyMatch}
		cmd.ProviderDecides = r.g.ProviderDecidesSignUps()
		site, err := r.g.Services.Site.ChangeSite(r.ctx, cmd)
		if err != nil {
			return result, err
		}

		result.Warning = "This forum is now private, like the exported one."
		if site.SignUps.Mode() == domain.SignUpsApproval {
			result.Warning += " New members need approval."
		}
	}

	result.Created, err = r.space(rec)
	return result, err
}
