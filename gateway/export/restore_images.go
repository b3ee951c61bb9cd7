package export

import (
	"cmp"
	"slices"

	"ticketing/api"
	"ticketing/domain"
	"ticketing/gateway/edge"
)

// An imageImport stores the images of one record.
type imageImport struct {
	*restorer
	result *api.RecordResult
	save   domain.SaveImage // with the owner, space and use
	// stored are the images that the content has already, or that this import has stored for it.
	stored []domain.Image
}

// postImages adds the images of a record to its command.
func (r *restorer) postImages(rec *api.Record, cmd *domain.CreatePost, result *api.RecordResult) (err error) {
	if len(rec.Images)+len(rec.PublishedImages) == 0 {
		return nil
	}
	have, err := r.g.Services.Posts.Post(r.ctx, cmd.ID)
	if ignoreNotFound(err) != nil || have.Disowned() { // deleted images are not stored again
		return err
	}
	in := &imageImport{
		restorer: r,
		result:   result,
		save: domain.SaveImage{
			Space: cmd.Space,
			Owner: cmp.Or(have.Author.ID, cmd.Author.ID),
			Use:   domain.ImageUse{Kind: domain.KindPost, Subject: cmd.ID},
		},
	}
	cmd.Images, cmd.Body, err = in.content(rec, &have.Content, cmd.Standing)
	return err
}

// commentImages adds the images of a record to its command.
func (r *restorer) commentImages(rec *api.Record, cmd *domain.CreateComment, space string,
	result *api.RecordResult) (err error) {
	if len(rec.Images)+len(rec.PublishedImages) == 0 {
		return nil
	}
	have, err := r.g.Services.Comments.Comment(r.ctx, cmd.ID)
	if ignoreNotFound(err) != nil {
		return err
	}
	use := domain.ImageUse{Kind: domain.KindComment, Subject: cmd.ID, Post: cmd.Post}
	in := &imageImport{
		restorer: r,
		result:   result,
		save:     domain.SaveImage{Space: space, Owner: cmp.Or(have.Author.ID, cmd.Author.ID), Use: use},
	}
	cmd.Images, cmd.Text, err = in.content(rec, &have.Content, cmd.Standing)
	return err
}

// content returns the images and the text of the current revision, and completes the published one in s. have is zero
// for new content. Nothing is stored for content that the record does not change.
func (in *imageImport) content(rec *api.Record, have *domain.Content, s *domain.Standing) (images *domain.Images,
	text string, err error) {
	h := s.Restored
	if have.Rev == 0 || have.Reimport(s) == domain.RestoreUpdated {
		in.stored = slices.Concat(have.Images.All(), have.ShownImages.All())
		if images, err = in.revision(rec.Images); err == nil && rec.Published != nil {
			h.ShownImages, err = in.revision(rec.PublishedImages)
		}
	}
	if s.Restored.ShownImages == nil && rec.Published != nil {
		s.Restored.ShownText = textWithout(rec.PublishedImages, s.Restored.ShownText)
	}
	if images == nil {
		return nil, textWithout(rec.Images, rec.Text), err
	}
	return images, rec.Text, err
}

// revision returns the images of one revision, without those that cannot be stored.
func (in *imageImport) revision(exported []api.RecordImage) (*domain.Images, error) {
	var list []domain.Image
	for i := range exported {
		e := &exported[i]
		img := domain.Image{}
		if j := slices.IndexFunc(in.stored, func(have domain.Image) bool {
			return have.SHA256 == e.SHA256 && !domain.NewImages(list).Has(have.Upload)
		}); j >= 0 {
			img = in.stored[j]
		} else if err := in.store(e, &img); err != nil {
			return nil, err
		}
		img.Alt = e.Alt
		if !img.Upload.IsZero() {
			list = append(list, img)
		}
	}
	return domain.NewImages(list), nil
}

