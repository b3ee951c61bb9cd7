package moderation

import (
	"slices"
	"time"

	"ticketing/domain"
	"ticketing/runtime/shard"
)

// imageWriteLease is how long a node may take to write the files of an upload. It is far above the timeout of a write,
// so that no write arrives after the files of an abandoned upload were deleted.
const imageWriteLease = 2 * time.Minute

func imageHandlers() []shard.Handler {
	return []shard.Handler{
		shard.Command(opReserveImage, reserveImage), shard.Command(opCommitImage, commitImage),
		shard.Command(opAbortImage, abortImage), shard.Command(opAttachImages, attachImages),
		shard.Essential(shard.Command(opDeleteImages, deleteImages)), shard.Query(opImageUpload, imageUpload),
		shard.Query(opImageFolder, imageFolder), shard.Command(opCreateImageFolder, createImageFolder),
		shard.Query(opDueImages, dueImages), shard.Essential(shard.Command(opReviewImages, reviewImages)),
		shard.Essential(shard.Command(opFinishImageDeletions, finishImageDeletions)),
		shard.Essential(shard.Command(opPauseImageDeletion, pauseImageDeletion)),
		shard.Query(opImageBacklog, imageBacklog),
	}
}

// NewUpload returns the upload that a command describes, without the data of its files.
func NewUpload(c *domain.SaveImage) domain.ImageUpload {
	upload := domain.ImageUpload{
		Image:     c.Image,
		Owner:     c.Owner,
		Space:     c.Space,
		CreatedAt: c.At,
		Files:     c.Files,
		Use:       c.Use,
	}
	for i := range upload.Files {
		upload.Files[i].Data = nil
	}
	return upload
}

// reserveImage stores the record of an upload whose files are about to be written.
func reserveImage(tx *shard.Tx, c *domain.SaveImage) (none struct{}, err error) {
	if !c.Import {
		if err := chargeQuota(tx, c); err != nil {
			return none, err
		}
	}

	r := &ImageRecord{Upload: NewUpload(c), State: ImageWriting, Due: c.At.Add(imageWriteLease)}
	r.Upload.Use = storedUse(&tx.View, c.Owner, c.Use)
	if refusesUpload(tx, c) || beingErased(&tx.View, c.Owner, c.Use.Subject) {
		tx.Delete(quotaKey(c.Owner))
		discardImage(tx, r) // as if it were stored first, and then erased
	} else {
		putImage(tx, r)
	}
	return none, nil
}

// refusesUpload reports whether an upload's owner has deleted their account. An import can still bring the images of the
// content that the account has left.
func refusesUpload(tx *shard.Tx, c *domain.SaveImage) bool {
	owner := cachedNames(tx, c.Owner)
	importsContent := c.Import && !c.Use.Subject.IsZero()

	return owner.Removed && (!owner.ImagesKept || !importsContent)
}

// storedUse replaces the ItemID of external content with the ID under which the item is stored.
func storedUse(v *shard.View, owner domain.ID, use domain.ImageUse) domain.ImageUse {
	if use.Kind == domain.KindText {
		use.Subject = storedSubject(v, owner, use.Subject)
	}
	return use
}

type uploadCommand struct {
	domain.Meta `cbor:"1,keyasint"`
	Upload      domain.ID `cbor:"2,keyasint"`
}

// commitImage records that an upload's files are durable.
func commitImage(tx *shard.Tx, c *uploadCommand) (none struct{}, err error) {
	var r ImageRecord
	if !tx.Get(uploadKey(c.Upload), &r) {
		return none, domain.Errorf(domain.Unavailable, "Storing the image took too long. Try again.")
	}
	if r.State == ImageDeleting {
		r.Due = tx.Now()
	} else {
		r.State = ImageStored
		r.Due = c.At.Add(domain.UnattachedImageLife)
	}
	putImage(tx, &r)
	return none, nil
}

// abortImage discards an upload whose files could not be written, and refunds its quota.
func abortImage(tx *shard.Tx, c *uploadCommand) (none struct{}, err error) {
	var r ImageRecord
	if !tx.Get(uploadKey(c.Upload), &r) || r.State != ImageWriting {
		return none, nil
	}
	refundQuota(tx, &r.Upload)
	discardImage(tx, &r)
	return none, nil
}

// attachImages gives the caller a day to store the item. It changes Due, which cancels a cleanup that is under way.
func attachImages(tx *shard.Tx, c *domain.AttachImages) (all []domain.ImageUpload, err error) {
	use := storedUse(&tx.View, c.Owner, c.Use)
	for i, id := range c.Uploads {
		r := storedImage(&tx.View, id)
		switch {
		case r == nil || r.Upload.Owner != c.Owner:
			return nil, errImageGone
		case slices.Contains(c.Uploads[:i], id):
			return nil, domain.Errorf(domain.Invalid, "The same image is attached twice.")
		case r.Upload.Use == domain.ImageUse{}:
			r.Upload.Use = use
		case r.Upload.Use.Subject != use.Subject || r.Upload.Use.Profile != use.Profile:
			return nil, domain.Errorf(domain.Invalid, "This image is already in use elsewhere. Upload it again.")
		}
		if !r.Due.IsZero() {
			r.Upload.Space = c.Space
			r.Due = later(r.Due.Add(time.Millisecond), c.At.Add(domain.UnattachedImageLife))
			putImage(tx, r)
		}
		all = append(all, r.Upload)
	}
	return all, nil
}

var errImageGone = domain.Errorf(domain.Invalid, "This image does not exist or has expired. Upload it again.")

func later(a, b time.Time) time.Time {
	if a.After(b) {
		return a
	}
	return b
}

func deleteImages(tx *shard.Tx, c *domain.DeleteImages) (none struct{}, err error) {
	for _, id := range c.Uploads {
		if r := storedImage(&tx.View, id); r != nil && r.Upload.Owner == c.Owner {
			discardImage(tx, r)
		}
	}
	return none, nil
}

var errNoImage = domain.Errorf(domain.NotFound, "Image not found.")

func imageUpload(v *shard.View, q *byID) (domain.ImageUpload, error) {
	if r := storedImage(v, q.ID); r != nil {
		return r.Upload, nil
	}
	return domain.ImageUpload{}, errNoImage
}

type imageFolderCommand struct {
	domain.Meta `cbor:"1,keyasint"`
	Folder      string `cbor:"2,keyasint"`
}

func imageFolder(v *shard.View, _ *struct{}) (folder string, err error) {
	v.Get(imageKey(0, rowImageFolder), &folder)
	return folder, nil
}

// createImageFolder stores the folder's name unless there is one, and returns the stored name.
func createImageFolder(tx *shard.Tx, c *imageFolderCommand) (string, error) {
	folder := c.Folder
	if !tx.Get(imageKey(0, rowImageFolder), &folder) {
		tx.Put(imageKey(0, rowImageFolder), folder)
	}
	return folder, nil
}
