package web

import (
	"context"
	"time"

	"ticketing/domain"
	"ticketing/gateway/edge"
	"ticketing/internal/rules/conditions"
)

// HoldMode returns which of a space's posts and comments wait for a moderator. It follows from the space's own rules.
func (g *Web) HoldMode(c *edge.Call, space string) (domain.HoldMode, error) {
	return g.holdMode(c.Context(), space, c.At)
}

// holdModeWait limits how long the site settings, which every node has in memory, wait for the rules.
const holdModeWait = time.Second

// SiteHoldMode returns the mode of the main forum, or of the only site of a server for one blog, whoever the caller is.
// It returns "" if the rules cannot be read in time.
func (g *Web) SiteHoldMode(c *edge.Call) domain.HoldMode {
	ctx, cancel := context.WithTimeout(c.Context(), holdModeWait)
	defer cancel()

	if !g.AnySpace() {
		mode, _ := g.holdMode(ctx, domain.FirstSpace, c.At)
		return mode
	}

	space, err := g.BlogSpace(ctx)
	if err != nil {
		return ""
	}
	mode, _ := g.holdMode(ctx, space, c.At)
	return mode
}

// BlogSpace returns the only site of a server for one blog, and [domain.FirstSpace] on any other server. Unlike
// [Web.OnlySite], it does not depend on the caller, and finds a site that the request has just created.
func (g *Web) BlogSpace(ctx context.Context) (string, error) {
	if !g.Site().Purpose.StaffThreads() {
		return domain.FirstSpace, nil
	}
	spaces, err := g.Services.Spaces.Spaces(ctx)
	if err != nil || len(spaces) != 1 {
		return domain.FirstSpace, domain.Wrap("web.BlogSpace", err)
	}
	return spaces[0].Slug, nil
}

func (g *Web) holdMode(ctx context.Context, space string, at time.Time) (domain.HoldMode, error) {
	set, err := g.BuilderRules(ctx, space)
	if err != nil {
		return "", err
	}
	if set.Paused() {
		return domain.HoldSuspicious, nil
	}
	return set.HoldMode(at), nil
}

// actionWord names an outcome's action for staff. Pre-moderation is stored as "allow", but holds the content.
func actionWord(o domain.RuleOutcome) string {
	if o.Action == domain.ActionAllow && conditions.Premoderates(o) {
		return domain.ActionHold.String()
	}
	return o.Action.String()
}

// CheckHoldMode returns an error if a mode is unknown.
func CheckHoldMode(mode domain.HoldMode) error {
	switch mode {
	case domain.HoldSuspicious, domain.HoldFirst, domain.HoldAll:
		return nil
	}
	return domain.InvalidField("hold", "The value must be suspicious, first or all.")
}

// SetHoldMode changes a space's rules on behalf of the caller, unless they already have the mode. On a server for one
// blog, the pages offer only one choice, so it also covers the comments on the main forum's topics. It does not affect
// other spaces or external content.
func (g *Web) SetHoldMode(c *edge.Call, space string, mode domain.HoldMode) error {
	if err := CheckHoldMode(mode); err != nil {
		return err
	}
	if err := g.setHoldModeOf(c, space, mode); err != nil {
		return err
	}
	if space == domain.FirstSpace || !c.Self().Roles.Moderates() {
		return nil
	}

	only, err := g.BlogSpace(c.Context())
	if err != nil || only != space {
		return err
	}
	return g.setHoldModeOf(c, domain.FirstSpace, mode)
}

func (g *Web) setHoldModeOf(c *edge.Call, space string, mode domain.HoldMode) error {
	current, err := g.HoldMode(c, space)
	if err != nil || current == mode {
		return err
	}

	c.AuditDetail("hold", string(mode))
	err = g.UpdateBuilderRules(c, space, func(set *BuilderRules) error {
		set.SetHoldMode(space, mode)
		return set.CheckResume((*conditions.Rule).SetsHoldMode)
	})
	if err != nil || current != domain.HoldSuspicious {
		return err
	}
	return g.emailHoldsAtOnce(c)
}

// emailHoldsAtOnce moves the caller's emails about held content out of the daily digest, because legitimate authors
// now wait for them. Emails that are turned off stay off.
func (g *Web) emailHoldsAtOnce(c *edge.Call) error {
	const op = "web.emailHoldsAtOnce"
	u, err := g.Services.Users.User(c.Context(), c.Caller.User)
	if err != nil || u.Emails.Daily&domain.EmailHeld == 0 {
		return domain.Wrap(op, err)
	}

	_, err = g.Services.Notifications.ChangeEmailSettings(c.Context(), domain.ChangeEmailSettings{
		Meta: c.FreshMeta(),
		User: u.ID,
		To:   domain.EmailSettings{Immediate: domain.EmailHeld},
	})
	return domain.Wrap(op, err)
}
