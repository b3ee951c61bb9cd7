package web

import (
	"sync"

	"ticketing/api"
	"ticketing/domain"
)

// credentialForm is the data of the template "credential form".
type credentialForm struct {
	View *View
	Page string
}

// ReturningTo returns the form whose buttons lead back to a page.
func (v *View) ReturningTo(page string) credentialForm { return credentialForm{v, page} }

// custodyView is the data of the template "custody".
type custodyView struct {
	api.Custody
	ID         domain.ID
	HolderName string
	Mine       bool // the viewer holds the credential
}

// CustodyOf describes who holds an API key, a webhook or an app.
func (v *View) CustodyOf(id domain.ID, space string, stored domain.Custody) custodyView {
	out := custodyView{Custody: v.call.Custody(space, stored), ID: id}
	if !out.Holder.IsZero() {
		out.HolderName = v.web.NameLookup(v.call)(out.Holder)
	}
	out.Mine = out.Holder == v.call.Caller.User
	return out
}

// heldCredentials is the data of the template "held credentials".
type heldCredentials struct {
	Held    []domain.Credential // that the person's departure would pause
	Unknown []domain.Credential // whose secret the person may have seen
	Own     bool                // the person is the viewer, who cannot take anything over
}

// HeldBy lists the credentials that depend on a person, among those that the viewer operates. With a space, it lists
// those that depend on the person's role in that space. It returns nil if there are none.
func (v *View) HeldBy(user domain.ID, space string) *heldCredentials {
	c := v.call
	if v.credentials == nil {
		v.credentials = sync.OnceValues(c.OperatedCredentials)
	}
	all, err := v.credentials()
	if err != nil || len(all) == 0 {
		return nil // a ban must not fail with the list, and the health check still names what it pauses
	}

	u, err := c.Edge.Services.Query.User(c.Context(), user)
	if err != nil || (space != "" && u.Roles.Has(domain.RoleOperator)) {
		return nil
	}
	roles, _ := c.Edge.Services.Spaces.RolesOf(c.Context(), user) // only for credentials without a holder

	out := &heldCredentials{Own: user == c.Caller.User}
	for _, credential := range all {
		switch operates := (u.Roles | roles[credential.Space]).Has(domain.RoleOperator); {
		case (space != "" && credential.Space != space) || credential.Pause.InEffect():
		case credential.HeldBy(user):
			out.Held = append(out.Held, credential)
		case credential.Holder.IsZero() && operates:
			out.Unknown = append(out.Unknown, credential)
		}
	}
	if out.Held == nil && out.Unknown == nil {
		return nil
	}
	return out
}
