package gateway

import (
	"context"
	"time"

	goclient "ticketing/client"
	"ticketing/domain"
)

// memoryPolicies gives the contract tests responses to validate. Package spaces tests the real services.
type memoryPolicies struct {
	site   *memorySite
	author domain.ID // of every statement
}

func (w *world) addPolicies() {
	p := memoryPolicies{&w.m.site, w.author.user}
	w.g.edge.Services.Policies, w.g.edge.Services.Strikes = p, p
}

func (p memoryPolicies) ChangePolicies(_ context.Context, c domain.ChangePolicies) (*domain.PolicySet, error) {
	set, err := c.Apply(p.site.Site().Policies(c.Space))
	if err == nil && c.Put != nil {
		set.Find(c.Put.ID).Version = 2
	}
	return set, err
}

func (p memoryPolicies) PolicyVersions(_ context.Context, space, id string) ([]domain.Policy, error) {
	if policy := p.site.Site().Policies(space).Find(id); policy != nil {
		return []domain.Policy{*policy}, nil
	}
	return nil, nil
}

func (p memoryPolicies) cited() domain.PolicyRef {
	return p.site.Site().Policies(domain.FirstSpace).Policies[0].PolicyRef
}

func (p memoryPolicies) Strikes(_ context.Context, space string, author domain.ID,
	at time.Time) (domain.StrikeRecord, error) {
	return domain.StrikeRecord{Space: space, Points: 1, Strikes: []domain.Strike{{Decision: author,
		Kind: domain.KindPost, Subject: author, Policy: p.cited(), At: at, ExpiresAt: at.Add(time.Hour)}}}, nil
}

func (p memoryPolicies) AllStrikes(ctx context.Context, author domain.ID, at time.Time) ([]domain.StrikeRecord, error) {
	r, err := p.Strikes(ctx, domain.FirstSpace, author, at)
	return []domain.StrikeRecord{r}, err
}

func (p memoryPolicies) Statement(_ context.Context, id domain.ID) (domain.Statement, error) {
	d := domain.Decision{ID: id, Kind: domain.KindPost, Subject: id, Rev: 1, Status: domain.Rejected, At: id.Time(),
		Author: p.author, Policy: p.cited()}
	return *d.Statement(), nil
}

func (w *world) usePolicies(p *goProgram) {
	p.t.Helper()
	saved, err := p.PutPolicy(p.ctx, "spoilers", goclient.NewPolicy{Name: "Spoilers"})
	if p.ok(err); saved.Reason != "Spoilers" || saved.Weight != 1 || saved.Severity != domain.PolicyMedium {
		p.t.Errorf("the defaults: %+v", saved)
	}
	set, err := p.ChangeStrikeSettings(p.ctx, goclient.StrikeSettingsChange{Days: new(7)})
	if p.ok(err); set.Strikes.Days != 7 || len(set.Strikes.Thresholds) == 0 {
		p.t.Errorf("a partial change: %+v", set.Strikes)
	}
	_, err1 := p.Policies(p.ctx)
	_, err2 := p.PolicyVersions(p.ctx, set.Policies[0].ID)
	_, err3 := p.Strikes(p.ctx, w.author.user)
	_, err4 := p.Statement(p.ctx, w.m.decisions[0].ID)
	p.ok(err1, err2, err3, err4, p.InheritPolicies(p.ctx))
	if err := p.RetirePolicy(p.ctx, "unknown"); err == nil {
		p.t.Error("an unknown policy was retired")
	}
}
