package gateway

import (
	"context"

	goclient "ticketing/client"
	"ticketing/domain"
)

// memoryFactors accepts every change and stores nothing, which is enough to check routes against their description.
// Package account tests the behavior on a real node.
type memoryFactors struct{ m *memory }

func (f memoryFactors) Factors(ctx context.Context, user domain.ID) (domain.Factors, error) {
	u, err := f.m.User(ctx, user)
	f.m.mu.Lock()
	defer f.m.mu.Unlock()
	return domain.Factors{User: u, HasPassword: f.m.hashes[user] != ""}, err
}

func (f memoryFactors) BeginTOTP(ctx context.Context, c domain.ChangeFactors) (domain.UserSession, error) {
	return f.m.Session(ctx, c.User, c.Session)
}

func (f memoryFactors) ConfirmTOTP(ctx context.Context, c domain.ChangeFactors) (domain.UserSession, error) {
	return f.m.Session(ctx, c.User, c.Session)
}

func (f memoryFactors) RemoveTOTP(ctx context.Context, c domain.ChangeFactors) (domain.UserSession, error) {
	return f.m.Session(ctx, c.User, c.Session)
}

func (f memoryFactors) ReplaceRecoveryCodes(ctx context.Context, c domain.ChangeFactors) (domain.UserSession, error) {
	return f.m.Session(ctx, c.User, c.Session)
}

func (f memoryFactors) VerifyFactor(ctx context.Context, c domain.ChangeFactors) (domain.UserSession, error) {
	return f.m.Session(ctx, c.User, c.Session)
}

func (f memoryFactors) ResetFactors(ctx context.Context, c domain.ResetFactors) (domain.User, error) {
	return f.m.User(ctx, c.User)
}

func (w *world) useFactors(p, operator *goProgram) {
	p.t.Helper()
	u, err := p.SignUp(p.ctx, "tom@example.org", annsPassword, "Tom")
	p.ok(err, p.SignInWithCode(p.ctx, "tom@example.org", annsPassword, "123456"))
	proof := goclient.FactorProof{Password: annsPassword}
	setup, err1 := p.BeginTOTP(p.ctx, proof)
	first, err2 := p.ConfirmTOTP(p.ctx, "123456")
	second, err3 := p.ReplaceRecoveryCodes(p.ctx, proof)
	p.ok(err1, err2, err3, p.RemoveTOTP(p.ctx, proof), operator.ResetFactors(p.ctx, u.ID))
	p.ok(operator.DeletePerson(p.ctx, u.ID, goclient.PersonDeletion{Comments: true}))
	if setup.Secret == "" || len(first) != domain.RecoveryCodeCount || len(second) != len(first) {
		p.t.Errorf("%+v, %v, %v", setup, first, second)
	}
}
