package gateway

import (
	"context"
	"slices"

	"ticketing/api"
	"ticketing/domain"
)

// exampleIdentity is the ID in the description's examples.
const exampleIdentity = "5f1c0d7a9b3e4c6d8a2f0e1b7c9d3a45"

// memoryIdentities serves the API routes, which only list and unlink. Package sso tests the rest on a real node.
type memoryIdentities struct {
	domain.IdentityService
	linked []domain.LinkedIdentity
}

func (m *memoryIdentities) Identities(context.Context, domain.ID) (domain.LinkedIdentities, error) {
	return domain.LinkedIdentities{Identities: m.linked}, nil
}

func (m *memoryIdentities) UnlinkIdentity(_ context.Context, c domain.UnlinkIdentity) (domain.User, error) {
	m.linked = slices.DeleteFunc(m.linked, func(i domain.LinkedIdentity) bool { return i.ID() == c.Identity })
	return domain.User{ID: c.User}, nil
}

// linkIdentity gives every user an identity, and returns its ID.
func (w *world) linkIdentity() string {
	i := domain.LinkedIdentity{Issuer: "https://id.example.org", Subject: "7", Provider: "company",
		LinkedAt: w.clock.now()}
	w.g.edge.Services.Identities = &memoryIdentities{linked: []domain.LinkedIdentity{i}}
	return i.ID()
}

func (w *world) useOIDC(p *goProgram) {
	id := w.linkIdentity()
	_, putErr := p.PutOIDCProvider(p.ctx,
		api.NewOIDCProvider{OIDCProvider: domain.OIDCProvider{Name: "google", ClientID: "forum"}})
	_, changeErr := p.ChangeOIDCSettings(p.ctx, api.OIDCSettingsChange{PasswordSignIn: new(true)})
	settings, getErr := p.OIDCSettings(p.ctx)
	linked, listErr := p.LinkedIdentities(p.ctx)
	p.ok(putErr, changeErr, getErr, listErr, p.UnlinkIdentity(p.ctx, id), p.DeleteOIDCProvider(p.ctx, "google"))
	if len(settings.Providers) != 1 || settings.Providers[0].Label != "Google" || len(linked) != 1 ||
		linked[0].ID != id {
		p.t.Errorf("%+v, %+v", settings, linked)
	}
}
