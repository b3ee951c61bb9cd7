package gateway

import (
	"context"
	"errors"

	goclient "ticketing/client"
	"ticketing/domain"
)

// memoryDeviceGrants stores nothing, which is enough to check the route against its description. Package account tests
// the behavior on a real node.
type memoryDeviceGrants struct{}

func (memoryDeviceGrants) StartDeviceGrant(context.Context, domain.StartDeviceGrant) error {
	return nil
}

func (memoryDeviceGrants) DecideDeviceGrant(context.Context, domain.DecideDeviceGrant) error {
	return nil
}

func (memoryDeviceGrants) DeviceGrant(context.Context, string) (domain.DeviceGrant, error) {
	return domain.DeviceGrant{}, domain.Errorf(domain.NotFound, "No such code.")
}

func (p *goProgram) useDeviceGrant() {
	p.t.Helper()
	ctx, cancel := context.WithCancel(p.ctx)
	defer cancel()
	if err := p.SignInWithBrowser(ctx, func(goclient.DeviceAuthorization) { cancel() }); !errors.Is(err, context.Canceled) {
		p.t.Errorf("a canceled sign-in returned %v", err)
	}
}
