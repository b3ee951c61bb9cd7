package gateway

import (
	"context"

	"ticketing/domain"
)

// memoryDeployments serves the tests of routes and of the API description. The tests of the rules command use the real
// service.
type memoryDeployments struct{}

func (*memoryDeployments) Deployment(_ context.Context, space string) (domain.Deployment, error) {
	set := new(domain.Site).Policies(space)
	return domain.Deployment{Cluster: "test", Space: space, Policies: set.Policies, Strikes: set.Strikes}, nil
}

func (*memoryDeployments) RecordApplied(_ context.Context, c domain.RecordApplied) error {
	return c.Validate()
}

func (*memoryDeployments) DryRun(_ context.Context, _ domain.Principal, _ string,
	d *domain.DryRun) (domain.DryRunResult, error) {
	return domain.DryRunResult{Impact: &domain.Impact{Evaluated: d.Items}}, nil
}

func (p *goProgram) useDeployment() {
	p.t.Helper()
	p.ok(p.RecordApplied(p.ctx, []domain.AppliedObject{{Directory: "d", Object: "rule spam"}}))
	state, err := p.Deployment(p.ctx)
	p.ok(err)
	result, err := p.DryRun(p.ctx, &domain.DryRun{Items: 7})
	p.ok(err)

	if state.Cluster != "test" || result.Impact.Evaluated != 7 {
		p.t.Errorf("%+v, %+v", state, result)
	}

	v, _, err := p.Upload(p.ctx, "pulled", []byte(wasm+"pulled"))
	p.ok(err)
	if module, err := p.Module(p.ctx, v.Name, v.Digest); err != nil || string(module) != wasm+"pulled" {
		p.t.Errorf("%q, %v", module, err)
	}
}
