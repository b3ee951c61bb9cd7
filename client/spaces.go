package client

import (
	"context"
	"net/http"
	"net/url"

	"ticketing/api"
	"ticketing/domain"
)

// The request and response types of the Moderation API, which evaluates external content.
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

// CreateSpace creates a space that only its members can read. It requires the server-wide operator role.
func (c *Client) CreateSpace(ctx context.Context, slug, name string) (Space, error) {
	return c.CreateSpaceWith(ctx, NewSpace{Slug: slug, Name: name})
}

// Space returns the space with the given slug.
func (c *Client) Space(ctx context.Context, slug string) (s Space, err error) {
	_, err = c.get(ctx, spacePath(slug), nil, &s)
	return s, err
}

// ChangeSpace applies a partial update to a space. It requires the operator role in that space.
func (c *Client) ChangeSpace(ctx context.Context, slug string, to domain.SpaceChange) (s Space, err error) {
	_, err = c.send(ctx, request{method: http.MethodPatch, path: spacePath(slug), keyed: true}, to, &s)
	return s, err
}

// SpaceMembers lists the members of a space. It requires the moderator or operator role in that space.
func (c *Client) SpaceMembers(ctx context.Context, slug string, p Page) (List[SpaceMember], error) {
	return list[SpaceMember](ctx, c, spacePath(slug)+"/members", nil, p)
}

// SetSpaceMember adds an account to a space, or changes its role there.
func (c *Client) SetSpaceMember(ctx context.Context, slug string, who NewSpaceMember) (m SpaceMember, err error) {
	_, err = c.send(ctx, request{method: http.MethodPost, path: spacePath(slug) + "/members", keyed: true}, who, &m)
	return m, err
}

// RemoveSpaceMember removes a user from a space. The user's content remains.
func (c *Client) RemoveSpaceMember(ctx context.Context, slug string, user domain.ID) error {
	r := request{method: http.MethodDelete, path: spacePath(slug) + "/members/" + user.String(), keyed: true}
	_, err := c.call(ctx, r, nil)
	return err
}

// LeaveSpace removes the signed-in user from a space.
func (c *Client) LeaveSpace(ctx context.Context, slug string) error {
	_, err := c.call(ctx, request{method: http.MethodPost, path: spacePath(slug) + "/leave", keyed: true}, nil)
	return err
}

// Spaces lists the spaces that are visible to the caller.
func (c *Client) Spaces(ctx context.Context) ([]Space, error) {
	var out struct {
		Items []Space `json:"items"`
	}
	_, err := c.call(ctx, request{method: http.MethodGet, path: "/api/spaces"}, &out)
	return out.Items, err
}

// withRevision returns the request body for an item. If the caller counts revisions from 0, the body includes the
// revision even when it is 0.
func withRevision(t JudgedText) any {
	if !t.FromZero {
		return t
	}
	return struct {
		JudgedText
		Revision uint32 `json:"revision"`
	}{t, t.Revision}
}

// Judge runs the rules on external content, and returns the verdict. Sending a stored item again returns its current
// verdict. Sending different content with the same ID and revision fails with [domain.CodeRevisionReused].
func (c *Client) Judge(ctx context.Context, space string, t JudgedText) (Verdict, error) {
	var v Verdict
	r := request{method: http.MethodPost, path: spacePath(space) + "/judge", keyed: true}
	_, err := c.send(ctx, r, withRevision(t), &v)
	return v, err
}

// JudgeMany evaluates up to 1,000 items, and returns the verdicts in the same order. One invalid item fails the whole
// call. An item that reuses a revision gets a verdict with an Error.
func (c *Client) JudgeMany(ctx context.Context, space string, texts []JudgedText) ([]Verdict, error) {
	return c.judgeBatch(ctx, space, texts, map[string]any{})
}

// JudgeEach is like [Client.JudgeMany], but an invalid item gets a verdict with an Error, and the other items are still
// evaluated.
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
