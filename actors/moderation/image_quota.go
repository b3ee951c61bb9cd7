package moderation

import (
	"fmt"
	"time"

	"ticketing/domain"
	"ticketing/runtime/shard"
)

// unpublishedWindow is how long an unpublished upload counts toward its owner's limit. It bounds the records that an
// upload has to read, and keeps old rejections from using up the limit for good.
const unpublishedWindow = 30 * 24 * time.Hour

// uploadQuota counts an owner's uploads in the 24 hours from the first one.
type uploadQuota struct {
	Since time.Time `cbor:"1,keyasint"`
	Count int       `cbor:"2,keyasint"`
	Space string    `cbor:"3,keyasint,omitempty"` // of the last upload, so that the row is deleted with that space
	Bytes int64     `cbor:"4,keyasint,omitempty"`
}

// chargeQuota counts a new upload, or returns Limited.
func chargeQuota(tx *shard.Tx, c *domain.SaveImage) error {
	var q uploadQuota
	tx.Get(quotaKey(c.Owner), &q)
	left := q.Since.Add(24 * time.Hour).Sub(c.At)
	size := c.Files.Bytes()
	if left <= 0 || domain.FutureDated(q.Since, c.At) {
		q = uploadQuota{Since: c.At}
	}
	switch {
	case q.Count >= domain.DailyImageUploads:
		return &domain.Error{
			Kind:       domain.Limited,
			RetryAfter: left,
			Msg: fmt.Sprintf("You can upload at most %d images a day. Try again later.",
				domain.DailyImageUploads),
		}
	case q.Bytes+size > domain.DailyImageBytes:
		return &domain.Error{
			Kind:       domain.Limited,
			RetryAfter: left,
			Msg: fmt.Sprintf(
				"You can upload at most %d MB of images a day. Try again later.", domain.DailyImageBytes>>20),
		}
	case exceedsUnpublished(tx, c.Owner, size, c.At):
		return &domain.Error{
			Kind:       domain.Limited,
			RetryAfter: time.Hour,
			Msg: fmt.Sprintf(
				"You can have at most %d MB of unpublished images. Try again later, or delete held or rejected posts.",
				domain.MaxUnpublishedImageBytes>>20),
		}
	}

	q.Count++
	q.Space = c.Space
	q.Bytes += size
	tx.Put(quotaKey(c.Owner), &q)
	return nil
}

// refundQuota takes back the charge for an upload whose files could not be written.
func refundQuota(tx *shard.Tx, upload *domain.ImageUpload) {
	if q := new(uploadQuota); tx.Get(quotaKey(upload.Owner), q) && q.Count > 0 {
		q.Count--
		q.Bytes = max(q.Bytes-upload.Files.Bytes(), 0)
		tx.Put(quotaKey(upload.Owner), q)
	}
}

// exceedsUnpublished reports whether a new upload would take an owner past [domain.MaxUnpublishedImageBytes]. The sum
// is derived from the records and the decisions, so it follows every approval, undo and deletion.
func exceedsUnpublished(tx *shard.Tx, owner domain.ID, size int64, at time.Time) bool {
	var recent []*ImageRecord
	tx.Scan(ownedPrefix(owner), func(k shard.Key, _ func(any)) bool {
		id := trailingID(k)
		if r := new(ImageRecord); at.Sub(id.Time()).Abs() < unpublishedWindow && tx.Get(uploadKey(id), r) {
			recent = append(recent, r)
			size += r.Upload.Files.Bytes()
		}
		return true
	})
	for _, r := range recent { // most owners are below the limit without a look at their decisions
		if size > domain.MaxUnpublishedImageBytes && imageApproved(tx, r) {
			size -= r.Upload.Files.Bytes()
		}
	}
	return size > domain.MaxUnpublishedImageBytes
}

// imageApproved reports whether the last revision that has an upload is approved.
func imageApproved(tx *shard.Tx, r *ImageRecord) bool {
	if !r.Due.IsZero() || r.Upload.Use.Subject.IsZero() {
		return false
	}
	for _, d := range standingDecisions(tx, r.Upload.Owner, r.Upload.Use.Subject) {
		if d.Rev == r.Rev {
			return d.Status == domain.Approved
		}
	}
	return false
}
