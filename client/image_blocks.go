package client

import (
	"context"
	"net/http"

	"ticketing/api"
	"ticketing/domain"
)

// The bodies of the requests that block an image.
type (
	ImageHashes   = api.ImageHashes
	ImageToBlock  = api.ImageToBlock
	NewImageBlock = api.NewImageBlock
)

// PreviewImageBlock finds the stored copies of an image in [Options.Space].
func (c *Client) PreviewImageBlock(ctx context.Context, image ImageToBlock) (p api.ImageBlockPreview, err error) {
	_, err = c.send(ctx, request{
		method:     http.MethodPost,
		path:       "/api/image-blocks/preview",
		repeatable: true,
	}, image, &p)
	return p, err
}

// BlockImage removes an image's copies and adds it to the block list of the space or, with Everywhere, of the server.
// [Client.UndoBulkAction] reverts both.
func (c *Client) BlockImage(ctx context.Context, n NewImageBlock) (a domain.BulkAction, err error) {
	_, err = c.send(ctx, request{method: http.MethodPost, path: "/api/image-blocks", keyed: true}, n, &a)
	return a, err
}
