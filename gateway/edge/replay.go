package edge

import (
	"context"
	"encoding/json/v2"

	"ticketing/domain"
)

// StoredReplies finds the replies of committed commands, on whichever node they were sent from. The result is nil if
// there is none. An ID that was used with another body is Reused.
type StoredReplies interface {
	// ControlReply finds a command of the control service, which has the rules, spaces and settings.
	ControlReply(ctx context.Context, m domain.Meta) (*domain.StoredReply, error)
	// UploadReply finds an upload; see [domain.SaveImage.Deduplicate].
	UploadReply(ctx context.Context, owner domain.ID, m domain.Meta) (*domain.StoredReply, error)
}

// handleOrReplay serves an authorized request with its route's handler, or a retry with [Route.Replay].
func (c *Call) handleOrReplay() error {
	if c.Route.Replay == nil {
		return c.Route.handle(c)
	}

	first, err := c.firstReply()
	switch {
	case err != nil:
		return err
	case first != nil:
		return c.Route.Replay(c, first)
	case c.Outsider && c.Route.Where == InPath:
		return errNoSpace()
	}

	refusal := c.Route.handle(c)
	if kind := domain.KindOf(refusal); kind == domain.OK || kind == domain.Unavailable || kind == domain.Internal {
		return refusal
	}

	// An earlier attempt may have committed while this one was being validated.
	if first, _ = c.firstReply(); first != nil {
		return c.Route.Replay(c, first)
	}
	return refusal
}

// firstReply returns the reply to an earlier attempt of the request, or nil. The handler reports a malformed request.
func (c *Call) firstReply() (*domain.StoredReply, error) {
	if c.Resumed() {
		return nil, nil
	}
	if c.Route.Page {
		if _, err := c.Form(); err != nil {
			return nil, nil
		}
	}

	meta, err := c.Meta()
	if err != nil || meta.Fresh {
		return nil, nil
	}

	first, err := c.Edge.Services.Replies.ControlReply(c.Context(), meta)
	if c.Route.Page && domain.KindOf(err) == domain.Reused { // the forms of a page share a key, and some save nothing
		return nil, nil
	}
	return first, domain.Wrap("gateway.firstReply", err)
}

// mayReplayOutside reports whether the request may be the retry of one that deleted or left its space.
func (c *Call) mayReplayOutside() bool {
	return c.Route.Replay != nil && c.Route.Where == InPath && !c.Route.Page &&
		len(c.Request.Header.Peek("Idempotency-Key")) > 0
}

// SetRetryNote adds a value to the result of later calls of [Call.Meta], for [Route.Replay] to read with
// [DecodeReply]. See [domain.Meta.RetryNote] for what it may contain.
func (c *Call) SetRetryNote(note any) { c.retryNote = note }

func (c *Call) encodeRetryNote() (string, error) {
	if c.retryNote == nil {
		return "", nil
	}
	note, err := json.Marshal(c.retryNote)
	return string(note), domain.Wrap("gateway.encodeRetryNote", err)
}

// DecodeReply decodes a stored reply and its note. Either target may be nil. A command from before the cluster's
// upgrade has no note, and leaves that target unchanged.
func DecodeReply(first *domain.StoredReply, reply, note any) error {
	if reply != nil {
		if err := first.Decode(reply); err != nil {
			return err
		}
	}
	if note == nil || first.Note == "" {
		return nil
	}
	return domain.Wrap("gateway.DecodeReply", json.Unmarshal([]byte(first.Note), note))
}

// ReplayNoContent is the [Route.Replay] of a route that responds with 204.
func ReplayNoContent(c *Call, _ *domain.StoredReply) error { return c.NoContent(nil) }
