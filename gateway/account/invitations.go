package account

import (
	"cmp"
	"crypto/hmac"
	"encoding/base64"
	"net/http"
	"strconv"
	"strings"

	"ticketing/api"
	"ticketing/domain"
	"ticketing/gateway/edge"
	"ticketing/gateway/web"
)

const (
	invitationsPath = "/invitations"
	invitationQuery = "?invitation="
)

// invitationToken is stored nowhere, so a backup does not have it.
func (g *Handlers) invitationToken(id domain.ID) string {
	mac := edge.Derive(g.Keys.Secret(), "ticketing invitation 1\x00"+id.String())
	return base64.RawURLEncoding.EncodeToString(append(id[:], mac[:14]...))
}

// findInvitation returns the invitation of a token or a link, or NotFound.
func (g *Handlers) findInvitation(c *edge.Call, token string) (domain.Invitation, error) {
	if _, inLink, ok := strings.Cut(token, invitationQuery); ok {
		token = inLink
	}
	var id domain.ID
	raw, _ := base64.RawURLEncoding.DecodeString(token)
	copy(id[:], raw)
	if !hmac.Equal([]byte(token), []byte(g.invitationToken(id))) {
		return domain.Invitation{}, edge.NotFound()
	}
	return g.Services.SignUps.Invitation(c.Context(), id)
}

func (g *Handlers) invitationOf(i *domain.Invitation, by inviter) api.Invitation {
	return api.Invitation{
		ID:            i.ID,
		URL:           g.Home() + "/signup" + invitationQuery + g.invitationToken(i.ID),
		Label:         i.Label,
		Uses:          i.Uses,
		MaxUses:       i.MaxUses,
		ExpiresAt:     i.ExpiresAt.UTC(),
		Suspended:     g.isPaused(i, by),
		CreatedBy:     by.author,
		CreatorBarred: by.barred,
	}
}

func (g *Handlers) invitations(c *edge.Call) ([]api.Invitation, error) {
	stored, err := g.Services.SignUps.Invitations(c.Context())
	if err != nil {
		return nil, domain.Wrap("gateway.invitations", err)
	}

	all := make([]api.Invitation, len(stored))
	inviters := map[domain.ID]inviter{}
	for i := range stored {
		by, known := inviters[stored[i].CreatedBy]
		if !known {
			by, err = g.inviterOf(c, &stored[i])
			if err != nil {
				return nil, err
			}
			inviters[stored[i].CreatedBy] = by
		}
		all[i] = g.invitationOf(&stored[i], by)
	}
	return all, nil
}

func (g *Handlers) invite(c *edge.Call, in api.NewInvitation) (none api.Invitation, err error) {
	meta, err := c.Meta()
	if err != nil {
		return none, err
	}
	days := *cmp.Or(in.Days, new(7))
	if days < 1 || days > domain.MaxInvitationDays {
		return none, domain.InvalidField("days", "An invitation can last from 1 to %d days.", domain.MaxInvitationDays)
	}
	i, err := g.Services.SignUps.ChangeInvitation(c.Context(), domain.ChangeInvitation{
		Meta: meta,
		Invitation: domain.Invitation{
			ID:          c.NewID(0, meta),
			Label:       strings.TrimSpace(in.Label),
			MaxUses:     *cmp.Or(in.MaxUses, new(1)),
			ExpiresAt:   c.At.AddDate(0, 0, days),
			CreatedBy:   c.Caller.User,
			WhileClosed: g.SignUpSettings().Mode() == domain.SignUpsClosed,
		},
	})
	if err != nil {
		return none, domain.Wrap("gateway.invite", err)
	}

	by, err := g.inviterOf(c, &i)
	return g.invitationOf(&i, by), err
}

func (g *Handlers) revokeInvitation(c *edge.Call) error {
	id, meta, err := c.Command(nil)
	if err != nil {
		return err
	}
	_, err = g.Services.SignUps.ChangeInvitation(c.Context(),
		domain.ChangeInvitation{Meta: meta, Invitation: domain.Invitation{ID: id}, Revoke: true})
	return domain.Wrap("gateway.revokeInvitation", err)
}

// ListInvitations returns the invitations that have not expired.
func (g *Handlers) ListInvitations(c *edge.Call) error {
	all, err := g.invitations(c)
	return c.Respond(&api.List[api.Invitation]{Items: all}, err)
}

// CreateInvitation returns a new invitation with its link.
func (g *Handlers) CreateInvitation(c *edge.Call) error {
	var in api.NewInvitation
	if err := c.OptionalJSON(&in); err != nil {
		return err
	}
	i, err := g.invite(c, in)
	if err != nil {
		return err
	}
	return c.Reply(http.StatusCreated, &i)
}

// RevokeInvitation ends an invitation. Accounts that were created with it stay.
func (g *Handlers) RevokeInvitation(c *edge.Call) error {
	err := g.revokeInvitation(c)
	if err == nil {
		c.SetStatusCode(http.StatusNoContent)
	}
	return err
}

type invitationsView struct {
	Invitations          []api.Invitation
	Mode                 domain.SignUpMode
	Label, MaxUses, Days string // the form's current values
}

// InvitationsPage lists the invitations, with a form for a new one.
func (g *Handlers) InvitationsPage(c *edge.Call) error {
	return g.showInvitations(c, http.StatusOK, invitationsView{MaxUses: "1", Days: "7"}, nil)
}

func (g *Handlers) showInvitations(c *edge.Call, status int, v invitationsView, f *web.FormErrors) (err error) {
	if v.Invitations, err = g.invitations(c); err != nil {
		return err
	}
	v.Mode = g.SignUpSettings().Mode()
	return g.Render(c, status, "invitations.html", web.View{
		Title:  "Invitations",
		Tab:    "invitations",
		Errors: f,
		Data:   &v,
	})
}

// InvitationForm creates an invitation.
func (g *Handlers) InvitationForm(c *edge.Call, f *edge.Form) error {
	v := invitationsView{Label: f.Get("label"), MaxUses: f.Get("maxUses"), Days: f.Get("days")}
	uses, _ := strconv.Atoi(v.MaxUses) // 0 is refused too
	days, _ := strconv.Atoi(v.Days)
	if _, err := g.invite(c, api.NewInvitation{Label: v.Label, MaxUses: &uses, Days: &days}); err != nil {
		return g.RedisplayForm(c, err, func(status int,
			f *web.FormErrors) error {
			return g.showInvitations(c, status, v, f)
		})
	}
	return web.RedirectWithFlash(c, invitationsPath, "invited")
}

// RevokeInvitationForm ends an invitation.
func (g *Handlers) RevokeInvitationForm(c *edge.Call) error {
	if err := g.revokeInvitation(c); err != nil {
		return err
	}
	return web.RedirectWithFlash(c, invitationsPath, "uninvited")
}
