package client

import (
	"context"
	"net/http"
	"net/url"

	"ticketing/api"
	"ticketing/domain"
)

// Texts of other systems, as they are sent to be judged, and what comes back.
type (
	JudgedText = api.Judged
	Writer     = api.Writer
	Answered   = api.Answered
	Verdict    = api.Verdict
	ItemError  = api.ItemError

	JudgedImage    = api.JudgedImage
	ItemImage      = api.ItemImage
	ItemImageMatch = api.ItemImageMatch
)

// Spaces and their members.
type (
	Space          = api.Space
	SpaceMember    = api.SpaceMember
	NewSpaceMember = api.NewSpaceMember
)

func spacePath(slug string) string { return "/api/spaces/" + url.PathEscape(slug) }

// CreateSpace makes a space, which is private to its members. It is for the server's operators.
func (c *Client) CreateSpace(ctx context.Context, slug, name string) (Space, error) {
	return c.CreateSpaceWith(ctx, NewSpace{Slug: slug, Name: name})
}

// Space returns one.
func (c *Client) Space(ctx context.Context, slug string) (s Space, err error) {
	_, err = c.get(ctx, spacePath(slug), nil, &s)
	return s, err
}

// ChangeSpace changes what is named of a space. It is for its operators.
func (c *Client) ChangeSpace(ctx context.Context, slug string, to domain.SpaceChange) (s Space, err error) {
	_, err = c.send(ctx, request{method: http.MethodPatch, path: spacePath(slug), keyed: true}, to, &s)
	return s, err
}

// SpaceMembers lists who is in a space, for its moderators and operators.
func (c *Client) SpaceMembers(ctx context.Context, slug string, p Page) (List[SpaceMember], error) {
	return list[SpaceMember](ctx, c, spacePath(slug)+"/members", nil, p)
}

// SetSpaceMember lets an account into a space, or gives it another role there.
func (c *Client) SetSpaceMember(ctx context.Context, slug string, who NewSpaceMember) (m SpaceMember, err error) {
	_, err = c.send(ctx, request{method: http.MethodPost, path: spacePath(slug) + "/members", keyed: true}, who, &m)
	return m, err
}

// RemoveSpaceMember takes somebody out of a space. What they wrote stays.
func (c *Client) RemoveSpaceMember(ctx context.Context, slug string, user domain.ID) error {
	r := request{method: http.MethodDelete, path: spacePath(slug) + "/members/" + user.String(), keyed: true}
	_, err := c.call(ctx, r, nil)
	return err
}

// LeaveSpace takes the caller out of a space.
func (c *Client) LeaveSpace(ctx context.Context, slug string) error {
	_, err := c.call(ctx, request{method: http.MethodPost, path: spacePath(slug) + "/leave", keyed: true}, nil)
	return err
}

// Spaces lists those that are there for the caller.
func (c *Client) Spaces(ctx context.Context) ([]Space, error) {
	var out struct {
		Items []Space `json:"items"`
	}
	_, err := c.call(ctx, request{method: http.MethodGet, path: "/api/spaces"}, &out)
	return out.Items, err
}

// withRevision returns a text as it is sent: with its revision even if that is 0, where the caller counts from 0.
func withRevision(t JudgedText) any {
	if !t.FromZero {
		return t
	}
	return struct {
		JudgedText
		Revision uint32 `json:"revision"`
	}{t, t.Revision}
}

// Judge has a text judged by the rules. Sending a kept text again returns its current verdict. Other content under the
// same id and revision is an error with [domain.CodeRevisionReused].
func (c *Client) Judge(ctx context.Context, space string, t JudgedText) (Verdict, error) {
	var v Verdict
	r := request{method: http.MethodPost, path: spacePath(space) + "/judge", keyed: true}
	_, err := c.send(ctx, r, withRevision(t), &v)
	return v, err
}

// JudgeMany has up to 1,000 texts judged, and returns the verdicts in the same order. One invalid text fails the call.
// A text that reuses a revision has a verdict with an Error.
func (c *Client) JudgeMany(ctx context.Context, space string, texts []JudgedText) ([]Verdict, error) {
	return c.judgeBatch(ctx, space, texts, map[string]any{})
}

// JudgeEach is like JudgeMany, but an invalid text has a verdict with an Error, and the others are evaluated.
func (c *Client) JudgeEach(ctx context.Context, space string, texts []JudgedText) ([]Verdict, error) {
	return c.judgeBatch(ctx, space, texts, map[string]any{"partial": true})
}

func (c *Client) judgeBatch(ctx context.Context, space string, texts []JudgedText,
	body map[string]any) ([]Verdict, error) {
	items := make([]any, len(texts))
	for i := range texts {
		items[i] = withRevision(texts[i])
	}
	body["items"] = items
	var out struct {
		Items []Verdict `json:"items"`
	}
	_, err := c.send(ctx, request{method: http.MethodPost, path: spacePath(space) + "/judge/batch"}, body, &out)
	return out.Items, err
}
