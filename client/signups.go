package client

import (
	"context"
	"net/http"

	"ticketing/api"
	"ticketing/domain"
)

const invitationsPath = "/api/invitations"

// The types of invitations.
type (
	Invitation    = api.Invitation
	NewInvitation = api.NewInvitation
)

// CreateInvitation returns a link with which people can sign up.
func (c *Client) CreateInvitation(ctx context.Context, in NewInvitation) (i Invitation, err error) {
	_, err = c.send(ctx, request{method: http.MethodPost, path: invitationsPath, keyed: true}, in, &i)
	return i, err
}

// Invitations lists the invitations that have not expired, newest first.
func (c *Client) Invitations(ctx context.Context) ([]Invitation, error) {
	l, err := list[Invitation](ctx, c, invitationsPath, nil, Page{})
	return l.Items, err
}

// RevokeInvitation ends an invitation.
func (c *Client) RevokeInvitation(ctx context.Context, id domain.ID) error {
	_, err := c.call(ctx, request{
		method: http.MethodDelete,
		path:   invitationsPath + "/" + id.String(),
		keyed:  true,
	}, nil)
	return err
}
