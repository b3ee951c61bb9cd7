package spaces

import (
	"context"
	"slices"
	"time"

	"ticketing"
	"ticketing/api"
	"ticketing/gateway/edge"
)

// longest bounds the timeout that a caller may choose, and afterwards how long a text that is to be kept is tried.
const (
	longest    = 10 * time.Second
	afterwards = 30 * time.Second
)

// Nobody waits for texts whose time is up, so nothing else slows their sender down. They may take so many bytes of a
// node, where each counts for some more than it has.
const (
	mostOwed = 64 << 20
	eachOwed = 4 << 10
)

var (
	errTimeUp = ticketing.Errorf(ticketing.Unavailable, "The rules have not answered within timeoutMs.")
	errOwed   = ticketing.Errorf(ticketing.Unavailable,
		"The time is up, and too many texts wait already to be judged later. Send this again.")
)

// patience is the shortest time that a text names: there is one answer for all. One that says only what it wants when
// the time is up has the usual time. It is 0 if none says either.
func patience(in []api.Judged, usual time.Duration) (least time.Duration) {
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

// decide waits for the decisions, but no longer than the caller does, whose time began with the request. After
// errTimeUp what is to be kept is judged all the same, and its decision follows as an event.
func (g *Handlers) decide(c *edge.Call, meta ticketing.Meta, texts []ticketing.JudgeText,
	wait time.Duration) ([]ticketing.Verdict, error) {
	if wait == 0 {
		return g.Services.Moderation.Judge(c.Context(), meta, texts)
	}
	ctx, cancel := context.WithTimeout(context.WithoutCancel(c.Context()), wait+afterwards)
	var all []ticketing.Verdict
	done := make(chan error, 1)
	go func() {
		defer cancel()
		var err error
		all, err = g.Services.Moderation.Judge(ctx, meta, texts)
		done <- err
	}()
	select {
	case err := <-done:
		return all, err
	case <-time.After(wait - time.Since(c.Time())):
	}
	switch {
	case !slices.ContainsFunc(texts, func(t ticketing.JudgeText) bool { return t.Keep }):
		cancel()
	case !g.owe(texts, done):
		cancel()
		return nil, errOwed
	}
	return nil, errTimeUp
}

// owe counts texts that nobody waits for until they are done, and reports whether there was room for them.
func (g *Handlers) owe(texts []ticketing.JudgeText, done <-chan error) bool {
	var size int64
	for i := range texts {
		size += int64(eachOwed + len(texts[i].Text.Text) + len(texts[i].Text.ParentText))
	}
	if g.owed.Add(size) > mostOwed {
		g.owed.Add(-size)
		return false
	}
	go func() {
		defer g.owed.Add(-size)
		if err := <-done; err != nil {
			first := &texts[0].Text
			g.Log.Warn("texts whose time was up may not be judged; their program has to send them again",
				"space", first.Space, "texts", len(texts), "first", first.Key, "error", err)
		}
	}()
	return true
}
