package webhook

import (
	"bytes"
	"context"
	"crypto/hmac"
	"crypto/sha256"
	"crypto/tls"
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
	"ticketing/internal/delivery/chat"
	"ticketing/internal/outbound"
)

// Limits of one delivery.
const (
	responseTimeout = 20 * time.Second
	maxDrainBytes   = 16 << 10 // bytes of a response that are drained, so that the connection can be reused
	maxErrorText    = 300      // bytes of an error message
)

const userAgent = "ticketing-webhooks"

// newClient returns an address-guarded client with the timeout of a delivery. It follows the proxy variables.
func newClient(allow []netip.Prefix) *http.Client {
	client := outbound.NewProxyAwareClient("webhooks.allow", allow)
	client.Timeout = responseTimeout
	return client
}

// request builds a request that follows the Standard Webhooks specification. Every attempt has the same ID and body,
// and a new signature for each key.
func request(ctx context.Context, to string, e *api.CloudEvent, keys [][]byte, at time.Time) (*http.Request, error) {
	var body bytes.Buffer
	enc := json.NewEncoder(&body)
	enc.SetEscapeHTML(false)
	if err := enc.Encode(e); err != nil {
		return nil, err
	}
	body.Truncate(body.Len() - 1) // drop the trailing newline
	signed := fmt.Appendf(nil, "%s.%d.%s", e.ID, at.Unix(), body.Bytes())
	req, err := http.NewRequestWithContext(ctx, http.MethodPost, to, &body)
	if err != nil {
		return nil, err
	}
	req.Header.Set("Content-Type", "application/cloudevents+json; charset=utf-8")
	req.Header.Set("User-Agent", userAgent)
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

// send makes one delivery attempt. after is the delay from the response's Retry-After header.
func send(client *http.Client, req *http.Request) (status int, after time.Duration, err error) {
	resp, err := client.Do(req)
	if err != nil {
		return 0, 0, transportError(err)
	}
	drain(resp)
	return outcome(resp, "")
}

// sendToChat is send with errors that explain a chat service's refusal, and that never quote the URL.
func sendToChat(client *http.Client, req *http.Request, w *domain.Webhook) (int, time.Duration, error) {
	resp, err := client.Do(req)
	if err != nil {
		return 0, 0, chatTransportError(err)
	}
	return outcome(resp, chat.ExplainRefusal(w, resp.StatusCode, drain(resp)))
}

// drain returns the start of a response's body, and closes it. A longer response also closes the connection.
func drain(resp *http.Response) []byte {
	defer resp.Body.Close()
	body, _ := io.ReadAll(io.LimitReader(resp.Body, maxDrainBytes))
	return body
}

// outcome converts a response into the result of an attempt. The explanation, which may be empty, is added to an error.
func outcome(resp *http.Response, explanation string) (status int, after time.Duration, err error) {
	switch code := resp.StatusCode; {
	case code >= 200 && code < 300:
		return code, 0, nil
	case code >= 300 && code < 400:
		return code, 0, fault(
			"The endpoint responded with a redirect (%d). Redirects are not followed; update the webhook's URL.", code)
	default:
		message := fmt.Sprintf("The endpoint responded with %d %s. %s", code, http.StatusText(code), explanation)
		return code, outbound.RetryAfter(resp.Header, time.Now()), fault("%s", strings.TrimSpace(message))
	}
}

// transportError converts the error of a request without a response into a message for operators.
func transportError(err error) error {
	var refused outbound.BlockedError
	var timeout interface{ Timeout() bool }
	switch {
	case errors.As(err, &refused):
		return refused
	case errors.As(err, &timeout) && timeout.Timeout():
		return fault("The endpoint did not respond within %d seconds.", responseTimeout/time.Second)
	}
	var of *url.Error
	if errors.As(err, &of) {
		err = of.Err // drop the URL
	}
	text := err.Error()
	return fault("Could not reach the endpoint: %s.", strings.ToValidUTF8(text[:min(len(text), maxErrorText)], ""))
}

// chatTransportError is transportError without the errors that can quote a response, which may repeat the secret URL.
func chatTransportError(err error) error {
	var blocked outbound.BlockedError
	var network *net.OpError
	var certificate *tls.CertificateVerificationError
	var request *url.Error
	timedOut := errors.As(err, &request) && request.Timeout()
	if timedOut || errors.As(err, &blocked) || errors.As(err, &network) || errors.As(err, &certificate) {
		return transportError(err)
	}
	return fault("The endpoint did not send a valid response.")
}

// fault returns the error of a failed attempt, with a message for operators.
func fault(format string, args ...any) error {
	return domain.Errorf(domain.Unavailable, format, args...)
}
