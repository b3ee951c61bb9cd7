package settings

import (
	"fmt"
	"log/slog"
	"net/http"
	"slices"
	"strings"

	"ticketing/api"
	"ticketing/domain"
	"ticketing/gateway/edge"
	"ticketing/gateway/web"
	"ticketing/internal/text/lists"
)

// siteOf returns the API representation of the site settings that the caller may see.
func siteOf(c *edge.Call, s *domain.Site) api.Site {
	out := api.Site{Name: s.Name, Rules: s.Rules, Privacy: s.Privacy, Reasons: s.Choices(), Version: s.Moved}
	out.Description = s.Description
	out.Helpline = s.HelplineURL()
	out.Private = s.Private
	out.SignUps = c.Edge.SignUpsOf(s).Mode()
	out.AutoLockDays = s.AutoLockDays
	out.SpamRetentionDays = s.SpamRetentionDays
	out.DeleteUnreviewedSpam = s.DeleteUnreviewedSpam
	out.Purpose = s.Purpose
	out.StaffThreads = s.StaffThreads
	out.ImageUploads = s.ImageUploads
	if a := &s.Announcement; a.Shown(c.At) {
		out.Announcement = &api.Announcement{Text: a.Text, Until: a.Until, Since: a.Since}
	}
	if c.Caller != nil && c.Caller.Roles.Has(domain.RoleOperator) {
		out.RefusedDomains = s.RefusedDomains
		out.MailboxLinks = new(!s.SignUps.NoMailboxLinks)
		out.NetworkLinks = new(s.SignUps.NetworkLinks)
		out.HoldLinked = new(!s.SignUps.NoLinkHolds)
		out.PerspectiveDropIn = new(s.Perspective.DropIn)
		out.PerspectiveGaps = s.Perspective.RecentGaps(c.At)
	}
	if c.Caller != nil && c.Caller.Roles.Moderates() {
		out.Queue = s.QueueSettings()
	}
	return out
}

// domainsOf parses a list of email domains, one per line.
func domainsOf(text string) (*[]string, error) {
	list := lists.Domains(text)
	wrong := slices.IndexFunc(list.Entries, func(e string) bool { return strings.Contains(e, "/") })
	switch {
	case len(list.Refused) > 0:
		return nil, notADomain(list.Refused[0].Text)
	case wrong >= 0:
		return nil, notADomain(list.Entries[wrong])
	}
	return new(edge.OrEmpty(list.Entries)), nil
}

func notADomain(line string) error {
	return domain.InvalidField("refusedDomains",
		"%s is not a valid domain. Enter the part after the @, one domain per line.",
		fmt.Sprintf("%.80q", line))
}

// Get returns the site settings.
func (g *Handlers) Get(c *edge.Call) error {
	if !c.ExcludedByCredentials() {
		return g.sendSite(c, g.Site())
	}

	s := g.Site()
	c.SetETag(s.Moved)
	return c.Reply(http.StatusOK, g.siteForNonMembers(s))
}

func (g *Handlers) sendSite(c *edge.Call, s *domain.Site) error {
	c.SetETag(s.Moved)
	out := siteOf(c, s)
	out.Hold = g.SiteHoldMode(c)
	return c.Reply(http.StatusOK, out)
}

// Change updates the site settings that are present in the request.
func (g *Handlers) Change(c *edge.Call) error {
	var in struct {
		Name         *string           `json:"name"`
		Description  *string           `json:"description"`
		Helpline     *string           `json:"helpline"`
		Announcement *api.Announcement `json:"announcement"`
		Rules        *string           `json:"rules"`
		Privacy      *string           `json:"privacy"`
		Reasons      *[]string         `json:"reasons"`
		Domains      *[]string         `json:"refusedDomains"`
		AutoLockDays *int              `json:"autoLockDays"`
		Purpose      *domain.Purpose   `json:"purpose"`
		StaffThreads *bool             `json:"staffThreads"`
		ImageUploads *bool             `json:"imageUploads"`

		Private *bool `json:"private"`

		SpamRetentionDays    *int  `json:"spamRetentionDays"`
		DeleteUnreviewedSpam *bool `json:"deleteUnreviewedSpam"`

		Hold *domain.HoldMode `json:"hold"`

		Queue *domain.QueueSettingsChange `json:"queue"`

		PerspectiveDropIn *bool `json:"perspectiveDropIn"`

		domain.SignUpChange
	}
	if err := c.JSON(&in); err != nil {
		return err
	}
	match, err := c.IfMatchOrAny()
	if err != nil {
		return err
	}
	meta, err := c.Meta()
	if err != nil {
		return err
	}
	cmd := domain.ChangeSite{
		Meta:         meta,
		Name:         in.Name,
		Rules:        in.Rules,
		Privacy:      in.Privacy,
		Reasons:      in.Reasons,
		Description:  in.Description,
		Helpline:     in.Helpline,
		AutoLockDays: in.AutoLockDays,
		Queue:        in.Queue,
		IfMatch:      match,
		Purpose:      in.Purpose,
		StaffThreads: in.StaffThreads,
		ImageUploads: in.ImageUploads,
		SignUps:      in.SignUpChange,
	}
	cmd.Private = in.Private
	cmd.SpamRetentionDays = in.SpamRetentionDays
	cmd.DeleteUnreviewedSpam = in.DeleteUnreviewedSpam
	cmd.Perspective.DropIn = in.PerspectiveDropIn
	if a := in.Announcement; a != nil {
		cmd.Announcement = &domain.Announcement{Text: a.Text, Until: a.Until.UTC()}
	}
	if in.Domains != nil {
		if cmd.RefusedDomains, err = domainsOf(strings.Join(*in.Domains, "\n")); err != nil {
			return err
		}
	}
	if in.Hold != nil {
		if err := web.CheckHoldMode(*in.Hold); err != nil {
			return err
		}
	}

	s, err := g.change(c, cmd)
	if err == nil && in.Hold != nil { // second, so that a stale If-Match or an invalid setting changes no rule
		err = g.SetHoldMode(c, g.OnlySite(c), *in.Hold)
	}
	if err != nil {
		return err
	}
	return g.sendSite(c, &s)
}

// change updates the site settings on behalf of the caller.
func (g *Handlers) change(c *edge.Call, cmd domain.ChangeSite) (s domain.Site, err error) {
	const op = "gateway.changeSite"
	if err := c.CheckImageSetting(cmd.ImageUploads, nil); err != nil {
		return s, err
	}
	if err := c.RequireFormat(cmd.Format()); err != nil {
		return s, err
	}
	cmd.By = c.Caller.Principal()
	cmd.ProviderDecides = g.ProviderDecidesSignUps()
	auditQueueChange(c, cmd.Queue)
	if s, err = g.Services.Site.ChangeSite(c.Context(), cmd); err != nil {
		return s, domain.Wrap(op, err)
	}
	g.Audit(c, slog.LevelInfo, "site changed", c.Caller.User)
	return s, nil
}
