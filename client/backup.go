package client

import (
	"context"
	"errors"
	"io"
	"net/http"
	"net/url"
	"time"
)

// backupIdleTimeout is how long a download may receive no data before it is canceled.
const backupIdleTimeout = 2 * time.Minute

// Backup starts a backup of the whole cluster and returns it as a tar stream, which the caller must close. It requires
// the operator role. If recipient is not empty, it is the age public key to which the cluster's keys are encrypted. An
// archive that ends without the file manifest.sha256 is incomplete.
func (c *Client) Backup(ctx context.Context, recipient string) (io.ReadCloser, error) {
	r := request{method: http.MethodGet, path: "/api/backup", query: url.Values{}}
	if recipient != "" {
		r.query.Set("keys", recipient)
	}
	return c.downloadRenewing(ctx, r)
}

// downloadRenewing is download, repeated once with a new token if the old one has expired.
func (c *Client) downloadRenewing(ctx context.Context, r request) (io.ReadCloser, error) {
	renewed := false
	for {
		used := c.access()
		body, err := c.download(ctx, r, used)
		var e *Error
		if !errors.As(err, &e) || e.Status != http.StatusUnauthorized || renewed || !c.renewable() {
			return body, err
		}
		renewed = true
		if err := c.renew(ctx, used); err != nil {
			return nil, err
		}
	}
}

// download makes one attempt at a request, and returns the response body as a stream.
func (c *Client) download(ctx context.Context, r request, token string) (io.ReadCloser, error) {
	ctx, cancel := context.WithCancel(ctx)
	req, err := c.prepare(ctx, r, token)
	if err != nil {
		cancel()
		return nil, err
	}

	quiet := time.AfterFunc(backupIdleTimeout, cancel)
	d := &idleTimeoutBody{quiet: quiet, cancel: cancel}
	resp, err := c.stream.Do(req)
	if err != nil {
		d.end()
		return nil, c.transportError(err)
	}

	d.body = resp.Body
	if resp.StatusCode != http.StatusOK {
		defer d.Close()
		body, _ := io.ReadAll(io.LimitReader(resp.Body, maxEvent)) // a partial body will do
		return nil, responseError(resp, body)
	}
	return d, nil
}

// idleTimeoutBody is a response body whose request is canceled when no data arrives for backupIdleTimeout.
type idleTimeoutBody struct {
	body   io.ReadCloser
	quiet  *time.Timer
	cancel context.CancelFunc
}

// Read implements io.Reader.
func (d *idleTimeoutBody) Read(b []byte) (int, error) {
	n, err := d.body.Read(b)
	if n > 0 {
		d.quiet.Reset(backupIdleTimeout)
	}
	return n, err
}

// Close implements io.Closer.
func (d *idleTimeoutBody) Close() error {
	err := d.body.Close()
	d.end()
	return err
}

func (d *idleTimeoutBody) end() {
	d.quiet.Stop()
	d.cancel()
}
