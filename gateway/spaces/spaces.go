package spaces

import (
	"log/slog"
	"strings"

	"ticketing/api"
	"ticketing/domain"
	"ticketing/gateway/edge"
	"ticketing/internal/rules/presets"
)

// spaceViews converts spaces for the API. It omits staff-only settings where the caller is not a moderator.
func spaceViews(c *edge.Call, all ...domain.Space) ([]api.Space, error) {
	roles, err := c.Memberships()
	out := make([]api.Space, len(all))
	for i, s := range all {
		if !roles[s.Slug].Moderates() && !c.Self().Viewer().Moderates {
			s.CreatedBy = domain.ID{}
			s.TextsPerMinute = 0
			s.FuelPerSecond = 0
			s.Without = nil
			s.Trial = false
			s.ForbidKeyTrials = false
		}
		s.ImageUploads = c.Edge.ImageUploads(&s)
		out[i] = api.Space{Space: s, Role: roles[s.Slug].SpaceRole()}
	}
	return out, err
}

func send(c *edge.Call, status int, s domain.Space) error {
	out, err := spaceViews(c, s)
	if err != nil {
		return err
	}
	return c.Reply(status, &out[0])
}

func list(c *edge.Call) ([]api.Space, error) {
	all, err := c.Spaces()
	if err != nil {
		return nil, err
	}
	return spaceViews(c, all...)
}

// List returns the spaces that the caller can see, sorted by slug.
func (g *Handlers) List(c *edge.Call) error {
	all, err := list(c)
	return c.Respond(api.List[api.Space]{Items: all}, err)
}

// Get returns one space.
func (g *Handlers) Get(c *edge.Call) error { return send(c, 200, *c.Space) }

// Create creates a space.
func (g *Handlers) Create(c *edge.Call) error {
	var in api.NewSpace
	if err := c.JSON(&in); err != nil {
		return err
	}
	s, err := g.create(c, &in)
	if err != nil {
		return err
	}
	return send(c, 201, s)
}

func (g *Handlers) create(c *edge.Call, in *api.NewSpace) (domain.Space, error) {
	s := domain.Space{
		Slug:         in.Slug,
		Name:         in.Name,
		Link:         in.Link,
		Public:       in.Public,
		Purpose:      in.Purpose,
		StaffThreads: in.Purpose.StaffThreads(),
		Description:  strings.TrimSpace(in.Description),
	}
	// A tenant of the Moderation API does not start to store images because the forum does.
	s.InheritImageUploads = in.Purpose != domain.PurposeModeration
	meta, err := c.Meta()
	if err != nil {
		return s, err
	}

	hasPreset := in.Preset != "" && in.Preset != presets.Default
	if hasPreset {
		if _, err := presets.Find(in.Preset); err != nil {
			return s, err
		}
		if err := checkKeyPreset(c); err != nil {
			return s, err
		}
	}

	s, err = g.Services.Spaces.CreateSpace(c.Context(), domain.CreateSpace{
		Meta:  meta,
		By:    c.Caller.Principal(),
		Space: s,
	})
	if err != nil || !hasPreset {
		return s, domain.Wrap("spaces.create", err)
	}
	created := s
	if _, err := g.applyPreset(c, &s, in.Preset, domain.AnyMatch); err != nil {
		return created, &domain.Error{
			Kind: domain.Conflict,
			Op:   "spaces.create",
			Err:  err,
			Msg:  "The space was created, but the preset could not be applied. Apply it on the space's Presets page.",
		}
	}
	return s, nil
}

// Change updates the settings of a space that are present in the request.
func (g *Handlers) Change(c *edge.Call) error {
	var in domain.SpaceChange
	if err := c.JSON(&in); err != nil {
		return err
	}
	if err := checkKeyChange(c, &in); err != nil {
		return err
	}
	s, err := g.change(c, in)
	if err != nil {
		return err
	}
	return send(c, 200, s)
}

func (g *Handlers) change(c *edge.Call, to domain.SpaceChange) (s domain.Space, err error) {
	if to.Description != nil {
		to.Description = new(strings.TrimSpace(*to.Description))
	}
	cmd := domain.ChangeSpace{Slug: c.Slug(), To: to}
	if cmd.Meta, err = c.Meta(); err != nil {
		return s, err
	}
	return g.commitChange(c, cmd)
}

func (g *Handlers) commitChange(c *edge.Call, cmd domain.ChangeSpace) (s domain.Space, err error) {
	if err := c.CheckImageSetting(cmd.To.ImageUploads, c.Space); err != nil {
		return s, err
	}
	scopes, err := c.KeyScopes()
	if err != nil {
		return s, err
	}
	cmd.By = c.Caller.Principal()
	cmd.ByKey = scopes != 0
	if s, err = g.Services.Spaces.ChangeSpace(c.Context(), cmd); err != nil {
		return s, domain.Wrap("spaces.change", err)
	}
	g.Audit(c, slog.LevelWarn, "space changed", c.Caller.User, slog.String("space", s.Slug),
		slog.Bool("public", s.Public),
		slog.Int("retentionDays", s.RetentionDays), slog.Any("without", s.Without))
	return s, nil
}
