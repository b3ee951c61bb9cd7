package settings

import (
	"net/http"
	"slices"
	"strconv"
	"strings"
	"time"

	"ticketing/api"
	"ticketing/domain"
	"ticketing/gateway/edge"
	"ticketing/gateway/web"
	"ticketing/internal/text/lists"
)

const lockdownPage = "/moderation/lockdown"

func lockdownOf(c *edge.Call, s *domain.Site) api.Lockdown {
	out := api.Lockdown{Active: s.InLockdown(c.Slug(), c.At), Until: s.LockdownUntil(c.Slug(), c.At).UTC()}
	if c.Slug() != domain.FirstSpace {
		out.ServerUntil = s.LockdownUntil(domain.FirstSpace, c.At).UTC()
	}
	return out
}

// GetLockdown returns the state of the lockdown of the request's space.
func (g *Handlers) GetLockdown(c *edge.Call) error {
	return c.Reply(http.StatusOK, lockdownOf(c, g.Site()))
}

// StartLockdown starts a lockdown, or replaces the end of the active one.
func (g *Handlers) StartLockdown(c *edge.Call) error {
	var in api.NewLockdown
	if err := c.JSON(&in); err != nil {
		return err
	}
	s, err := g.startLockdown(c, in.Minutes)
	if err != nil {
		return err
	}
	return c.Reply(http.StatusOK, lockdownOf(c, &s))
}

// EndLockdown ends a lockdown early. It succeeds if none is active.
func (g *Handlers) EndLockdown(c *edge.Call) error {
	if _, err := g.setLockdown(c, time.Time{}); err != nil {
		return err
	}
	c.SetStatusCode(http.StatusNoContent)
	return nil
}

func (g *Handlers) startLockdown(c *edge.Call, minutes int) (domain.Site, error) {
	if most := int(domain.MaxLockdown / time.Minute); minutes < 1 || minutes > most {
		return domain.Site{}, domain.InvalidField("minutes", "A lockdown must last from 1 to %d minutes.", most)
	}
	return g.setLockdown(c, c.At.Add(time.Duration(minutes)*time.Minute))
}

func (g *Handlers) setLockdown(c *edge.Call, until time.Time) (domain.Site, error) {
	return g.overwrite(c, domain.ChangeSite{Lockdown: &domain.Lockdown{Space: c.Slug(), Until: until}})
}

// overwrite applies a change whatever the current version of the settings is.
func (g *Handlers) overwrite(c *edge.Call, cmd domain.ChangeSite) (s domain.Site, err error) {
	if cmd.Meta, err = c.Meta(); err != nil {
		return s, err
	}
	cmd.IfMatch = domain.AnyMatch
	return g.change(c, cmd)
}

func (g *Handlers) raidDetectionOf(s *domain.Site) api.RaidDetection {
	return api.RaidDetection{
		Enabled:          !s.RaidDetectionOff,
		TrustedDomains:   edge.OrEmpty(s.TrustedDomains),
		TextAuthors:      domain.RaidTextAuthors,
		DomainAuthors:    domain.RaidDomainAuthors,
		WindowMinutes:    int(domain.RaidWindow / time.Minute),
		MinLength:        domain.RaidMinLength,
		NewcomerDays:     int(domain.NewcomerAge.Hours() / 24),
		EstablishedAfter: domain.EstablishedAfter,
	}
}

// GetRaidDetection returns the settings and thresholds of raid detection.
func (g *Handlers) GetRaidDetection(c *edge.Call) error {
	return c.Reply(http.StatusOK, g.raidDetectionOf(g.Site()))
}

// ChangeRaidDetection changes the settings of raid detection.
func (g *Handlers) ChangeRaidDetection(c *edge.Call) error {
	var in api.RaidDetectionChange
	if err := c.JSON(&in); err != nil {
		return err
	}
	s, err := g.changeRaidDetection(c, in)
	if err != nil {
		return err
	}
	return c.Reply(http.StatusOK, g.raidDetectionOf(&s))
}

