package jobs

import (
	"context"
	"errors"
	"log/slog"
	"slices"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"ticketing/domain"
)

func TestRunRepeatsRetriesAndLogsOnce(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		ctx, stop := context.WithCancel(t.Context())
		broken, start, wake := errors.New("broken"), time.Now(), make(chan struct{}, 1)
		results := []error{nil, broken, broken, domain.Errorf(domain.Unavailable, "No leader."), nil, nil, nil}
		var log strings.Builder
		var seconds []int
		Run(ctx, slog.New(slog.NewTextHandler(&log, nil)), Job{Name: "test", Every: time.Minute, Retry: time.Second,
			Wake: wake, Ready: func() bool { return time.Since(start) >= time.Minute },
			Step: func(context.Context) (bool, error) {
				i := len(seconds)
				seconds = append(seconds, int(time.Since(start).Seconds()))
				switch i {
				case 4:
					wake <- struct{}{}
				case len(results) - 1:
					stop()
				}
				return i == 0, results[i]
			}})
		if want := []int{60, 60, 61, 62, 63, 63, 120}; !slices.Equal(seconds, want) {
			t.Errorf("steps at %v seconds, want %v", seconds, want)
		}
		if strings.Count(log.String(), "\n") != 1 || !strings.Contains(log.String(), "job=test error=broken") {
			t.Errorf("log: %s", &log)
		}
	})
}
