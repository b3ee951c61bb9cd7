package gateway

import (
	"context"

	goclient "ticketing/client"
	"ticketing/domain"
)

// memoryPasskeys gives every account one passkey and stores nothing, which is enough to check routes against their
// description. Package account tests the behavior on a real node.
type memoryPasskeys struct {
	domain.PasskeyService
	m *memory
}

func (p memoryPasskeys) Passkeys(_ context.Context, user domain.ID) ([]domain.Passkey, error) {
	return []domain.Passkey{{ID: user, Name: "Laptop", Host: "localhost", CreatedAt: user.Time()}}, nil
}

func (p memoryPasskeys) RenamePasskey(_ context.Context, c domain.ChangePasskey) (domain.PasskeyChanged, error) {
	c.Passkey.Host, c.Passkey.CreatedAt = "localhost", c.At
	return domain.PasskeyChanged{Passkey: c.Passkey}, domain.CheckPasskeyName(c.Passkey.Name)
}

func (p memoryPasskeys) RemovePasskey(context.Context, domain.ChangePasskey) (domain.PasskeyChanged, error) {
	return domain.PasskeyChanged{}, nil
}

func (p memoryPasskeys) RemovePassword(ctx context.Context, c domain.ChangeFactors) (domain.UserSession, error) {
	return p.m.Session(ctx, c.User, c.Session)
}

func (w *world) usePasskeys(p, operator *goProgram) {
	p.t.Helper()
	_, err := p.SignUp(p.ctx, "pat@example.org", annsPassword, "Pat")
	p.ok(err, p.SignIn(p.ctx, "pat@example.org", annsPassword))
	p.ok(p.Reauthenticate(p.ctx, goclient.FactorProof{Password: annsPassword}))
	all, err := p.Passkeys(p.ctx)
	p.ok(err)
	renamed, err := p.RenamePasskey(p.ctx, all[0].ID, "Phone")
	p.ok(err, p.RemovePassword(p.ctx), p.RemovePasskey(p.ctx, all[0].ID))
	set, err1 := operator.SetStaffMFA(p.ctx, false)
	got, err2 := operator.SecurityPolicy(p.ctx)
	if p.ok(err1, err2); renamed.Name != "Phone" || got != set {
		p.t.Errorf("%+v, %+v, %+v", renamed, set, got)
	}
}
