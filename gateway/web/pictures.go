package web

import (
	"ticketing/api"
	"ticketing/domain"
	"ticketing/gateway/edge"
)

// PictureURL returns the path of an author's profile picture or, without one, of their initial.
func PictureURL(a domain.Author) string {
	if a.Picture.IsZero() {
		return AvatarURL(a.ID, a.Name)
	}
	return api.ImagePath(a.Picture, domain.ImageThumbnail)
}

// ownPicture returns the caller's profile picture for the header. A site without uploads saves the lookup.
func (g *Web) ownPicture(c *edge.Call) domain.ID {
	if !g.ImageUploads(nil) {
		return domain.ID{}
	}
	u, _ := g.Services.Query.User(c.Context(), c.Caller.User) // on failure, the header shows the initial
	return u.Picture
}

// A PictureReview is the data of the template "picturereview", which shows a profile picture to a moderator.
type PictureReview struct {
	User, Upload domain.ID
	Images       []StaffImage // empty if the upload cannot be read
	InQueue      bool         // a decision returns to the queue
}

// PictureReviewOf describes one of a user's pictures. It returns nil for the zero ID.
func (g *Web) PictureReviewOf(c *edge.Call, user, picture domain.ID) *PictureReview {
	if picture.IsZero() {
		return nil
	}
	review := &PictureReview{User: user, Upload: picture}
	if upload, err := g.Services.Images.ImageUpload(c.Context(), picture); err == nil {
		images := []domain.Image{upload.Image}
		if g.Services.ImageMatcher.MatchImages(c.Context(), domain.FirstSpace, images) == nil {
			review.Images = StaffImages(domain.FirstSpace, images)
		}
	}
	return review
}
