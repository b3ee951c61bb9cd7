package jobs

import (
	"cmp"
	"context"
	"time"

	"golang.org/x/sync/errgroup"

	"ticketing/actors/comments"
	"ticketing/actors/moderation"
	"ticketing/actors/posts"
	"ticketing/domain"
)

// imageConcurrency is how many uploads the cleanup handles at once.
const imageConcurrency = 8

// ImageCleanup deletes the images that nothing uses.
func (r *Runner) ImageCleanup() Job {
	return Job{
		Name:  "image cleanup",
		Every: deletionPoll,
		Wake:  r.imagesErased,
		Retry: eraseRetry,
		Step:  r.cleanUpImages,
	}
}

// ImageTransfer moves image files from the data directory into the bucket.
func (r *Runner) ImageTransfer() Job {
	return Job{
		Name:  "image transfer",
		Retry: eraseRetry,
		Step: func(ctx context.Context) (bool, error) {
			return false, r.Images.MoveToBucket(ctx)
		},
	}
}

// cleanUpImages handles the due uploads of the moderation shards that this node leads. The queue is stored in those
// shards, so the next leader continues after a crash or a failover.
func (r *Runner) cleanUpImages(ctx context.Context) (more bool, err error) {
	for _, due := range r.Images.Due(r.Now()) {
		more = true
		shardErr := r.cleanUpShard(ctx, due) // a failed shard does not hold up the others
		err = cmp.Or(err, shardErr)
	}
	return more, err
}

// cleanUpShard deletes the files of discarded uploads, and discards the other uploads unless something refers to them.
// A failure does not hold up the rest.
func (r *Runner) cleanUpShard(ctx context.Context, due []moderation.ImageRecord) error {
	inUse := make([]bool, len(due))
	errs := make([]error, len(due))
	var work errgroup.Group
	work.SetLimit(imageConcurrency)
	for i := range due {
		work.Go(func() error {
			if due[i].State == moderation.ImageDeleting {
				errs[i] = r.Images.DeleteFiles(ctx, due[i].ID())
			} else if due[i].State == moderation.ImageStored {
				inUse[i], errs[i] = r.imageInUse(ctx, &due[i].Upload)
			}
			return errs[i]
		})
	}
	failure := work.Wait()
	var deleted []domain.ID
	var reviews []moderation.ImageReview
	for i := range due {
		switch upload := &due[i]; {
		case errs[i] != nil:
		case upload.State == moderation.ImageDeleting:
			deleted = append(deleted, upload.ID())
		default:
			reviews = append(reviews, moderation.ImageReview{Upload: upload.ID(), Due: upload.Due, InUse: inUse[i]})
		}
	}

	finishErr := r.Images.FinishDeletions(ctx, deleted)
	reviewErr := r.Images.Review(ctx, reviews)
	return cmp.Or(finishErr, reviewErr, failure)
}

// imageInUse asks the service that stores an upload's item or profile, because its event may still be under way.
// External content is stored in the same shard as its uploads, so a due upload is never part of it.
func (r *Runner) imageInUse(ctx context.Context, upload *domain.ImageUpload) (inUse bool, err error) {
	ctx, cancel := context.WithTimeout(ctx, 10*time.Second)
	defer cancel()
	id := upload.Image.Upload
	shows := func(c *domain.Content) bool { return !c.Deleted && (c.Images.Has(id) || c.ShownImages.Has(id)) }
	switch use := upload.Use; {
	case use.Profile:
		var u domain.User
		u, err = r.Users.User(ctx, upload.Owner)
		inUse = u.Picture == id || u.PendingPicture.Upload == id
	case use.Kind == domain.KindPost:
		var p domain.Post
		p, err = posts.NewClient(r.System).Post(ctx, use.Subject)
		inUse = shows(&p.Content)
	case use.Kind == domain.KindComment:
		var c domain.Comment
		c, err = comments.NewClient(r.System).Comment(ctx, use.Subject)
		inUse = shows(&c.Content)
	}
	if domain.KindOf(err) == domain.NotFound {
		return false, nil
	}
	return inUse, err
}
