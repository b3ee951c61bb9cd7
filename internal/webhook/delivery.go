package webhook

import (
	"bytes"
	"context"
	"crypto/hmac"
	"crypto/sha256"
	"encoding/base64"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net"
	"net/http"
	"net/netip"
	"net/url"
	"strconv"
	"strings"
	"time"

	"ticketing/api"
	"ticketing/domain"
)

// What a receiver may take.
const (
	answerTimeout = 20 * time.Second // until it has answered
	answerBytes   = 16 << 10         // that are read of an answer, before the connection is used again
	maxRetryAfter = time.Hour        // for which a receiver can ask
	maxErrorText  = 300              // bytes of a sentence about a failure
)

// newClient makes a client that connects only to where the guard lets it, and follows no redirect. Proxies of the
// environment do not count: they would connect in its place. Connections to a host are not bounded here but by each
// worker: webhooks on one host would wait for each other.
func newClient(allow []netip.Prefix) *http.Client {
	dialer := &net.Dialer{Timeout: answerTimeout / 2, Control: guard{allow}.control}
	return &http.Client{
		Timeout: answerTimeout,
		Transport: &http.Transport{DialContext: dialer.DialContext, TLSHandshakeTimeout: answerTimeout / 2,
			MaxResponseHeaderBytes: answerBytes, MaxIdleConnsPerHost: atOnce,
			IdleConnTimeout: 30 * time.Second, ForceAttemptHTTP2: true},
		CheckRedirect: func(*http.Request, []*http.Request) error { return http.ErrUseLastResponse },
	}
}

// request makes a delivery by the Standard Webhooks: the same id and body with every try, signed with every key anew.
func request(ctx context.Context, to string, e *api.CloudEvent, keys [][]byte, at time.Time) (*http.Request, error) {
	var body bytes.Buffer
	enc := json.NewEncoder(&body)
	enc.SetEscapeHTML(false)
	if err := enc.Encode(e); err != nil {
		return nil, err
	}
	body.Truncate(body.Len() - 1) // the line's end
	signed := fmt.Appendf(nil, "%s.%d.%s", e.ID, at.Unix(), body.Bytes())
	req, err := http.NewRequestWithContext(ctx, http.MethodPost, to, &body)
	if err != nil {
		return nil, err
	}
	req.Header.Set("Content-Type", "application/cloudevents+json; charset=utf-8")
	req.Header.Set("User-Agent", "ticketing-webhooks")
	req.Header.Set("webhook-id", e.ID.String())
	req.Header.Set("webhook-timestamp", strconv.FormatInt(at.Unix(), 10))
	signatures := make([]string, len(keys))
	for i, key := range keys {
		mac := hmac.New(sha256.New, key)
		mac.Write(signed)
		signatures[i] = "v1," + base64.StdEncoding.EncodeToString(mac.Sum(nil))
	}
	req.Header.Set("webhook-signature", strings.Join(signatures, " "))
	return req, nil
}

// send makes one try. after is for how long the receiver wants to be left alone.
func send(client *http.Client, req *http.Request) (status int, after time.Duration, err error) {
	resp, err := client.Do(req)
	if err != nil {
		return 0, 0, reached(err)
	}
	defer resp.Body.Close()
	_, _ = io.CopyN(io.Discard, resp.Body, answerBytes) // more than that costs the connection
	switch code := resp.StatusCode; {
	case code >= 200 && code < 300:
		return code, 0, nil
	case code >= 300 && code < 400:
		return code, 0, fault(
			"The endpoint responded with a redirect (%d). Redirects are not followed; update the webhook's URL.", code)
	default:
		after = retryAfter(resp.Header, time.Now())
		return code, after, fault("The endpoint responded with %d %s.", code, http.StatusText(code))
	}
}

// retryAfter reads Retry-After as seconds or as an HTTP date. A date is compared with the response's own Date header if
// there is one, so that the receiver's clock does not have to agree with ours.
func retryAfter(h http.Header, now time.Time) time.Duration {
	value := h.Get("Retry-After")
	if seconds, err := strconv.ParseUint(value, 10, 31); err == nil || errors.Is(err, strconv.ErrRange) {
		return min(time.Duration(seconds)*time.Second, maxRetryAfter)
	}
	until, err := http.ParseTime(value)
	if err != nil {
		return 0
	}
	if sent, err := http.ParseTime(h.Get("Date")); err == nil {
		now = sent
	}
	return min(max(until.Sub(now), 0), maxRetryAfter)
}

// reached says why there was no answer, for people.
func reached(err error) error {
	var refused refusal
	var timeout interface{ Timeout() bool }
	switch {
	case errors.As(err, &refused):
		return refused
	case errors.As(err, &timeout) && timeout.Timeout():
		return fault("The endpoint did not respond within %d seconds.", answerTimeout/time.Second)
	}
	var of *url.Error
	if errors.As(err, &of) {
		err = of.Err // without the address
	}
	text := err.Error()
	return fault("Could not reach the endpoint: %s.", strings.ToValidUTF8(text[:min(len(text), maxErrorText)], ""))
}

// fault is why a try failed, as a sentence for operators.
func fault(format string, args ...any) error {
	return domain.Errorf(domain.Unavailable, format, args...)
}
