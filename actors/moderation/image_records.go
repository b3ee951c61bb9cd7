package moderation

import (
	"encoding/binary"
	"slices"
	"time"

	"ticketing/domain"
	"ticketing/runtime/shard"
)

// The record of an upload is stored in its owner's slot. It is committed before the first file is written, and removed
// after the last file is deleted, so no file is ever untracked. Package node/images reads and writes the files.

const (
	tableImages = 'O'

	rowUpload      = 'u' // owner's slot, upload id → ImageRecord
	rowOwnedUpload = 'o' // owner's slot, owner id, subject id or zeros, upload id → whether it is being deleted
	rowUploadQuota = 'q' // owner's slot, owner id → uploadQuota
	rowUploadDue   = 't' // job slot, ImageRecord.Due in ms (8), upload id → true
	rowImagePause  = 'p' // first slot of the shard, backup id → the time until which no file is deleted
	rowImageFolder = 'f' // slot 0 → this cluster's folder in the bucket
)

// ImageState is the stage of an upload's life.
type ImageState uint8

const (
	ImageStored   ImageState = iota
	ImageWriting             // the files may be incomplete
	ImageDeleting            // the record has only IDs left, and waits for the deletion of the files
)

// An ImageRecord is an upload with its lifecycle.
type ImageRecord struct {
	Upload domain.ImageUpload `cbor:"1,keyasint"`
	State  ImageState         `cbor:"2,keyasint,omitempty"`
	// Due is when the cleanup job next looks at the upload. It is zero while the upload is known to be in use.
	Due time.Time `cbor:"3,keyasint,omitzero"`
	// Rev is the last stored revision that has the image.
	Rev uint32 `cbor:"4,keyasint,omitempty"`
}

// ID returns the upload's ID.
func (r *ImageRecord) ID() domain.ID { return r.Upload.Image.Upload }

func imageKey(slot domain.Slot, row byte, rest ...[]byte) shard.Key {
	return shard.KeyAt(tableImages, slot, []byte{row}, slices.Concat(rest...))
}

func uploadKey(id domain.ID) shard.Key { return imageKey(id.Slot(), rowUpload, id[:]) }

func quotaKey(owner domain.ID) shard.Key { return imageKey(owner.Slot(), rowUploadQuota, owner[:]) }

// ownedPrefix selects the uploads of an owner, and itemPrefix those of one item. The zero subject stands for
// unattached uploads and profile pictures.
func ownedPrefix(owner domain.ID) shard.Key { return imageKey(owner.Slot(), rowOwnedUpload, owner[:]) }

func itemPrefix(owner, subject domain.ID) shard.Key { return append(ownedPrefix(owner), subject[:]...) }

func (r *ImageRecord) ownedKey() shard.Key {
	return append(itemPrefix(r.Upload.Owner, r.Upload.Use.Subject), r.Upload.Image.Upload[:]...)
}

func (r *ImageRecord) dueKey() shard.Key {
	id := r.ID()
	due := binary.BigEndian.AppendUint64(nil, uint64(r.Due.UnixMilli()))
	return imageKey(id.Slot()/jobSlots*jobSlots, rowUploadDue, due, id[:])
}

func trailingID(k shard.Key) domain.ID { return domain.ID(k[len(k)-len(domain.ID{}):]) }

// putImage stores a record, and replaces the index rows of its previous version.
func putImage(tx *shard.Tx, r *ImageRecord) {
	removeImage(tx, r.ID())
	tx.Put(uploadKey(r.ID()), r)
	tx.Put(r.ownedKey(), r.State == ImageDeleting)
	if !r.Due.IsZero() {
		tx.Put(r.dueKey(), true)
	}
}

// removeImage deletes a record and its index rows.
func removeImage(tx *shard.Tx, id domain.ID) {
	var r ImageRecord
	if !tx.Get(uploadKey(id), &r) {
		return
	}
	tx.Delete(uploadKey(id))
	tx.Delete(r.ownedKey())
	if !r.Due.IsZero() {
		tx.Delete(r.dueKey())
	}
}

// storedImage returns the record of an upload that can be read and attached, or nil.
func storedImage(v *shard.View, id domain.ID) *ImageRecord {
	if r := new(ImageRecord); v.Get(uploadKey(id), r) && r.State == ImageStored {
		return r
	}
	return nil
}

// ownedImages returns the records under an ownedPrefix or an itemPrefix, except those that are being deleted.
func ownedImages(v *shard.View, prefix shard.Key) (all []*ImageRecord) {
	v.Scan(prefix, func(k shard.Key, _ func(any)) bool {
		if r := new(ImageRecord); v.Get(uploadKey(trailingID(k)), r) && r.State != ImageDeleting {
			all = append(all, r)
		}
		return true
	})
	return all
}

// discardImage erases the facts about an upload, and queues the deletion of its files. Files that are still being
// written are deleted when the writer has finished, or when its lease has expired.
func discardImage(tx *shard.Tx, r *ImageRecord) {
	due := tx.Now()
	if r.State == ImageWriting {
		due = r.Due
	}
	putImage(tx, &ImageRecord{
		State: ImageDeleting,
		Due:   due,
		Upload: domain.ImageUpload{
			Owner: r.Upload.Owner,
			Image: domain.Image{Upload: r.ID()},
			Use:   domain.ImageUse{Subject: r.Upload.Use.Subject},
		},
	})
}

func discardImages(tx *shard.Tx, prefix shard.Key) {
	for _, r := range ownedImages(&tx.View, prefix) {
		discardImage(tx, r)
	}
}

// deletingImages reports whether files under an ownedPrefix or an itemPrefix still wait for their deletion.
func deletingImages(v *shard.View, prefix shard.Key) (deleting bool) {
	v.Scan(prefix, func(_ shard.Key, decode func(any)) bool {
		decode(&deleting)
		return !deleting
	})
	return deleting
}
