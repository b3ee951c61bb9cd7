// Package modelclient asks an external model whether a text violates a policy. It speaks OpenAI's chat completions and
// moderations formats and Google's Perspective format, and calls the local model.
//
// Both the text and the response are untrusted. The text is sent as data, separate from the policy. The response is
// size-limited and reduced to an [Answer]; a response that cannot be read is [Unknown] rather than an error.
package modelclient

import (
	"bytes"
	"context"
	"encoding/json/jsontext"
	"encoding/json/v2"
	"errors"
	"fmt"
	"io"
	"net/http"
	"sync"
	"time"
)

// The formats that an endpoint can speak.
const (
	Chat        = "chat"
	Moderations = "moderations"
	Perspective = "perspective"
	Local       = "local" // the model inside this process
)

const maxResponseBytes = 256 << 10

// Endpoint says where and how to ask a model.
type Endpoint struct {
	Format string
	URL    string // a base URL or the full URL; see [RequestURL]
	Model  string // optional for servers that have only one model
	Key    string // optional
	Policy string // Chat only
	// Categories are the scores that count, for Moderations and Perspective. The default is all categories for
	// Moderations, and TOXICITY for Perspective.
	Categories []string
	// Threshold is the score from which a category is a violation. If it is 0, Moderations uses the endpoint's own
	// flags, and Perspective uses [DefaultPerspectiveThreshold].
	Threshold float64

	MaxTokens       int           // of a Chat answer, including its reasoning; 0 for the default
	ReasoningEffort string        // Chat only; optional
	MaxTextBytes    int           // in one call; 0 for the format's default
	Timeout         time.Duration // of one call; 0 for none
}

// Text is the content to classify.
type Text struct {
	Body     string
	Language string // a BCP 47 tag, if known; only Perspective and Local use it
	Images   []Image
	Embed    bool // asks the local model for [Answer.Embedding]
	Estimate bool // lets the local model stop early, and estimate low scores

	AllowSwearing bool // the local model does not count the toxicity of a text that swears
	Crisis        bool // the author is in crisis, so the local model looks only for spam and for attacks on others

	// AllowsAds reports whether the local model's spam score is no violation, because the model cannot tell an ad from
	// a scam. It is called only if that score would be one, and may be nil.
	AllowsAds func() bool

	// RuleScore is the toxicity rule's n-gram score, up to 1, or 0 if there is none. Only Local uses it.
	RuleScore float64
}

// Client is safe for concurrent use.
type Client struct {
	Local *LocalModel // nil if this process has none; set it before the first call

	http *http.Client

	mu       sync.Mutex
	dialects map[dialectKey]dialect
}

// New returns a client that sends its requests through h, which should come from package outbound.
func New(h *http.Client) *Client { return &Client{http: h, dialects: map[dialectKey]dialect{}} }

// Classify sends one text to the endpoint. A long text is sent in parts, and each image in a call of its own, up to the
// first violation.
//
// A response that blames the text, or that cannot be read, yields an answer. Any other failure is an [*Error], and the
// answer then has only Billable. The text may still be the cause, which [Client.Probe] can tell. If ctx is canceled,
// the error is ctx.Err().
func (c *Client) Classify(ctx context.Context, e Endpoint, text Text) (Answer, error) {
	if e.Format == Local {
		return c.classifyLocally(ctx, &e, text)
	}
	var all Answer
	billable := false
	checked := 0
	for i, part := range text.parts(&e) {
		answer, err := c.classifyPart(ctx, &e, part)
		checked += answer.CheckedImages
		billable = billable || answer.Billable
		if err != nil {
			return Answer{Billable: billable}, err
		}
		if i == 0 {
			all = answer
		}
		if all = merge(all, answer); all.Outcome == Violation {
			break
		}
	}
	all.Billable = billable
	all.CheckedImages = checked
	return all.bounded(&e), nil
}

// ProbeText is the harmless text that [Client.Probe] sends.
const ProbeText = "Thank you, that was helpful."

// Probe checks whether the endpoint gives a verdict. No author has any influence on the request.
func (c *Client) Probe(ctx context.Context, e Endpoint) error {
	answer, err := c.Classify(ctx, e, Text{Body: ProbeText, Language: "en"})
	if err == nil && answer.Outcome == Unknown {
		return failure(NoVerdict, "%s", answer.Rationale)
	}
	return err
}

