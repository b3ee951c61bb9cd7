package embed

import (
	"cmp"
	"log/slog"
	"slices"
	"strings"

	"ticketing/domain"
	"ticketing/gateway/edge"
	"ticketing/internal/pages/pageurl"
)

// GetSettings responds with the embed settings of the request's space.
func (g *Handlers) GetSettings(c *edge.Call) error { return c.Reply(200, g.EmbedSettings(c.Space)) }

// PutSettings replaces the embed settings of the request's space.
func (g *Handlers) PutSettings(c *edge.Call) error {
	var in, settings domain.EmbedSettings
	if err := c.JSON(&in); err != nil {
		return err
	}
	if len(in.Origins) > domain.MaxEmbedOrigins {
		return domain.CodeTooLong.Field("origins", "Enter at most %d sites.", domain.MaxEmbedOrigins)
	}
	settings.Guests = in.Guests
	settings.Listed = in.Listed
	for _, entry := range in.Origins {
		site, err := parseSite("origins", entry)
		if err != nil {
			return err
		}
		settings = withOrigin(settings, site.Origin)
	}
	if err := g.save(c, c.Slug(), settings); err != nil {
		return err
	}
	return c.Reply(200, settings)
}

// parseSite accepts any URL on a site. Without a scheme, it assumes https.
func parseSite(field, text string) (pageurl.Page, error) {
	if text = strings.TrimSpace(text); !strings.Contains(text, "://") {
		text = "https://" + text
	}
	site, err := pageurl.Parse(text)
	if err != nil {
		return site, domain.InvalidField(field, "Enter a site’s URL without wildcards, such as https://blog.example.")
	}
	return site, nil
}

func withOrigin(s domain.EmbedSettings, origin string) domain.EmbedSettings {
	if !s.Allows(origin) {
		s.Origins = append(slices.Clone(s.Origins), origin)
	}
	return s
}

// auditSettings describes a change for the audit log, which records it with the next command.
func auditSettings(c *edge.Call, space string, settings domain.EmbedSettings) {
	c.AuditAction("embed.change")
	c.AuditSpace(space)
	c.AuditDetail("origins", cmp.Or(strings.Join(settings.Origins, ", "), "none"))
	c.AuditDetail("guests", string(settings.Guests))
	if settings.Listed {
		c.AuditDetail("listed", "true")
	}
}

func (g *Handlers) save(c *edge.Call, space string, settings domain.EmbedSettings) error {
	if err := c.RequireFormat(settings.Format()); err != nil {
		return err
	}

	var err error
	auditSettings(c, space, settings)
	meta := c.FreshMeta()
	by := c.Caller.Principal()
	if space == domain.FirstSpace {
		_, err = g.Services.Site.ChangeSite(c.Context(),
			domain.ChangeSite{Meta: meta, By: by, Embed: &settings, IfMatch: domain.AnyMatch})
	} else {
		_, err = g.Services.Spaces.ChangeSpace(c.Context(),
			domain.ChangeSpace{Meta: meta, By: by, Slug: space, Embed: &settings})
	}
	if err != nil {
		return domain.Wrap("embed.save", err)
	}
	g.Audit(c, slog.LevelWarn, "embed settings changed", c.Caller.User, slog.String("space", space),
		slog.Any("origins", settings.Origins), slog.String("guests", string(settings.Guests)))
	return nil
}
