package images

import (
	"errors"
	"io/fs"
	"log/slog"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/minio/minio-go/v7"

	"ticketing/domain"
)

func TestBreakerOpensOnlyForAnOutage(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		b, noRoute := &breaker{log: slog.New(slog.DiscardHandler)}, errors.New("no route")
		fail := func(err error, uploads ...byte) {
			for _, id := range uploads {
				_ = b.do(t.Context(), domain.ID{id}, func() error { return err })
			}
		}
		// served returns how many of 20 simultaneous calls succeed if each takes that long.
		served := func(latency time.Duration) int32 {
			var calls sync.WaitGroup
			var n atomic.Int32
			for range 20 {
				calls.Go(func() {
					_ = b.do(t.Context(), domain.ID{}, func() error { <-time.After(latency); n.Add(1); return nil })
				})
			}
			calls.Wait()
			return n.Load()
		}
		for _, tc := range []struct {
			name    string
			err     error
			uploads []byte
			latency time.Duration
			want    int32
		}{
			{"missing files", fs.ErrNotExist, []byte{1, 2, 3}, time.Minute, 20},
			{"quotas", domain.Errorf(domain.Limited, "Over the quota."), []byte{1, 2, 3}, time.Minute, 20},
			{"denied objects", minio.ErrorResponse{StatusCode: 403}, []byte{1, 2, 3}, time.Minute, 20},
			{"one object", noRoute, []byte{1, 1, 1, 1}, time.Minute, 20},
			{"an outage that has ended", noRoute, []byte{1, 2, 3}, time.Second, 20},
			{"a bucket that hangs", noRoute, []byte{1, 2, 3}, time.Minute, 1},
			{"after the probe", nil, nil, time.Minute, 20},
		} {
			fail(tc.err, tc.uploads...)
			if got := served(tc.latency); got != tc.want {
				t.Errorf("%s: %d calls were served, want %d", tc.name, got, tc.want)
			}
		}
	})
}

// File names come from backups, so none may lead out of its folder.
func FuzzParseFile(f *testing.F) {
	f.Add(File{domain.ID{1, 2}, domain.ImageBlurred}.String())
	f.Add("../" + File{}.String())
	f.Add(File{}.String() + partialSuffix)
	f.Fuzz(func(t *testing.T, name string) {
		file, ok := ParseFile(name)
		if again, _ := ParseFile(file.String()); ok && (again != file || strings.ContainsAny(name, `/\`) ||
			strings.HasSuffix(name, partialSuffix)) {
			t.Errorf("%q is read as %v", name, file)
		}
	})
}
