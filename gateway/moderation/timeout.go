package moderation

import (
	"cmp"
	"context"
	"errors"
	"slices"
	"time"

	"ticketing/api"
	"ticketing/domain"
	"ticketing/gateway/edge"
)

// maxTimeout is the longest timeout that a caller may choose. backgroundTimeout is how long the evaluation of a stored
// item continues after that timeout.
const (
	maxTimeout        = 10 * time.Second
	backgroundTimeout = 30 * time.Second
)

// A client does not wait for items that have timed out, so they create no backpressure. maxBacklogBytes limits their
// total size on a node, and so does an eighth of the memory limit. Each item counts as its own size plus
// backlogItemOverhead.
const (
	maxBacklogBytes     = 64 << 20
	backlogItemOverhead = 4 << 10
)

var (
	errTimedOut    = domain.Errorf(domain.Unavailable, "The rules did not finish within timeoutMs.")
	errBacklogFull = domain.Errorf(domain.Unavailable,
		"The request timed out, and too many items are already queued for background evaluation. Retry the request.")
)

// requestTimeout returns the shortest timeout of the items, which share one response. An item that sets only OnTimeout
// has the timeout usual. The result is 0 if no item sets either field.
func requestTimeout(in []item, usual time.Duration) (least time.Duration) {
	for i := range in {
		d := time.Duration(in[i].TimeoutMs) * time.Millisecond
		if d == 0 && in[i].OnTimeout != "" {
			d = usual
		}
		if d > 0 && (least == 0 || d < least) {
			least = d
		}
	}
	return least
}

// admitInTime runs authentication and the handler under the request's own timeout. If the caller cannot be
// authenticated in time, the response is its own onTimeout action, which reveals nothing about keys or spaces. The
// request is then served once more in the background, so that items with keep are stored if the caller is authorized.
func (g *Handlers) admitInTime(c *edge.Call, r *request, serve func(*edge.Call) error) error {
	c.SetUserValue(requestKey{}, r)
	wait := min(requestTimeout(r.items, c.Route.Timeout), max(maxTimeout, c.Route.Timeout))
	if wait == 0 {
		return serve(c)
	}
	r.deadline = c.Time().Add(wait)
	c.SetDeadline(r.deadline)
	err := serve(c)
	switch {
	case r.admitted || domain.KindOf(err) != domain.Unavailable:
		return err
	case r.err != nil:
		return r.err
	}
	err = g.fallBack(c, r, errTimedOut) // before the retry, which modifies the items
	if r.keeps() {
		retry := c.Detach()
		untimed := *r
		untimed.deadline = time.Time{}
		retry.SetUserValue(requestKey{}, &untimed)
		finish := func() error { return retry.RunFor(backgroundTimeout, serve) }
		if !g.finishInBackground(r, len(c.PostBody())+attachedBytes(r.items), finish) {
			return errBacklogFull
		}
	}
	return err
}

// fallsBackAfter reports whether an error, such as a full disk, counts as a timeout. It does not if the caller wants an
// item stored, because only the error tells the caller to send it again.
func (r *request) fallsBackAfter(err error) bool {
	return !r.deadline.IsZero() && domain.KindOf(err) == domain.Unavailable && !errors.Is(err, errImagesLate) &&
		!slices.ContainsFunc(r.valid, func(in *item) bool { return in.Keep })
}

// fallBack responds with the onTimeout action of every item, or returns cause if an item needs one and has none. In a
// trial, the incumbent's action takes its place.
func (g *Handlers) fallBack(c *edge.Call, r *request, cause error) error {
	out := make([]api.Verdict, len(r.valid))
	for i, in := range r.valid {
		out[i] = api.Verdict{Action: in.OnTimeout, TimedOut: true}
		if trial := r.texts[i].Trial; trial.Trial != 0 {
			out[i].Action = trial.Action().String()
			out[i].Trial = true
		}
		least := g.leastAction(r, in)
		if out[i].Action == "" && least != domain.ActionReject {
			return cause
		}
		raise(&out[i], least)
	}
	g.respond(c, r, out)
	return nil
}

// decide waits for the verdicts until the caller's deadline, which counts from the start of the request. After
// errTimedOut, items that are to be stored are still evaluated, and their decisions are delivered as events.
func (g *Handlers) decide(c *edge.Call, meta domain.Meta, r *request) ([]domain.Verdict, error) {
	if r.deadline.IsZero() {
		return g.Services.Moderation.Judge(c.Context(), meta, r.texts)
	}
	ctx, cancel := context.WithDeadline(context.WithoutCancel(c.Context()), r.deadline.Add(backgroundTimeout))
	var all []domain.Verdict
	done := make(chan error, 1)
	go func() {
		defer cancel()
		var err error
		all, err = g.Services.Moderation.Judge(ctx, meta, r.texts)
		done <- err
	}()
	select {
	case err := <-done:
		return all, err
	case <-c.Context().Done():
	}
	switch {
	case !r.keeps():
		cancel()
	case !g.finishInBackground(r, attachedBytes(r.items), func() error { return <-done }):
		cancel()
		return nil, errBacklogFull
	}
	return nil, errTimedOut
}

// finishInBackground runs finish in the background and counts the request's texts, and extra bytes, until it returns.
// It reports whether there was room for them; if not, finish is not called.
func (g *Handlers) finishInBackground(r *request, extra int, finish func() error) bool {
	size := int64(extra)
	for i := range r.texts {
		size += int64(backlogItemOverhead + len(r.texts[i].Text.Text) + len(r.texts[i].Text.ParentText))
	}

	limit := min(cmp.Or(g.Config.MemoryLimit/8, maxBacklogBytes), maxBacklogBytes)
	if g.owed.Add(size) > limit {
		g.owed.Add(-size)
		return false
	}
	space := r.texts[0].Text.Space
	first := r.texts[0].Text.Key
	count := len(r.texts)
	go func() {
		defer g.owed.Add(-size)
		// A caller without valid credentials must not be able to fill the log.
		if err := finish(); err != nil && domain.KindOf(err) != domain.Unauthorized {
			g.Log.Warn("background evaluation of timed-out items failed; the client must resubmit them",
				"space", space, "texts", count, "first", first, "error", err)
		}
	}()
	return true
}
