package client

import (
	"cmp"
	"context"
	"errors"
	"net/http"
	"net/url"
	"time"

	"ticketing/api"
)

// DeviceAuthorization tells the user where to approve a sign-in.
type DeviceAuthorization = api.DeviceAuthorization

// SignInWithBrowser signs in with the device authorization grant (RFC 8628), which works with every sign-in method. It
// calls prompt once, to show the address and the code, and waits until the user approves or denies the request, or the
// code expires.
func (c *Client) SignInWithBrowser(ctx context.Context, prompt func(DeviceAuthorization)) error {
	var d DeviceAuthorization
	start := request{method: http.MethodPost, path: "/api/device/code", repeatable: true, anonymous: true}
	if _, err := c.call(ctx, start, &d); err != nil {
		return err
	}

	prompt(d)
	const step = 5 * time.Second // the RFC's default interval, and its increase when the server asks to slow down
	interval := cmp.Or(time.Duration(max(d.Interval, 0))*time.Second, step)
	for expires := time.Now().Add(time.Duration(d.ExpiresIn) * time.Second); ; {
		err := c.redeemDeviceCode(ctx, d.DeviceCode)
		var e *Error
		switch {
		case !errors.As(err, &e), time.Now().After(expires):
			return err
		case e.Code == "slow_down", e.Status == http.StatusTooManyRequests, e.Status == http.StatusServiceUnavailable:
			interval += step
		case e.Code != "authorization_pending":
			return err
		}
		select {
		case <-ctx.Done():
			return ctx.Err()
		case <-time.After(interval):
		}
	}
}

func (c *Client) redeemDeviceCode(ctx context.Context, code string) error {
	var out struct {
		Access  string `json:"access_token"`
		Refresh string `json:"refresh_token"`
	}
	form := url.Values{"grant_type": {api.DeviceCodeGrant}, "device_code": {code}}
	_, err := c.call(ctx, request{
		method:     http.MethodPost,
		path:       "/api/token",
		repeatable: true,
		anonymous:  true,
		media:      "application/x-www-form-urlencoded",
		body:       []byte(form.Encode()),
	}, &out)
	if err == nil {
		c.setTokens(Tokens(out))
	}
	return err
}
