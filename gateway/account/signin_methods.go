package account

import (
	"ticketing/api"
	"ticketing/domain"
	"ticketing/gateway/edge"
)

// fewRecoveryCodes is the number of unused codes at which the account page suggests new ones.
const fewRecoveryCodes = 3

// methodsView is the data of the template signin-methods.
type methodsView struct {
	Passkeys []api.Passkey
	Host     string // the relying party ID of this page; empty at an IP address

	Identities []api.LinkedIdentity
	Linkable   []providerLink

	TwoFactor, TOTP, TOTPLost bool
	RecoveryCodes             int
	FewCodes                  bool
	// Unconfirmed means that the account has a second factor which this session has not passed.
	Unconfirmed bool
	// HasOtherWay means that the account can sign in without its password.
	HasOtherWay bool
}

func (g *Handlers) signInMethods(c *edge.Call) (*methodsView, error) {
	f, err := g.FactorsOf(c, c.Caller.User)
	if err != nil {
		return nil, err
	}
	enrolled := f.User.Methods
	v := &methodsView{
		Host:          relyingPartyID(g.Origin(c)),
		TwoFactor:     enrolled.MultiFactor(),
		TOTP:          enrolled.Has(domain.AuthTOTP),
		TOTPLost:      f.TOTPLost(),
		RecoveryCodes: f.RecoveryCodes,
		FewCodes:      f.RecoveryCodes <= fewRecoveryCodes,
		Unconfirmed:   lacksSecondFactor(c, &f.User),
		HasOtherWay:   enrolled.Has(domain.AuthPasskey | domain.AuthOIDC),
	}
	if v.Identities, err = g.IdentitiesOf(c, c.Caller.User); err != nil {
		return nil, err
	}
	v.Linkable = g.unlinkedProviders(v.Identities)
	v.Passkeys, err = g.PasskeysOf(c)
	return v, err
}
