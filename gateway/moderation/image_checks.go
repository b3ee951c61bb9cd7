package moderation

import (
	"context"
	"errors"
	"fmt"
	"runtime/debug"
	"slices"
	"sync/atomic"
	"time"

	"ticketing/api"
	"ticketing/domain"
	"ticketing/gateway/edge"
)

// storeTimeout bounds how long a verdict waits for the copy of one image.
const storeTimeout = 5 * time.Second

// errImagesLate means that the caller's timeout expired before the items could be sent to the rules.
var errImagesLate = domain.Errorf(domain.Unavailable, "The images were not checked within timeoutMs.")

var errStoreLate = domain.Errorf(domain.Unavailable, "The image store did not respond in time.")

// An imageCheck turns the images of one item into facts. It shares nothing that the request modifies, so it may outlive
// a timeout.
type imageCheck struct {
	index  int // among the request's valid items
	text   domain.OutsideText
	rev    uint32
	sent   []sentImage
	store  bool // the item is to be stored with copies of its files
	images []domain.Image
	err    error // an Invalid file
	// storageErr is why a copy is missing. The verdict does not depend on the file store.
	storageErr error
	// least is the result of [Handlers.leastAction] once the images are matched. A timeout reads it during the check.
	least atomic.Uint32
}

// imageChecks returns a check for each valid item that has images.
func (g *Handlers) imageChecks(c *edge.Call, r *request) (all []*imageCheck) {
	for i, in := range r.valid {
		if t := &r.texts[i]; t.Text.Images != nil {
			hasFiles := slices.ContainsFunc(in.Images, func(s sentImage) bool { return s.Data.Size > 0 })
			in.check = &imageCheck{
				index:  i,
				text:   t.Text,
				rev:    t.Rev,
				sent:   in.Images,
				store:  t.Keep && hasFiles && g.ImageUploads(c.Space),
				images: slices.Clone(t.Text.Images.List),
			}
			all = append(all, in.check)
		}
	}
	return all
}

// checkImages completes the images of a request's items. In a partial batch, an item with an undecodable file gets an
// error, and is no longer among the valid ones.
func (g *Handlers) checkImages(c *edge.Call, r *request) error {
	checks := g.imageChecks(c, r)
	if len(checks) == 0 {
		return nil
	}
	if r.deadline.IsZero() {
		c.ExtendDeadline(edge.ImportExpiry)
	}
	ctx := c.Context()
	done := make(chan error, 1)
	partial := r.partial
	go func() { done <- g.runImageChecks(ctx, checks, partial) }()
	var err error
	select {
	case err = <-done:
	case <-ctx.Done():
		err = domain.Errorf(domain.Unavailable, "The images could not be checked in time. Try again, or send fewer.")
	}
	switch {
	case err != nil && ctx.Err() != nil && !r.deadline.IsZero():
		return errImagesLate
	case err != nil:
		return domain.Wrap("moderation.checkImages", err)
	}
	return r.applyImageChecks(checks)
}

// runImageChecks stops at the first invalid file, unless the batch is partial.
func (g *Handlers) runImageChecks(ctx context.Context, checks []*imageCheck, partial bool) (err error) {
	defer func() { // this goroutine is outside the server's own recovery
		if p := recover(); p != nil {
			err = fmt.Errorf("panic: %v\n%s", p, debug.Stack())
		}
	}()
	var outage error // of the file store, for which later items do not wait again
	failed := false  // the previous copy could not be stored
	for _, check := range checks {
		if check.store {
			check.storageErr = outage
		}
		if err := g.runImageCheck(ctx, check); err != nil || (check.err != nil && !partial) {
			return err
		}
		if !check.store {
			continue
		}
		unavailable := domain.KindOf(check.storageErr) == domain.Unavailable
		if (unavailable && failed) || check.storageErr == errStoreLate {
			outage = check.storageErr
		}
		failed = unavailable
	}
	return nil
}

func (r *request) applyImageChecks(checks []*imageCheck) error {
	for _, check := range slices.Backward(checks) {
		i := check.index
		r.valid[i].err = check.err
		switch {
		case check.err == nil:
			r.texts[i].Text.Images = domain.NewImages(check.images)
		case r.partial:
			r.valid, r.texts = slices.Delete(r.valid, i, i+1), slices.Delete(r.texts, i, i+1)
		case r.batch:
			return withItemIndex(check.err, i)
		default:
			return check.err
		}
	}
	return nil
}

