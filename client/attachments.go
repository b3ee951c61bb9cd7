package client

import (
	"context"
	"net/http"

	"ticketing/api"
	"ticketing/domain"
)

// The types of images in posts and comments.
type (
	Attachment    = api.Attachment
	AttachmentRef = api.AttachmentRef
)

// UploadImage stores a JPEG, PNG, GIF or WebP file in the client's space. The server deletes it unless it is attached to
// a post or comment within a day.
func (c *Client) UploadImage(ctx context.Context, file []byte) (image Attachment, err error) {
	_, err = c.call(ctx, request{
		method: http.MethodPost,
		path:   "/api/images",
		keyed:  true,
		large:  true,
		media:  "application/octet-stream",
		body:   file,
	}, &image)
	return image, err
}

// SignImage returns URLs of an image that work without credentials for at least 15 minutes.
func (c *Client) SignImage(ctx context.Context, id domain.ID) (image Attachment, err error) {
	_, err = c.get(ctx, "/api/images/"+id.String(), nil, &image)
	return image, err
}

// DownloadImage returns one of the files of an image.
func (c *Client) DownloadImage(ctx context.Context, id domain.ID, size domain.ImageSize) (file []byte, err error) {
	_, err = c.get(ctx, api.ImagePath(id, size), nil, &file)
	return file, err
}

// SetPostImages replaces a post's images, if it still has the ETag. Without images, it removes them.
func (c *Client) SetPostImages(ctx context.Context, id domain.ID, etag string, images ...AttachmentRef) (Post, error) {
	r := request{method: http.MethodPatch, path: "/api/posts/" + id.String(), keyed: true, match: etag}
	return c.post(ctx, r, requestBody(nil, WithImages(images...)))
}

// SetCommentImages is [Client.SetPostImages] for a comment.
func (c *Client) SetCommentImages(ctx context.Context, post, id domain.ID, etag string,
	images ...AttachmentRef) (Comment, error) {
	r := request{method: http.MethodPatch, path: comments(post) + "/" + id.String(), keyed: true, match: etag}
	return c.comment(ctx, r, requestBody(nil, WithImages(images...)))
}