// classifyPart asks a second time if the first response has no verdict. A model that has run out of tokens then gets
// more, unless the operator has set the limit.
func (c *Client) classifyPart(ctx context.Context, e *Endpoint, text Text) (Answer, error) {
	first, err := c.attempt(ctx, e, text, false)
	moreRoom := first.outOfTokens && e.MaxTokens == 0
	if !first.Evasive && !moreRoom {
		return first, err
	}

	second, err := c.attempt(ctx, e, text, moreRoom)
	failed, ok := errors.AsType[*Error](err)
	if moreRoom && ((ok && failed.Rejected()) || (second.Refused && !second.Billable)) {
		return first, nil // the server has refused the limit, and not the text
	}
	second.Billable = true
	return second, err
}

func (c *Client) attempt(ctx context.Context, e *Endpoint, text Text, moreRoom bool) (answer Answer, err error) {
	if e.Timeout > 0 {
		var cancel context.CancelFunc
		ctx, cancel = context.WithTimeout(ctx, e.Timeout)
		defer cancel()
	}
	res, parse, err := c.ask(ctx, e, text, moreRoom)
	switch {
	case err != nil:
		failed, ok := errors.AsType[*Error](err)
		return Answer{Billable: ok && failed.Kind == Timeout}, err
	case !res.ok():
		if answer, ok := res.refusal(text); ok {
			return answer, nil
		}
		return Answer{}, statusError(res, e)
	case len(res.body) > maxResponseBytes:
		answer = unknown(fmt.Sprintf("The response is larger than %d KiB.", maxResponseBytes>>10))
	default:
		answer = parse(res.body, e, text)
	}
	answer.Billable = true
	return answer, nil
}

// A parser reads the body of a successful response.
type parser func(body []byte, e *Endpoint, text Text) Answer

func (c *Client) ask(ctx context.Context, e *Endpoint, text Text, moreRoom bool) (res response, _ parser, err error) {
	switch e.Format {
	case Chat:
		res, err = c.askChat(ctx, e, text, moreRoom)
		return res, parseChat, err
	case Moderations:
		res, err = c.post(ctx, e, moderationsRequest{Model: e.Model, Input: input(text.Body, text.Images)})
		return res, parseModerations, err
	case Perspective:
		res, err = c.post(ctx, e, newPerspectiveRequest(e, text))
		return res, parsePerspective, err
	}
	return res, nil, failure(BadRequest, "The format %q is not supported.", e.Format)
}

// response is an HTTP response. A body longer than maxResponseBytes was cut off.
type response struct {
	status int
	header http.Header
	body   []byte
}

func (r response) ok() bool { return r.status/100 == 2 }

// lenientUTF8 replaces invalid UTF-8 instead of failing. Models that stop in the middle of a character produce it.
var lenientUTF8 = jsontext.AllowInvalidUTF8(true)

func (c *Client) post(ctx context.Context, e *Endpoint, payload any) (response, error) {
	body, err := json.Marshal(payload, lenientUTF8, json.Deterministic(true))
	if err != nil {
		return response{}, failure(BadRequest, "Could not encode the request.")
	}
	req, err := http.NewRequestWithContext(ctx, http.MethodPost, RequestURL(e.Format, e.URL), bytes.NewReader(body))
	if err != nil {
		return response{}, failure(BadRequest, "The endpoint's URL is not valid.")
	}
	req.Header.Set("Content-Type", "application/json")
	req.Header.Set("Accept", "application/json")
	req.Header.Set("User-Agent", "ticketing")
	// A nil value sends no header, but lets net/http retry when the server has just closed an idle connection.
	req.Header["Idempotency-Key"] = nil
	switch {
	case e.Key == "":
	case e.Format == Perspective: // not in the query, which proxies log
		req.Header.Set("X-Goog-Api-Key", e.Key)
	default:
		req.Header.Set("Authorization", "Bearer "+e.Key)
	}
	res, err := c.http.Do(req)
	if err != nil {
		return response{}, transportError(ctx, err, e)
	}
	defer res.Body.Close()
	if body, err = io.ReadAll(io.LimitReader(res.Body, maxResponseBytes+1)); err != nil {
		return response{}, transportError(ctx, err, e)
	}
	return response{effectiveStatus(res.StatusCode, body), res.Header, body}, nil
}