// runImageCheck decodes the files, looks the images up in the hash lists, and only then stores copies.
func (g *Handlers) runImageCheck(ctx context.Context, check *imageCheck) error {
	var copies []domain.ImageFiles
	if g.needsCopies(ctx, check) {
		copies = make([]domain.ImageFiles, len(check.images))
	}
	for i := range check.sent {
		if err := g.decodeImage(ctx, check, i, copies); err != nil || check.err != nil {
			return err
		}
	}
	if err := g.Services.ImageMatcher.MatchImages(ctx, check.text.Space, check.images); err != nil {
		return err
	}
	least := domain.ActionAllow
	if domain.AnyRestricted(check.images) {
		least = domain.ActionReject
		check.store = false
		check.storageErr = nil
		copies = nil
	}
	check.least.Store(uint32(least))
	for i := range copies {
		if check.sent[i].Data.Size > 0 && check.storageErr == nil {
			check.storageErr = g.storeImage(ctx, check, i, copies[i])
		}
	}
	return ctx.Err()
}

// needsCopies reports whether copies are due and possible. A revision that is already stored keeps those that it has.
func (g *Handlers) needsCopies(ctx context.Context, check *imageCheck) bool {
	if !check.store || check.storageErr != nil {
		return false
	}
	if _, err := g.Services.External.ExternalItem(ctx, check.ids(), &check.rev); err == nil {
		return false
	}
	check.storageErr = g.Services.Images.CanStoreImages()
	return check.storageErr == nil
}

func (check *imageCheck) ids() domain.OutsideText {
	return domain.OutsideText{Space: check.text.Space, Writer: check.text.Writer, Key: check.text.Key}
}

// decodeImage fills in the facts about a file, and its copies unless those are nil.
func (g *Handlers) decodeImage(ctx context.Context, check *imageCheck, i int, copies []domain.ImageFiles) (err error) {
	var facts domain.Image
	switch sent := &check.sent[i].Data; {
	case sent.Size == 0:
		return nil
	case copies == nil:
		facts, err = g.Services.ImageDecoder.InspectImage(ctx, sent.File)
	default:
		facts, copies[i], err = g.Services.ImageDecoder.ConvertImage(ctx, sent.File)
	}
	if e, ok := errors.AsType[*domain.Error](err); ok && (e.Kind == domain.Invalid || e.Kind == domain.TooLarge) {
		check.err = domain.InvalidField(imageField(i, "data"), "%s", e.Msg)
		return nil
	}
	facts.Alt = check.images[i].Alt
	check.images[i] = facts
	return err
}

func (g *Handlers) storeImage(ctx context.Context, check *imageCheck, i int, files domain.ImageFiles) error {
	ctx, cancel := context.WithTimeout(ctx, storeTimeout)
	defer cancel()
	upload, err := g.Services.Images.SaveImage(ctx, domain.SaveImage{
		Meta:  g.freshMeta(),
		Owner: check.text.Author().ID,
		Space: check.text.Space,
		Image: check.images[i],
		Files: files,
		Use:   domain.ImageUse{Kind: domain.KindText, Subject: check.text.ItemID()},
	})
	if err == nil {
		check.images[i].Upload = upload.Image.Upload
	} else if ctx.Err() != nil {
		err = errStoreLate
	}
	return err
}

func (g *Handlers) freshMeta() domain.Meta {
	at := g.Now().UTC().Truncate(time.Millisecond)
	return domain.Meta{ID: domain.NewCommandID(at, edge.Entropy()), At: at, Fresh: true}
}

// describeImages returns the images of an evaluated item for its verdict.
func (g *Handlers) describeImages(ctx context.Context, check *imageCheck) []api.ItemImage {
	out := api.ItemImagesOf(domain.NewImages(check.images))
	if !check.store {
		return out
	}
	stored := g.storedImages(ctx, check)
	for i := range out {
		out[i].Stored = len(stored) == len(out) && !stored[i].Upload.IsZero()
		if !out[i].Stored && check.sent[i].Data.Size > 0 && check.storageErr != nil {
			out[i].StorageError = storageMessage(check.storageErr)
		}
	}
	return out
}

func storageMessage(err error) string {
	switch e, _ := errors.AsType[*domain.Error](err); {
	case domain.KindOf(err) == domain.Limited:
		return "The author has reached the daily limit of stored images, or the limit of unpublished images."
	case e != nil && e.Code == domain.CodeFull:
		return "The server has too little disk space for images."
	}
	return "The image store is unavailable."
}

// storedImages returns the images of the stored revision. It deletes the new copies if the revision does not use them,
// because a concurrent request came first or the item was deleted. After a failure, the store's cleanup does that.
func (g *Handlers) storedImages(ctx context.Context, check *imageCheck) []domain.Image {
	item, err := g.Services.External.ExternalItem(ctx, check.ids(), &check.rev)
	if err != nil && domain.KindOf(err) != domain.NotFound {
		return check.images
	}
	unused := domain.DeleteImages{Meta: g.freshMeta(), Owner: check.text.Author().ID}
	for _, image := range check.images {
		if !image.Upload.IsZero() && !item.Text.Images.Has(image.Upload) {
			unused.Uploads = append(unused.Uploads, image.Upload)
		}
	}
	if len(unused.Uploads) > 0 {
		_ = g.Services.Images.DeleteImages(ctx, unused)
	}
	return item.Text.Images.All()
}
