package localmodel

import (
	"cmp"
	"context"
	"crypto/tls"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"net/http"
	"net/url"
	"os"
	"path/filepath"
	"regexp"
	"strconv"
	"strings"
	"time"

	"ticketing/internal/outbound"
)

const (
	idleTimeout  = 20 * time.Second // without a byte from the server
	maxAttempts  = 5                // in a row that get no further than an earlier one
	maxRetryWait = 6 * time.Minute  // Hugging Face's rate limit resets every five minutes
	maxRedirects = 10
)

// A Download says where the base model comes from.
type Download struct {
	Hub   string // such as [DefaultHub]; it may contain a user name and a password
	Token string // optional; only the hub gets it, and not the hosts that the hub redirects to
	// Progress, if set, is called for each transfer with the number of bytes that are left. The writer gets a copy of
	// them as they arrive.
	Progress func(name string, size int64) io.Writer
	// Waiting, if set, is told why the download pauses.
	Waiting func(message string)

	idle  time.Duration                        // for tests: replaces idleTimeout
	after func(time.Duration) <-chan time.Time // for tests: replaces time.After
}

// A permanentError is a failure that another attempt would repeat.
type permanentError struct{ error }

// A busyError is a response that asks for another attempt, at the earliest after wait.
type busyError struct {
	error
	wait time.Duration
}

// hubURL parses Hub. The error does not quote it, because it may contain a password.
func (d Download) hubURL() (*url.URL, error) {
	u, err := url.Parse(d.Hub)
	// An unescaped slash in a password moves the rest of the password into the path.
	if err != nil || (u.Scheme != "http" && u.Scheme != "https") || u.Host == "" ||
		strings.Contains(u.Path+u.RawQuery+u.Fragment, "@") {
		return nil, errors.New("the hub must be a URL such as " + DefaultHub + "; percent-encode a password in it")
	}
	return u, nil
}

// fetch downloads a file into dir and verifies it. It continues the part that an earlier run has left there.
func (d Download) fetch(ctx context.Context, dir string, file pinnedFile) error {
	hub, err := d.hubURL()
	if err != nil {
		return err
	}
	path := filepath.Join(dir, file.name)
	resumed := fileSize(path) > 0
	if err = d.complete(ctx, hub, path, file); err == nil {
		if err = file.verify(dir); err == nil {
			return nil
		}
		if os.Remove(path) == nil && resumed { // the earlier part may be the damaged one
			return d.fetch(ctx, dir, file)
		}
	}
	return fmt.Errorf("downloading %s of %s from %s://%s%s: %w",
		file.name, BaseModel, hub.Scheme, hub.Host, hub.Path, err)
}

// complete repeats transfers, with exponential backoff, until the file has its full size.
func (d Download) complete(ctx context.Context, hub *url.URL, path string, file pinnedFile) error {
	for failures, furthest := 0, fileSize(path); fileSize(path) < file.size; {
		err := d.transfer(ctx, hub, path, file)
		if err == nil {
			return nil
		}
		if errors.As(err, new(permanentError)) || errors.As(err, new(*fs.PathError)) ||
			errors.As(err, new(*tls.CertificateVerificationError)) || ctx.Err() != nil {
			return err
		}
		if size := fileSize(path); size > furthest {
			failures = 0
			furthest = size
		}
		failures++
		if failures == maxAttempts {
			return fmt.Errorf("%w; gave up after %d attempts; run the command again to resume", err, maxAttempts)
		}
		busy, _ := errors.AsType[busyError](err)
		wait := min(max(time.Second<<(failures-1), busy.wait), maxRetryWait)
		d.notify(fmt.Sprintf("%s: %v; trying again in %v", file.name, err, wait))
		if err := d.sleep(ctx, wait); err != nil {
			return err
		}
	}
	return nil
}

