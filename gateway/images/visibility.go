package images

import (
	"slices"

	"ticketing/domain"
	"ticketing/gateway/content"
	"ticketing/gateway/edge"
)

// An image is an upload with what [Handlers.locate] has learned about it. Space is that of its item.
type image struct {
	domain.ImageUpload
	audience  edge.ImageAudience // that a signed URL needs, unless the image is published
	pictureOf *domain.User       // set for a published profile picture
	inReview  bool               // a ticket shows the image to the moderators, or is about to
	byToken   bool               // the image is unpublished, and only the signed URL gives access to it
}

func asReader(string) (domain.Viewer, error) { return domain.Viewer{}, nil }

// find returns the image in the path, if the caller or the token may see it. A hidden image is NotFound, like one that
// does not exist.
func (g *Handlers) find(c *edge.Call, token string) (im image, err error) {
	id, err := c.ID("id")
	if err != nil {
		return im, edge.NotFound()
	}
	if im.ImageUpload, err = g.Services.Images.ImageUpload(c.Context(), id); err == nil {
		if err = g.locate(c, &im, c.ViewerIn); err != nil && token != "" {
			err = g.locateSigned(c, &im, token)
		}
	}
	if err == nil && im.pictureOf != nil && !maySeePicture(c, &im, token) {
		return image{}, edge.NotFound() // without pictureOf, which would show the owner's initial
	}
	if err == nil {
		err = g.checkLists(c, &im)
	}
	if err == nil {
		err = g.checkOwner(c, &im)
	}
	if domain.KindOf(err) == domain.NotFound {
		err = edge.NotFound()
	}
	return im, domain.Wrap("images.find", err)
}

// maySeePicture limits a private forum's profile pictures to members, their owners and the widget's signed URLs.
func maySeePicture(c *edge.Call, im *image, token string) bool {
	if !c.Excluded() || c.Viewer().ID == im.Owner {
		return true
	}
	_, valid := c.SignedAudience(token, im.Image.Upload, domain.FirstSpace)
	return valid
}

// locate looks up an image's item or profile, and returns NotFound if the viewer may not see the image there.
func (g *Handlers) locate(c *edge.Call, im *image, in content.ViewerIn) error {
	im.audience = edge.ImageAuthors
	switch im.Use.Kind {
	case domain.KindText:
		im.inReview = true // only moderators can sign a URL
	case domain.KindPost, domain.KindComment:
		item, exists, err := g.content.CheckImage(c, &im.ImageUpload, in)
		if err == nil {
			im.Space, im.audience = item.Space, edge.UnpublishedAudience(item, im.Image.Upload)
			im.inReview = im.audience == edge.ImageAuthors
		}
		if exists {
			return err
		}
	}
	if im.Use.Profile {
		owner, err := g.Services.Query.User(c.Context(), im.Owner)
		if err != nil {
			return err
		} else if owner.Picture == im.Image.Upload {
			im.pictureOf = &owner
			return nil
		}
		im.inReview = owner.PendingPicture.Upload == im.Image.Upload
	}
	viewer, err := in(im.Space)
	reviewed := im.Use.Profile || im.Use.Kind == domain.KindText
	signed := viewer == edge.ImageAuthors.Viewer()
	if err == nil && viewer.ID != im.Owner && !signed && !(reviewed && viewer.Moderates) {
		err = edge.NotFound()
	}
	return err
}

// locateSigned is locate for the audience of a token.
func (g *Handlers) locateSigned(c *edge.Call, im *image, token string) error {
	var audience edge.ImageAudience
	signed := func(space string) (_ domain.Viewer, err error) {
		var valid bool
		if audience, valid = c.SignedAudience(token, im.Image.Upload, space); !valid {
			err = edge.NotFound()
		}
		return audience.Viewer(), err
	}
	if err := g.locate(c, im, signed); err != nil || audience == edge.ImageReaders {
		return err
	}
	if err := g.locate(c, &image{ImageUpload: im.ImageUpload}, asReader); domain.KindOf(err) != domain.NotFound {
		return err
	}
	im.byToken = true
	if audience < im.audience {
		return edge.NotFound()
	}
	return nil
}

// checkLists applies the hash lists as they are now. An image that a list rejects stays visible to its author and the
// moderators, for appeals, unless it is restricted or a profile picture. An image that a list holds has a signed
// URL only while it is in review, so neither before it is attached nor after it is rejected.
func (g *Handlers) checkLists(c *edge.Call, im *image) error {
	images := []domain.Image{im.Image}
	if err := g.Services.ImageMatcher.MatchImages(c.Context(), im.Space, images); err != nil {
		return err
	}
	hides := func(m domain.ImageMatch) bool {
		if m.Effect() == domain.ActionReject {
			return m.Restricted || im.Use.Profile || !isAuthorOrModerator(c, im)
		}
		if im.pictureOf != nil && blockedSinceUpload(&im.Image, m) {
			return !isAuthorOrModerator(c, im)
		}
		return m.Effect() == domain.ActionHold && im.byToken && !im.inReview
	}
	if slices.ContainsFunc(images[0].Matches, hides) {
		return edge.NotFound()
	}
	return nil
}

// blockedSinceUpload reports whether a profile picture's match is with an image that was blocked after the picture was
// uploaded. The picture's own Matches are those that its reviewer saw.
func blockedSinceUpload(picture *domain.Image, m domain.ImageMatch) bool {
	reviewed := func(then domain.ImageMatch) bool {
		return then.List == m.List && then.Effect() == domain.ActionHold && then.Distance <= m.Distance
	}
	return domain.IsBlockList(m.List) && m.Effect() == domain.ActionHold &&
		!slices.ContainsFunc(picture.Matches, reviewed)
}

// checkOwner hides the profile picture and the unpublished images of a banned owner from visitors.
func (g *Handlers) checkOwner(c *edge.Call, im *image) error {
	locked := func(u *domain.User) bool { return u.Disabled || u.Suspension.Active(c.At) }
	if im.pictureOf != nil && locked(im.pictureOf) && !isAuthorOrModerator(c, im) {
		return edge.NotFound()
	}
	if !im.byToken {
		return nil
	}
	switch owner, err := g.Services.Query.User(c.Context(), im.Owner); {
	case err == nil && locked(&owner):
		return edge.NotFound()
	case err != nil && domain.KindOf(err) != domain.NotFound: // an external author has no account
		return err
	}
	all, err := g.Services.Sanctions.SanctionsOf(c.Context(), im.Owner)
	if s := domain.StrictestSanction(all, im.Space, c.At); s != nil && s.Kind == domain.SanctionBan {
		return edge.NotFound()
	}
	return err
}

// isAuthorOrModerator considers only the caller's credentials, because anyone can pass on a signed URL.
func isAuthorOrModerator(c *edge.Call, im *image) bool {
	viewer, err := c.ViewerIn(im.Space)
	return err == nil && viewer.Sees(im.Owner)
}
