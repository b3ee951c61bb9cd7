package moderation

import (
	"encoding/binary"
	"slices"
	"time"

	"ticketing/domain"
	"ticketing/runtime/shard"
)

// imagesChunk is how many uploads of each job slot one step of the cleanup handles.
const imagesChunk = 32

type dueImagesQuery struct {
	Slots slotRange `cbor:"1,keyasint"`
	At    time.Time `cbor:"2,keyasint"`
}

// dueHorizon is longer than any wait of an upload or a pause. A time beyond it comes from a clock that was ahead, and
// counts as reached.
const dueHorizon = 2 * domain.UnattachedImageLife

// scanDue calls fn for the uploads of each job slot that are due, the oldest first, until fn returns false.
func scanDue(v *shard.View, q *dueImagesQuery, fn func(r *ImageRecord, nth int) bool) {
	rows := v.Scanner(nil)
	defer rows.Close()
	horizon := q.At.Add(dueHorizon).UnixMilli()
	for slot := q.Slots.First; slot < q.Slots.End; slot += jobSlots {
		prefix := imageKey(slot, rowUploadDue)
		nth := 0
		waiting := false
		visit := func(k shard.Key, _ []byte) bool {
			var r ImageRecord
			due := int64(binary.BigEndian.Uint64(k[len(prefix):]))
			waiting = due > q.At.UnixMilli() && due < horizon
			if waiting {
				return false
			}
			nth++
			return v.Get(uploadKey(trailingID(k)), &r) && fn(&r, nth)
		}

		rows.Scan(prefix, nil, visit)
		if waiting {
			rows.Scan(prefix, binary.BigEndian.AppendUint64(slices.Clone(prefix), uint64(horizon)), visit)
		}
	}
}

// dueImages returns the next uploads to clean up, and none while a backup runs. The pause and the records are read from
// one view, so an upload that a backup contains is not returned for deletion before that backup ends.
func dueImages(v *shard.View, q *dueImagesQuery) (due []ImageRecord, err error) {
	paused := false
	v.Scan(imageKey(q.Slots.First, rowImagePause), func(_ shard.Key, decode func(any)) bool {
		var until time.Time
		decode(&until)
		paused = domain.WithinLifetime(q.At, until, dueHorizon)
		return !paused
	})
	if !paused {
		scanDue(v, q, func(r *ImageRecord, nth int) bool {
			due = append(due, *r)
			return nth < imagesChunk
		})
	}
	return due, nil
}

// imageBacklog returns since when the oldest upload has been due, or the zero time.
func imageBacklog(v *shard.View, q *dueImagesQuery) (oldest time.Time, err error) {
	scanDue(v, q, func(r *ImageRecord, _ int) bool {
		domain.CapTime(&r.Due, q.At)
		if oldest.IsZero() || r.Due.Before(oldest) {
			oldest = r.Due
		}
		return false
	})
	return oldest, nil
}

// An ImageReview says whether the item or profile to which a due upload is attached refers to it. It applies only if
// the upload's Due has not changed since the job read it.
type ImageReview struct {
	Upload domain.ID `cbor:"1,keyasint"`
	Due    time.Time `cbor:"2,keyasint"`
	InUse  bool      `cbor:"3,keyasint,omitempty"`
}

type reviewImagesCommand struct {
	domain.Meta `cbor:"1,keyasint"`
	Reviews     []ImageReview `cbor:"2,keyasint"`
}

func reviewImages(tx *shard.Tx, c *reviewImagesCommand) (none struct{}, err error) {
	for _, review := range c.Reviews {
		var r ImageRecord
		switch {
		case !tx.Get(uploadKey(review.Upload), &r) || r.State == ImageDeleting || !r.Due.Equal(review.Due):
		case review.InUse:
			r.Due = time.Time{}
			putImage(tx, &r)
		default:
			discardImage(tx, &r)
		}
	}
	return none, nil
}

type uploadsCommand struct {
	domain.Meta `cbor:"1,keyasint"`
	Uploads     []domain.ID `cbor:"2,keyasint"`
}

// finishImageDeletions removes the records of uploads whose files are gone.
func finishImageDeletions(tx *shard.Tx, c *uploadsCommand) (none struct{}, err error) {
	for _, id := range c.Uploads {
		removeImage(tx, id)
	}
	return none, nil
}

type pauseImagesCommand struct {
	domain.Meta `cbor:"1,keyasint"`
	Slot        domain.Slot `cbor:"2,keyasint"`
	Backup      string      `cbor:"3,keyasint"`
	Until       time.Time   `cbor:"4,keyasint"`
}

// pauseImageDeletion starts, extends or ends a backup's pause, and removes the pauses that have expired.
func pauseImageDeletion(tx *shard.Tx, c *pauseImagesCommand) (none struct{}, err error) {
	tx.Put(imageKey(c.Slot, rowImagePause, []byte(c.Backup)), c.Until)
	tx.Scan(imageKey(c.Slot, rowImagePause), func(k shard.Key, decode func(any)) bool {
		var until time.Time
		decode(&until)
		if !domain.WithinLifetime(c.At, until, dueHorizon) {
			tx.Delete(slices.Clone(k))
		}
		return true
	})
	return none, nil
}
