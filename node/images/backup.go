package images

import (
	"context"
	"crypto/rand"
	"crypto/sha256"
	"time"

	"ticketing/domain"
)

const (
	// pauseLease is how long deletions stay paused after the node that makes a backup has died.
	pauseLease    = 5 * time.Minute
	pauseRenewal  = time.Minute
	pauseTimeout  = 10 * time.Second
	resumeTimeout = 3 * time.Second

	// backupAttempts makes the retries of a read last for more than a minute.
	backupAttempts = 12
)

// HoldFiles keeps all nodes from deleting files, until release is called. A backup calls it before it opens
// its snapshots. Uploads still become unreadable at once when they are deleted.
func (s *Service) HoldFiles(ctx context.Context) (release func(), err error) {
	id := rand.Text()
	pause := func() error {
		ctx, cancel := context.WithTimeout(ctx, pauseTimeout)
		defer cancel()
		return s.PauseDeletion(ctx, id, s.opts.Now(), pauseLease)
	}
	resume := func() {
		ctx, cancel := context.WithTimeout(context.WithoutCancel(ctx), resumeTimeout)
		defer cancel()
		_ = s.PauseDeletion(ctx, id, s.opts.Now(), 0) // otherwise the lease expires
	}
	if err := pause(); err != nil {
		resume()
		return nil, err
	}
	released := make(chan struct{})
	done := make(chan struct{})
	go func() {
		defer close(done)
		for {
			select {
			case <-released:
				resume()
				return
			case <-time.After(pauseRenewal):
				_ = pause() // the lease outlasts several failures
			}
		}
	}()
	return func() { close(released); <-done }, nil
}

// ReadForBackup is ReadFile with retries, so that a short outage does not end a long backup.
func (s *Service) ReadForBackup(ctx context.Context, f File, digest domain.Digest) ([]byte, error) {
	for attempt := 1; ; attempt++ {
		data, err := s.ReadFile(ctx, f, digest)
		if domain.KindOf(err) != domain.Unavailable || attempt == backupAttempts {
			return data, err
		}
		select {
		case <-ctx.Done():
			return nil, err
		case <-time.After(time.Duration(attempt) * time.Second):
		}
	}
}

// Recover replaces a missing or corrupt file with its copy from a backup, and reports whether it did. It ignores data
// that does not match the record of an existing upload, so a deleted image never returns.
func (s *Service) Recover(ctx context.Context, f File, data []byte) (recovered bool, err error) {
	upload, err := s.ImageUpload(ctx, f.Upload)
	if domain.KindOf(err) == domain.NotFound {
		return false, nil
	}
	if err != nil || upload.Files[f.Size].SHA256 != sha256.Sum256(data) {
		return false, err
	}
	if _, err := s.ReadImage(ctx, &upload, f.Size); domain.KindOf(err) != domain.NotFound {
		return false, err
	}

	if err := s.replace(ctx, f, data); err != nil {
		return false, err
	}
	if _, err = s.ImageUpload(ctx, f.Upload); domain.KindOf(err) == domain.NotFound { // deleted in the meantime
		return false, s.remove(ctx, f)
	}
	return err == nil, err
}
