package bucket

import (
	"context"
	"errors"
	"net/http"
	"net/url"
	"slices"
	"time"

	"github.com/minio/minio-go/v7"
)

const (
	// retryBudget is how long a background job repeats a request.
	retryBudget   = 2 * time.Minute
	maxRetryDelay = 15 * time.Second
)

// Retry repeats a request of a background job while the service is busy or the connection fails, for about two minutes.
func (b *Bucket) Retry(ctx context.Context, request func() error) error {
	err := request()
	failedAt := time.Now()
	for delay := time.Second; b.isTransient(err) && time.Since(failedAt) < retryBudget; {
		select {
		case <-ctx.Done():
			return ctx.Err()
		case <-time.After(delay):
		}
		delay = min(2*delay, maxRetryDelay)
		err = request()
	}

	b.working.Store(err == nil)
	return err
}

// isTransient counts a failed connection only if the previous request worked, so that a wrong endpoint fails at once.
func (b *Bucket) isTransient(err error) bool {
	if _, ok := errors.AsType[*url.Error](err); ok {
		return b.working.Load()
	}

	response := minio.ToErrorResponse(err)
	if response.StatusCode < http.StatusBadRequest { // completing an upload can fail after the status 200 was sent
		return slices.Contains([]string{"InternalError", "ServiceUnavailable", "SlowDown"}, response.Code)
	}
	return !Refused(err)
}