// transfer requests the missing part of a file once. It returns nil only if the file then has its full size.
func (d Download) transfer(ctx context.Context, hub *url.URL, path string, file pinnedFile) error {
	ctx, cancel := context.WithCancelCause(ctx)
	defer cancel(nil)
	idle := cmp.Or(d.idle, idleTimeout)
	watchdog := time.AfterFunc(idle, func() { cancel(fmt.Errorf("the server sent nothing for %v", idle)) })
	defer watchdog.Stop()

	offset := fileSize(path)
	res, err := d.get(ctx, hub.JoinPath(BaseModel, "resolve", baseRevision, file.name), offset)
	if err != nil {
		return cmp.Or(context.Cause(ctx), err)
	}
	defer res.Body.Close()
	flags := os.O_WRONLY | os.O_CREATE | os.O_APPEND
	switch status := res.StatusCode; {
	case status == http.StatusOK && res.ContentLength >= 0 && res.ContentLength != file.size:
		return permanentError{fmt.Errorf("the server's file has %d bytes instead of %d", res.ContentLength, file.size)}
	case status == http.StatusOK: // also from a server that ignores Range
		offset = 0
		flags |= os.O_TRUNC
	case status == http.StatusPartialContent &&
		strings.HasPrefix(res.Header.Get("Content-Range"), fmt.Sprintf("bytes %d-", offset)):
	case offset > 0 && (status == http.StatusPartialContent || status == http.StatusRequestedRangeNotSatisfiable):
		return cmp.Or(os.Remove(path), errors.New("the server cannot resume the download"))
	default:
		return statusError(res)
	}
	f, err := os.OpenFile(path, flags, 0o666)
	if err != nil {
		return err
	}
	writers := []io.Writer{f, onWrite(func() { watchdog.Reset(idle) })}
	if d.Progress != nil {
		writers = append(writers, d.Progress(file.name, file.size-offset))
	}
	if _, err = io.CopyN(io.MultiWriter(writers...), res.Body, file.size-offset); errors.Is(err, io.EOF) {
		err = io.ErrUnexpectedEOF
	} else if err != nil {
		err = cmp.Or(context.Cause(ctx), err)
	}
	return errors.Join(err, f.Close())
}

// get requests a file from an offset on. It follows the proxy variables. Its errors contain no URL, because the hub's
// can have a password, and a redirect's a signature.
func (d Download) get(ctx context.Context, from *url.URL, offset int64) (*http.Response, error) {
	req, err := http.NewRequestWithContext(ctx, http.MethodGet, from.String(), nil)
	if err != nil {
		return nil, errors.Unwrap(err)
	}
	if d.Token != "" && from.User == nil {
		req.Header.Set("Authorization", "Bearer "+d.Token)
	}
	if offset > 0 {
		req.Header.Set("Range", fmt.Sprintf("bytes=%d-", offset))
	}
	client := http.Client{CheckRedirect: func(next *http.Request, via []*http.Request) error {
		if len(via) > maxRedirects {
			return permanentError{errors.New("too many redirects")}
		}
		// net/http would keep the header for subdomains, other ports and plain HTTP.
		if next.URL.Scheme != from.Scheme || next.URL.Host != from.Host {
			next.Header.Del("Authorization")
		}
		return nil
	}}
	res, err := client.Do(req)
	return res, errors.Unwrap(err) // err is a *url.Error
}

// rateLimitReset finds the seconds until the reset in a header such as `RateLimit: "resolvers";r=0;t=52`, which Hugging
// Face sends in place of Retry-After.
var rateLimitReset = regexp.MustCompile(`;\s*t=(\d{1,6})`)

func statusError(res *http.Response) error {
	err := fmt.Errorf("the server responded with status %d", res.StatusCode)
	switch status := res.StatusCode; {
	case status == http.StatusUnauthorized:
		return permanentError{fmt.Errorf("%w; check HF_TOKEN, or the password in the hub's URL", err)}
	case status != http.StatusRequestTimeout && status != http.StatusTooManyRequests && status < 500:
		return permanentError{err}
	}
	wait := outbound.RetryAfter(res.Header, time.Now())
	if m := rateLimitReset.FindStringSubmatch(res.Header.Get("RateLimit")); m != nil && wait == 0 &&
		res.StatusCode == http.StatusTooManyRequests {
		seconds, _ := strconv.Atoi(m[1]) // six digits fit
		wait = time.Duration(seconds) * time.Second
	}
	return busyError{err, wait}
}

func (d Download) notify(message string) {
	if d.Waiting != nil {
		d.Waiting(message)
	}
}

func (d Download) sleep(ctx context.Context, wait time.Duration) error {
	after := time.After
	if d.after != nil {
		after = d.after
	}
	select {
	case <-after(wait):
		return nil
	case <-ctx.Done():
		return ctx.Err()
	}
}

// onWrite is a writer that calls a function, and discards the bytes.
type onWrite func()

func (f onWrite) Write(p []byte) (int, error) {
	f()
	return len(p), nil
}

// fileSize returns 0 for a file that does not exist.
func fileSize(path string) int64 {
	info, err := os.Stat(path)
	if err != nil {
		return 0
	}
	return info.Size()
}
