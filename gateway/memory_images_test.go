package gateway

import (
	"context"

	goclient "ticketing/client"
	"ticketing/domain"
	"ticketing/gateway/edge"
)

const exampleImage = "0d8g38g8a1k7xw3n5c2r9tq4vm"

// memoryImages stores uploads with their files, and has no hash lists.
type memoryImages struct {
	m       *memory
	uploads map[domain.ID]domain.ImageUpload
}

func (s memoryImages) CanStoreImages() error { return nil }

func (s memoryImages) MatchImages(context.Context, string, []domain.Image) error { return nil }

func (s memoryImages) MatchRestrictedNow(string, []domain.Image) bool { return false }

func (s memoryImages) SaveImage(_ context.Context, c domain.SaveImage) (domain.ImageUpload, error) {
	return once(s.m, c.Meta, func() (domain.ImageUpload, error) {
		c.Image.Upload = domain.NewID(c.Owner.Slot(), c.At, edge.Entropy())
		upload := domain.ImageUpload{Image: c.Image, Owner: c.Owner, Space: c.Space, Files: c.Files, Use: c.Use}
		s.uploads[c.Image.Upload] = upload
		return upload, nil
	})
}

func (s memoryImages) AttachImages(_ context.Context, c domain.AttachImages) ([]domain.ImageUpload, error) {
	return once(s.m, c.Meta, func() (all []domain.ImageUpload, _ error) {
		for _, id := range c.Uploads {
			upload := s.uploads[id]
			upload.Use = c.Use
			s.uploads[id], all = upload, append(all, upload)
		}
		return all, nil
	})
}

func (s memoryImages) DeleteImages(context.Context, domain.DeleteImages) error { return nil }

func (s memoryImages) ImageUpload(_ context.Context, id domain.ID) (domain.ImageUpload, error) {
	s.m.mu.Lock()
	defer s.m.mu.Unlock()
	upload, ok := s.uploads[id]
	if !ok {
		return upload, edge.NotFound()
	}
	return upload, nil
}

func (s memoryImages) ReadImage(_ context.Context, u *domain.ImageUpload, size domain.ImageSize) ([]byte, error) {
	return u.Files[size].Data, nil
}

func (s memoryImages) ChangePicture(_ context.Context,
	c domain.ChangePicture) (domain.PictureChange, domain.Position, error) {
	changed, err := once(s.m, c.Meta, func() (domain.PictureChange, error) {
		u, ok := s.m.users[c.User]
		if !ok {
			return domain.PictureChange{}, edge.NotFound()
		}
		u.Picture = c.Upload
		return domain.PictureChange{User: u}, nil
	})
	return changed, domain.Position{Service: "users", Epoch: 1, Seq: 1}, err
}

// uploadImage turns uploads on, and returns the ID of an upload of the author's.
func (w *world) uploadImage() string {
	w.op.do("PATCH", "/api/site", `{"imageUploads":true}`).want(200)
	return w.author.do("POST", "/api/images", string(exampleLogo(w.t)), "Content-Type", "application/octet-stream").
		want(201).str("id")
}

func (p *goProgram) useImages() {
	_, siteErr := p.ChangeSite(p.ctx, goclient.AnyVersion, goclient.SiteChange{ImageUploads: new(true)})
	image, uploadErr := p.UploadImage(p.ctx, exampleLogo(p.t))
	signed, signErr := p.SignImage(p.ctx, image.ID)
	file, err := p.DownloadImage(p.ctx, image.ID, domain.ImageThumbnail)
	u, pictureErr := p.SetPicture(p.ctx, exampleLogo(p.t))
	p.ok(siteErr, uploadErr, signErr, err, pictureErr, p.ApprovePicture(p.ctx, u.ID, u.Picture),
		p.RejectPicture(p.ctx, u.ID, u.Picture), p.RemovePicture(p.ctx, u.ID), p.RemoveOwnPicture(p.ctx))
	if signed.Width != 40 || len(file) == 0 {
		p.t.Errorf("%+v, %d bytes", signed, len(file))
	}
}
