package oci

import (
	"cmp"
	"context"
	"io"
	"net/http"
	"time"
)

// progressThreshold is the size in bytes from which a transfer reports its progress.
const progressThreshold = 256 << 10

// transport cancels requests that stall, reports progress, and refuses unencrypted requests that the user has not
// allowed, such as a redirect from HTTPS to HTTP.
type transport struct {
	base     http.RoundTripper
	opts     Options
	loopback bool // the registry runs on this machine
}

func (t *transport) RoundTrip(req *http.Request) (*http.Response, error) {
	if req.URL.Scheme == "http" && !t.opts.PlainHTTP && !(t.loopback && isLoopback(req.URL.Host)) {
		return nil, errInsecureRedirect
	}
	ctx, cancel := context.WithCancelCause(req.Context())
	watchdog := time.AfterFunc(t.opts.Timeout, func() {
		cancel(slowError("no data for " + t.opts.Timeout.String()))
	})
	release := func() {
		cancel(nil)
		watchdog.Stop()
	}
	req = req.WithContext(ctx)
	if req.ContentLength > 0 {
		req.Body = t.watch(ctx, req.Body, req.ContentLength, watchdog)
	}
	resp, err := t.base.RoundTrip(req)
	if err != nil {
		defer release()
		return nil, cmp.Or(context.Cause(ctx), err)
	}
	watchdog.Reset(t.opts.Timeout)
	size := resp.ContentLength
	if req.Method == http.MethodHead {
		size = 0
	}
	body := t.watch(ctx, resp.Body, size, watchdog)
	body.release, resp.Body = release, body
	return resp, nil
}

func (t *transport) watch(ctx context.Context, body io.ReadCloser, size int64, watchdog *time.Timer) *watchedBody {
	w := &watchedBody{ReadCloser: body, ctx: ctx, touch: func() { watchdog.Reset(t.opts.Timeout) }}
	if t.opts.Progress != nil && size >= progressThreshold {
		w.progress = t.opts.Progress(size)
	}
	return w
}

// watchedBody is a request or response body that resets the watchdog whenever data flows.
type watchedBody struct {
	io.ReadCloser
	ctx      context.Context
	touch    func()
	progress io.WriteCloser // may be nil
	release  func()         // may be nil
}

func (b *watchedBody) Read(p []byte) (int, error) {
	n, err := b.ReadCloser.Read(p)
	if n > 0 {
		b.touch()
		if b.progress != nil {
			_, _ = b.progress.Write(p[:n]) // a broken progress bar must not fail the transfer
		}
	}
	if err != nil {
		err = cmp.Or(context.Cause(b.ctx), err)
	}
	return n, err
}

func (b *watchedBody) Close() error {
	if b.progress != nil {
		_ = b.progress.Close()
	}
	if b.release != nil {
		defer b.release()
	}
	return b.ReadCloser.Close()
}
