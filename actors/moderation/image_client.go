package moderation

import (
	"context"
	"slices"
	"time"

	"ticketing/domain"
	"ticketing/runtime/shard"
	"ticketing/runtime/system"
	"ticketing/runtime/wire"
)

// Images is the client for the records of uploads. Its commands are idempotent by themselves, so most ignore the
// caller's command ID, which one request may use for several of them.
type Images struct{ c Client }

// NewImages returns a client.
func NewImages(sys *system.System) Images { return Images{Client{sys: sys}} }

func (m Images) send(ctx context.Context, slot domain.Slot, op uint16,
	c interface{ CommandMeta() *domain.Meta }) error {
	_, _, err := system.Command[struct{}](ctx, m.c.sys, Name, slot, op, c)
	return err
}

// Reserve stores the record of an upload before its files are written. c.Image.Upload must be a new ID in the owner's
// slot. The caller then calls Commit or Abort; otherwise the upload is deleted after two minutes.
func (m Images) Reserve(ctx context.Context, c domain.SaveImage) error {
	c.Meta = domain.Meta{At: c.At}
	c.Files = NewUpload(&c).Files
	return m.send(ctx, c.Owner.Slot(), opReserveImage, &c)
}

// Commit makes an upload available after its files were written durably.
func (m Images) Commit(ctx context.Context, id domain.ID, at time.Time) error {
	return m.send(ctx, id.Slot(), opCommitImage, &uploadCommand{domain.Meta{At: at}, id})
}

// CommitOnce is like Commit, but leaves the upload to expire if another one was committed with the same command ID.
func (m Images) CommitOnce(ctx context.Context, id domain.ID, meta domain.Meta) error {
	meta.RetryNote = id.String()
	return m.send(ctx, id.Slot(), opCommitImage, &uploadCommand{meta, id})
}

// Abort discards an upload whose files could not be written.
func (m Images) Abort(ctx context.Context, id domain.ID) error {
	return m.send(ctx, id.Slot(), opAbortImage, &uploadCommand{Upload: id})
}

// AttachImages implements domain.ImageService.
func (m Images) AttachImages(ctx context.Context, c domain.AttachImages) ([]domain.ImageUpload, error) {
	if len(c.Uploads) == 0 {
		return nil, nil
	}
	c.Meta = domain.Meta{At: c.At}
	all, _, err := system.Command[[]domain.ImageUpload](ctx, m.c.sys, Name, c.Owner.Slot(), opAttachImages, &c)
	return all, err
}

// DeleteImages implements domain.ImageService.
func (m Images) DeleteImages(ctx context.Context, c domain.DeleteImages) error {
	if len(c.Uploads) == 0 {
		return nil
	}
	c.Meta = domain.Meta{At: c.At}
	return m.send(ctx, c.Owner.Slot(), opDeleteImages, &c)
}

// ImageUpload implements domain.ImageService.
func (m Images) ImageUpload(ctx context.Context, id domain.ID) (domain.ImageUpload, error) {
	return system.Query[domain.ImageUpload](ctx, m.c.sys, Name, id.Slot(), opImageUpload, &byID{id})
}

// Folder returns the name of this cluster's folder in the bucket. The first call in a cluster stores the proposal.
func (m Images) Folder(ctx context.Context, proposal string) (string, error) {
	folder, err := system.Query[string](ctx, m.c.sys, Name, 0, opImageFolder, &struct{}{})
	if err == nil && folder == "" {
		folder, _, err = system.Command[string](ctx, m.c.sys, Name, 0, opCreateImageFolder,
			&imageFolderCommand{Folder: proposal})
	}
	return folder, err
}

// askLed runs a query about due uploads on each shard that this node leads.
func askLed[R any](c Client, op uint16, at time.Time) (all []R) {
	for i, sh := range c.sys.Shards(Name) {
		if a := sh.Local(); a != nil && a.Leading() {
			if r, err := a.Stale(op, &dueImagesQuery{slotRange{c.firstSlot(i), c.firstSlot(i + 1)}, at}); err == nil {
				all = append(all, r.(R))
			}
		}
	}
	return all
}

// Due returns the next uploads to clean up, in one list for each shard that this node leads and that has any.
func (m Images) Due(at time.Time) [][]ImageRecord {
	return slices.DeleteFunc(askLed[[]ImageRecord](m.c, opDueImages, at),
		func(due []ImageRecord) bool { return len(due) == 0 })
}

// Backlog returns how long the oldest due upload has waited in the shards that this node leads.
func (m Images) Backlog(at time.Time) (longest time.Duration) {
	for _, since := range askLed[time.Time](m.c, opImageBacklog, at) {
		if !since.IsZero() {
			longest = max(longest, at.Sub(since))
		}
	}
	return longest
}

// Review keeps or discards due uploads of one shard.
func (m Images) Review(ctx context.Context, reviews []ImageReview) error {
	if len(reviews) == 0 {
		return nil
	}
	return m.send(ctx, reviews[0].Upload.Slot(), opReviewImages, &reviewImagesCommand{Reviews: reviews})
}

// FinishDeletions removes the records of one shard's uploads whose files were deleted.
func (m Images) FinishDeletions(ctx context.Context, uploads []domain.ID) error {
	if len(uploads) == 0 {
		return nil
	}
	return m.send(ctx, uploads[0].Slot(), opFinishImageDeletions, &uploadsCommand{Uploads: uploads})
}

// PauseDeletion stops all shards from deleting files for a while, on behalf of a backup. A zero lease ends the pause.
func (m Images) PauseDeletion(ctx context.Context, backup string, at time.Time, lease time.Duration) error {
	at = at.UTC().Truncate(time.Millisecond)
	for i := range m.c.Shards() {
		c := &pauseImagesCommand{
			Meta:   domain.Meta{At: at},
			Slot:   m.c.firstSlot(i),
			Backup: backup,
			Until:  at.Add(lease),
		}
		if err := m.send(ctx, c.Slot, opPauseImageDeletion, c); err != nil {
			return err
		}
	}
	return nil
}

// StoredUpload decodes a row of the service's state. It returns nil unless the row is an upload that has its files.
func StoredUpload(k shard.Key, value []byte) (*domain.ImageUpload, error) {
	if len(k) < 4 || k.Table() != tableImages || k[3] != rowUpload {
		return nil, nil
	}
	var r ImageRecord
	if err := wire.Unmarshal(value, &r); err != nil || r.State != ImageStored {
		return nil, err
	}
	return &r.Upload, nil
}

// omitOnRestore reports whether a restore drops a row of the service's state. A restored cluster gets its own folder in
// the bucket, so that it never deletes the files of the cluster that was backed up.
func omitOnRestore(k shard.Key) bool {
	return len(k) > 3 && k.Table() == tableImages && (k[3] == rowImageFolder || k[3] == rowImagePause)
}
