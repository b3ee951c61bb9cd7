package images

import (
	"context"
	"crypto/rand"
	"time"

	"ticketing/domain"
)

const (
	// pauseLease is how long deletions stay paused after the node that makes a backup has died.
	pauseLease    = 5 * time.Minute
	pauseRenewal  = time.Minute
	pauseTimeout  = 10 * time.Second
	resumeTimeout = 3 * time.Second

	backupAttempts = 4
)

// HoldFiles keeps all nodes from deleting files, until release is called. A backup calls it before it opens
// its snapshots. Uploads still become unreadable at once when they are deleted.
func (s *Service) HoldFiles(ctx context.Context) (release func(), err error) {
	if s.opts.Format() < domain.Format7 {
		return func() {}, nil
	}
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
