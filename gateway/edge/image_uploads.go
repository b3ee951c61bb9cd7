package edge

import (
	"context"
	"log/slog"
	"time"

	"ticketing/domain"
)

// imageUploads limits the decoding that one member can cause, at scale 1. The daily quota counts only stored images.
var imageUploads = quota{"image-uploads", 30, time.Minute}

// ImageUploads reports whether a space stores images. Nil is the default space.
func (g *Edge) ImageUploads(space *domain.Space) bool {
	if space != nil && space.Slug != domain.FirstSpace && !space.InheritImageUploads {
		return space.ImageUploads
	}
	return g.Services.Site.Site().ImageUploads
}

// CheckImageUploads returns Forbidden unless the caller can upload images in a space. Nil is the default space.
func (c *Call) CheckImageUploads(space *domain.Space) error {
	switch {
	case !c.Edge.ImageUploads(space):
		return domain.Errorf(domain.Forbidden, "Image uploads are turned off here.")
	case c.Caller == nil || c.Caller.Guest:
		return errGuest
	}
	return nil
}

// OffersImageUploads reports whether a composer in a space lets the caller upload images.
func (c *Call) OffersImageUploads(space *domain.Space) bool {
	return c.Edge.ImageUploads(space) && c.CheckImageUploads(space) == nil
}

// CheckImageSetting returns an error if a request turns on image uploads in a space, but the server cannot store them.
func (c *Call) CheckImageSetting(to *bool, space *domain.Space) error {
	if to == nil {
		return nil
	}
	if !*to || c.Edge.ImageUploads(space) {
		return nil
	}
	if err := c.Edge.Services.Images.CanStoreImages(); err != nil {
		return domain.InvalidField("imageUploads", "%s", Sentence(err))
	}
	return nil
}

// StoreImage decodes a file, looks it up in the hash lists, and stores it as the caller's upload in the request's
// space. The result has the matches. An image on a restricted list is Forbidden, and is not stored.
//
// The work does not count toward the route's timeout, which begins again afterwards.
func (c *Call) StoreImage(meta domain.Meta, file []byte, use domain.ImageUse) (domain.Image, error) {
	if err := c.CheckImageUploads(c.Space); err != nil {
		return domain.Image{}, err
	}

	q := imageUploads
	q.burst *= c.Edge.limits.scale
	if err := c.limited(q, c.Edge.limits.take(limitKey{class: keyed, kind: 'i', who: c.Caller.User}, q)); err != nil {
		return domain.Image{}, err
	}

	values := context.WithoutCancel(c.Context())
	ctx, cancel := context.WithTimeout(domain.WithoutAudit(values), ImportExpiry)
	defer cancel()
	image, err := c.storeImage(ctx, file, domain.SaveImage{
		Meta:        meta,
		Owner:       c.Caller.User,
		Space:       c.Slug(),
		Use:         use,
		Deduplicate: !meta.Fresh,
	})
	c.cancel()
	c.ctx, c.cancel = context.WithTimeout(values, c.Route.Timeout)
	return image, domain.Wrap("gateway.StoreImage", err)
}

func (c *Call) storeImage(ctx context.Context, file []byte, cmd domain.SaveImage) (image domain.Image, err error) {
	services := &c.Edge.Services
	if cmd.Image, cmd.Files, err = services.ImageDecoder.ConvertImage(ctx, file); err != nil {
		return image, err
	}

	matched := []domain.Image{cmd.Image}
	if err := services.ImageMatcher.MatchImages(ctx, cmd.Space, matched); err != nil {
		return image, err
	}
	if matched[0].IsRestricted() {
		c.Edge.Audit(c, slog.LevelWarn, "restricted image refused", cmd.Owner, slog.String("space", cmd.Space))
		return image, domain.Errorf(domain.Forbidden, "This image is not allowed here.")
	}
	if cmd.Use.Profile { // no decision stores a picture's matches
		cmd.Image.Matches = matched[0].Matches
	}
	upload, err := services.Images.SaveImage(ctx, cmd)
	upload.Image.Matches = matched[0].Matches
	return upload.Image, err
}

// ImageFault turns the refusal of an image into an error about a field, so that its form is shown again.
func ImageFault(field string, err error) error {
	switch domain.KindOf(err) {
	case domain.Invalid, domain.TooLarge, domain.Forbidden:
		return domain.InvalidField(field, "%s", Sentence(err))
	}
	return err
}
