package users

import (
	"context"

	"ticketing/domain"
	"ticketing/runtime/shard"
	"ticketing/runtime/system"
)

const tableDeviceGrant = 'V' // slot, user code → domain.DeviceGrant

var errNoDeviceGrant = domain.Errorf(domain.NotFound, "This code is incorrect, has expired or has already been used.")

func deviceSlot(userCode string) domain.Slot {
	return domain.Slot(domain.Hash64([]byte(userCode)) % domain.Slots)
}

func deviceGrantKey(userCode string) shard.Key {
	return shard.KeyAt(tableDeviceGrant, deviceSlot(userCode), []byte(userCode))
}

func startDeviceGrant(tx *shard.Tx, c *domain.StartDeviceGrant) (struct{}, error) {
	key := deviceGrantKey(c.Grant.UserCode)
	if tx.Has(key) {
		return struct{}{}, domain.Errorf(domain.Conflict, "The generated code is in use. Try again.")
	}
	tx.Put(key, c.Grant)
	return struct{}{}, nil
}

func decideDeviceGrant(tx *shard.Tx, c *domain.DecideDeviceGrant) (struct{}, error) {
	g, err := deviceGrant(&tx.View, &c.UserCode)
	if err != nil || !g.Pending(tx.At()) {
		return struct{}{}, errNoDeviceGrant
	}
	g.User = c.User
	g.Session = c.Session
	g.Denied = c.User.IsZero()
	tx.Put(deviceGrantKey(c.UserCode), g)
	return struct{}{}, nil
}

func deviceGrant(v *shard.View, userCode *string) (g domain.DeviceGrant, err error) {
	if !v.Get(deviceGrantKey(*userCode), &g) {
		err = errNoDeviceGrant
	}
	return g, err
}

// StartDeviceGrant implements domain.DeviceGrantService.
func (c Client) StartDeviceGrant(ctx context.Context, cmd domain.StartDeviceGrant) error {
	_, _, err := system.Command[struct{}](ctx, c.sys, Name, deviceSlot(cmd.Grant.UserCode), opStartDeviceGrant, &cmd)
	return err
}

// DecideDeviceGrant implements domain.DeviceGrantService.
func (c Client) DecideDeviceGrant(ctx context.Context, cmd domain.DecideDeviceGrant) error {
	_, _, err := system.Command[struct{}](ctx, c.sys, Name, deviceSlot(cmd.UserCode), opDecideDeviceGrant, &cmd)
	return err
}

// DeviceGrant implements domain.DeviceGrantService.
func (c Client) DeviceGrant(ctx context.Context, userCode string) (domain.DeviceGrant, error) {
	return system.Query[domain.DeviceGrant](ctx, c.sys, Name, deviceSlot(userCode), opDeviceGrant, &userCode)
}
