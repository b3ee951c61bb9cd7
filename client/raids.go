package client

import (
	"context"
	"net/http"
	"time"

	"ticketing/api"
)

const (
	lockdownPath      = "/api/lockdown"
	raidDetectionPath = "/api/raid-detection"
)

// Types of raid detection and lockdown.
type (
	Lockdown            = api.Lockdown
	RaidDetection       = api.RaidDetection
	RaidDetectionChange = api.RaidDetectionChange
)

// Lockdown returns the state of the lockdown of the client's space. Without a space it is the server-wide lockdown.
func (c *Client) Lockdown(ctx context.Context) (l Lockdown, err error) {
	_, err = c.get(ctx, lockdownPath, nil, &l)
	return l, err
}

// StartLockdown holds all newcomers' content for a duration, which is rounded down to minutes. It requires the
// moderator role.
func (c *Client) StartLockdown(ctx context.Context, d time.Duration) (l Lockdown, err error) {
	r := request{method: http.MethodPut, path: lockdownPath, keyed: true}
	_, err = c.send(ctx, r, api.NewLockdown{Minutes: int(d.Minutes())}, &l)
	return l, err
}

// EndLockdown ends the lockdown early. Content that it held stays in the review queue.
func (c *Client) EndLockdown(ctx context.Context) error {
	_, err := c.send(ctx, request{method: http.MethodDelete, path: lockdownPath, keyed: true}, nil, nil)
	return err
}

// RaidDetection returns the settings and thresholds of raid detection.
func (c *Client) RaidDetection(ctx context.Context) (d RaidDetection, err error) {
	_, err = c.get(ctx, raidDetectionPath, nil, &d)
	return d, err
}

// ChangeRaidDetection changes the settings of raid detection. It requires the operator role.
func (c *Client) ChangeRaidDetection(ctx context.Context, to RaidDetectionChange) (d RaidDetection, err error) {
	_, err = c.send(ctx, request{method: http.MethodPatch, path: raidDetectionPath, keyed: true}, to, &d)
	return d, err
}
