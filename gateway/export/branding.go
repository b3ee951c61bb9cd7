package export

import (
	"ticketing/api"
	"ticketing/domain"
	"ticketing/gateway/edge"
)

// branding gives a space its exported appearance, unless it has one here. An appearance that this server cannot store
// is a warning, because the space's content does not depend on it.
func (r *restorer) branding(rec *api.Record, result *api.RecordResult) error {
	if rec.Branding == nil {
		return nil
	}

	here := r.g.Site().Branding
	if rec.Space != domain.FirstSpace {
		space, err := r.g.Services.Spaces.Space(r.ctx, rec.Space)
		if err != nil {
			return err
		}
		here = space.Branding
	}
	if here != (domain.Branding{}) {
		return nil
	}

	change, err := r.g.branding.ParseExported(rec.Branding, rec.Space)
	if err != nil {
		if result.Warning != "" {
			result.Warning += " "
		}
		result.Warning += "The appearance was not imported. " + edge.Sentence(err)
		return nil
	}

	if rec.Space == domain.FirstSpace {
		_, err = r.g.Services.Site.ChangeSite(r.ctx,
			domain.ChangeSite{Meta: r.meta(r.at), By: r.by, Branding: change, IfMatch: domain.AnyMatch})
		return err
	}
	_, err = r.g.Services.Spaces.ChangeSpace(r.ctx,
		domain.ChangeSpace{Meta: r.meta(r.at), By: r.by, Slug: rec.Space, Branding: change})
	return err
}