func (g *Handlers) changeRaidDetection(c *edge.Call, to api.RaidDetectionChange) (domain.Site, error) {
	cmd := domain.ChangeSite{RaidDetection: to.Enabled}
	if to.TrustedDomains != nil {
		list := lists.Domains(strings.Join(*to.TrustedDomains, "\n"))
		hasNoPath := func(entry string) bool { return !strings.Contains(entry, "/") }
		invalid := slices.DeleteFunc(slices.Clone(list.Entries), hasNoPath)
		for _, r := range list.Refused {
			invalid = append(invalid, r.Text)
		}
		if len(invalid) > 0 {
			return domain.Site{}, domain.InvalidField("trustedDomains",
				"%s is not a valid domain. Enter one domain per line, without a path.",
				strconv.Quote(web.Excerpt(invalid[0])))
		}
		cmd.TrustedDomains = new(edge.OrEmpty(list.Entries))
	}
	return g.overwrite(c, cmd)
}

// lockdownView is the page about lockdown and raid detection.
type lockdownView struct {
	api.Lockdown
	Detection api.RaidDetection
	Space     string
	Domains   string // the form's current value
	Operator  bool   // the viewer may change raid detection here

	Allowed []domain.AllowedText
	Text    string // the current value of the form that allows a text
}

func (g *Handlers) lockdownView(c *edge.Call) *lockdownView {
	s := g.Site()
	return &lockdownView{
		Lockdown:  lockdownOf(c, s),
		Detection: g.raidDetectionOf(s),
		Space:     c.Slug(),
		Domains:   strings.Join(s.TrustedDomains, "\n"),
		Allowed:   s.AllowedTextsIn(c.Slug()),
		Operator:  c.Slug() == domain.FirstSpace && c.IsOperator(),
	}
}

func (g *Handlers) showLockdown(c *edge.Call, status int, v *lockdownView, f *web.FormErrors) error {
	return g.Render(c, status, "lockdown.html", web.View{Title: "Spam waves", Tab: "plugins", Errors: f, Data: v})
}

// LockdownPage shows the lockdown switch, and the settings of raid detection.
func (g *Handlers) LockdownPage(c *edge.Call) error {
	return g.showLockdown(c, http.StatusOK, g.lockdownView(c), nil)
}

// LockdownForm starts or ends a lockdown.
func (g *Handlers) LockdownForm(c *edge.Call, f *edge.Form) (err error) {
	notice := "lockdown-on"
	if f.Get("end") != "" {
		notice = "lockdown-off"
		_, err = g.setLockdown(c, time.Time{})
	} else {
		minutes, _ := strconv.Atoi(f.Get("minutes")) // 0 is refused
		_, err = g.startLockdown(c, minutes)
	}
	if err != nil {
		return g.RedisplayForm(c, err, func(status int, f *web.FormErrors) error {
			return g.showLockdown(c, status, g.lockdownView(c), f)
		})
	}
	return web.RedirectWithFlash(c, lockdownPage+web.InSpace(c.Slug()), notice)
}

// RaidDetectionForm changes the settings of raid detection.
func (g *Handlers) RaidDetectionForm(c *edge.Call, f *edge.Form) error {
	v := g.lockdownView(c)
	v.Detection.Enabled = f.Get("enabled") != ""
	v.Domains = f.Get("trustedDomains")
	to := api.RaidDetectionChange{Enabled: &v.Detection.Enabled, TrustedDomains: &[]string{v.Domains}}
	if _, err := g.changeRaidDetection(c, to); err != nil {
		return g.RedisplayForm(c, err, func(status int,
			f *web.FormErrors) error {
			return g.showLockdown(c, status, v, f)
		})
	}
	return web.RedirectWithFlash(c, lockdownPage, "noted")
}
