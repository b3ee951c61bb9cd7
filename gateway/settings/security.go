package settings

import (
	"log/slog"
	"net/http"
	"strconv"

	"ticketing/api"
	"ticketing/domain"
	"ticketing/gateway/edge"
	"ticketing/gateway/web"
)

func (g *Handlers) securityPolicy() api.SecurityPolicy {
	return api.SecurityPolicy{StaffMFA: g.RequiresStaffSecondFactor(), Configured: g.Config.StaffSecondFactor}
}

// GetSecurity returns the security policy.
func (g *Handlers) GetSecurity(c *edge.Call) error { return c.Reply(http.StatusOK, g.securityPolicy()) }

// ChangeSecurity changes the security policy.
func (g *Handlers) ChangeSecurity(c *edge.Call) error {
	var in struct {
		StaffMFA *bool `json:"staffMfa"`
	}
	if err := c.JSON(&in); err != nil {
		return err
	}
	if in.StaffMFA == nil {
		return domain.CodeRequired.Field("staffMfa", "Set staffMfa to true or false.")
	}
	if err := g.changeSecurity(c, domain.ChangeSite{StaffSecondFactor: in.StaffMFA}); err != nil {
		return err
	}
	return g.GetSecurity(c)
}

func (g *Handlers) changeSecurity(c *edge.Call, cmd domain.ChangeSite) error {
	required := *cmd.StaffSecondFactor
	switch {
	case !required && g.Config.StaffSecondFactor:
		return domain.Errorf(domain.Conflict,
			"The setting staff.mfa requires a second factor. Change it on every node.")
	case required && !c.Caller.Methods.MultiFactor():
		return domain.Errorf(domain.Conflict,
			"You would lose your own staff rights. Set up a second factor on your account page first.")
	}
	c.AuditDetail("staffMfa", strconv.FormatBool(required))
	if _, err := g.overwrite(c, cmd); err != nil {
		return err
	}
	g.Audit(c, slog.LevelWarn, "staff policy changed", c.Caller.User, slog.Bool("required", required))
	return nil
}

type securityView struct {
	api.SecurityPolicy
	MultiFactor bool          // the viewer's session
	Staff       []domain.User // server-wide staff
}

// SecurityPage shows the security policy, and which staff members have a second factor.
func (g *Handlers) SecurityPage(c *edge.Call) error { return g.showSecurity(c, http.StatusOK, nil) }

func (g *Handlers) showSecurity(c *edge.Call, status int, f *web.FormErrors) error {
	v := securityView{
		SecurityPolicy: g.securityPolicy(),
		MultiFactor:    c.Caller.Methods.MultiFactor(),
	}
	filter := domain.PeopleFilter{Role: domain.RoleModerator | domain.RoleOperator}
	staff, err := g.Services.Query.People(c.Context(), filter, domain.Page{Limit: domain.MaxLimit})
	if err != nil {
		return domain.Wrap("gateway.showSecurity", err)
	}
	v.Staff = staff.People
	return g.Render(c, status, "security.html", web.View{Title: "Security", Errors: f, Data: &v})
}

// SecurityForm turns the staff policy on or off.
func (g *Handlers) SecurityForm(c *edge.Call, f *edge.Form) error {
	if err := g.changeSecurity(c, domain.ChangeSite{StaffSecondFactor: new(f.Get("staffMfa") != "")}); err != nil {
		return g.RedisplayForm(c, err, func(status int,
			f *web.FormErrors) error {
			return g.showSecurity(c, status, f)
		})
	}
	return web.RedirectWithFlash(c, "/admin/security", "noted")
}