// store treats an image like any upload, because the file may come from anywhere. It leaves img zero if the image has
// no data, is too large, or matches a restricted list.
func (in *imageImport) store(e *api.RecordImage, img *domain.Image) error {
	if len(e.Data) == 0 {
		return nil
	}
	services := &in.g.Services
	if err := services.Images.CanStoreImages(); err != nil {
		return err
	}
	decoded, files, err := services.ImageDecoder.ConvertImage(in.ctx, e.Data)
	if domain.KindOf(err) == domain.TooLarge {
		in.result.Warning = "An image was left out. " + edge.Sentence(err)
		return nil
	} else if err != nil {
		return err
	}
	decoded.SHA256 = cmp.Or(e.SHA256, decoded.SHA256) // so that hash lists still match the original
	facts := []domain.Image{decoded}
	if err := services.ImageMatcher.MatchImages(in.ctx, in.save.Space, facts); err != nil {
		return err
	}
	if facts[0].IsRestricted() {
		in.result.Warning = "An image was left out, because it matches a restricted hash list."
		return nil
	}
	c := in.save
	c.Image = facts[0]
	c.Files = files
	c.Import = true
	upload, err := services.Images.SaveImage(in.ctx, c)
	*img, in.stored = upload.Image, append(in.stored, upload.Image)
	return err
}

// checkImages checks the number and the descriptions of a record's images, before any is stored.
func checkImages(rec *api.Record) error {
	for _, list := range [][]api.RecordImage{rec.Images, rec.PublishedImages} {
		var images []domain.Image
		for i := range list[:min(len(list), domain.MaxImages+1)] {
			images = append(images, domain.Image{Upload: domain.ID{byte(i)}, Alt: list[i].Alt})
		}
		if len(images) == 0 {
			continue
		}
		if err := domain.CheckCommentWithImages("", domain.NewImages(images)); err != nil {
			return err
		}
	}
	return nil
}

// picture merges the profile picture of an account that an import has created for the exported user.
func (r *restorer) picture(rec *api.Record, have *domain.User, result *api.RecordResult) error {
	if rec.Picture == nil && have.Picture.IsZero() {
		return nil
	}
	origin, err := r.g.Services.AccountRestorer.AccountOrigin(r.ctx, have.ID)
	u := &origin.User
	s := &setting{owner: have.ID, name: "picture"}
	if err != nil || origin.Source != rec.ID || u.Disabled || u.Removed {
		return err
	}
	if p := rec.Picture; p != nil {
		p.SHA256 = cmp.Or(p.SHA256, domain.DigestOf(p.Data))
		s.file = p.SHA256.String()
	}
	if !u.Picture.IsZero() {
		upload, err := r.g.Services.Images.ImageUpload(r.ctx, u.Picture)
		s.here = upload.Image.SHA256.String()
		if ignoreNotFound(err) != nil {
			return err
		}
	}
	outcome, err := r.mergeSetting(rec, s, func() error { return r.setPicture(rec.Picture, u.ID, result) })
	if domain.KindOf(err) == domain.Invalid { // an error would also leave out all that the user has written
		result.Warning = "A profile picture was left out. " + edge.Sentence(err)
		return nil
	}
	report(result, outcome, "%s keeps the profile picture that they have on this server.", u.Name)
	return err
}

func (r *restorer) setPicture(e *api.RecordImage, user domain.ID, result *api.RecordResult) error {
	cmd := domain.ChangePicture{
		Meta:   r.meta(r.at),
		By:     domain.Principal{ID: user},
		User:   user,
		Action: domain.PictureRemove,
	}
	if e != nil {
		in := &imageImport{
			restorer: r,
			result:   result,
			save:     domain.SaveImage{Owner: user, Use: domain.ImageUse{Profile: true}},
		}
		var img domain.Image
		if err := in.store(e, &img); err != nil || img.Upload.IsZero() {
			return err
		}
		cmd.Action = domain.PictureSet
		cmd.Upload = img.Upload
	}
	change, _, err := r.g.Services.ProfileEdits.ChangePicture(r.ctx, cmd)
	if err != nil {
		return err
	}
	return r.g.Services.Images.DeleteImages(r.ctx, domain.DeleteImages{Owner: user, Uploads: change.Discarded})
}
