package bench

import (
	"context"
	"errors"
	"fmt"
	"io"
	"net/http"
	"os"
	"path/filepath"
	"sync"
	"syscall"
	"time"
)

// profiled is like comments, but also collects CPU profiles if they are enabled. Their file names start with prefix.
func (b *bencher) profiled(ctx context.Context, name, prefix string, o phaseOptions) (Phase, error) {
	finish := b.profile(ctx, prefix, o.duration)
	ph, err := b.comments(ctx, name, o)
	return ph, errors.Join(err, finish())
}

// profile starts a CPU profile of every server if [Options.Profiles] is set. finish waits for the files, whose names
// are the prefix and the node's name. A later run overwrites them.
func (b *bencher) profile(ctx context.Context, prefix string, d time.Duration) (finish func() error) {
	if b.o.Profiles == "" {
		return func() error { return nil }
	}
	seconds := max(1, int(d.Seconds()))
	errs := make([]error, len(b.f.nodes))
	var wg sync.WaitGroup
	for i, p := range b.f.nodes {
		wg.Go(func() { errs[i] = p.profile(ctx, seconds, filepath.Join(b.o.Profiles, prefix+p.name+".pprof")) })
	}
	return func() error {
		wg.Wait()
		for _, err := range errs {
			if err != nil {
				return fmt.Errorf("fetching a CPU profile: %w", err)
			}
		}
		return nil
	}
}

func (p *process) profile(ctx context.Context, seconds int, path string) error {
	req, err := http.NewRequestWithContext(ctx, http.MethodGet,
		fmt.Sprintf("%s/debug/pprof/profile?seconds=%d", p.adminURL, seconds), nil)
	if err != nil {
		return err
	}
	resp, err := sendWhenListening(ctx, req)
	if err != nil {
		return err
	}
	defer resp.Body.Close()
	content, err := io.ReadAll(resp.Body)
	if err == nil && resp.StatusCode != http.StatusOK {
		err = fmt.Errorf("status %d", resp.StatusCode)
	}
	if err != nil {
		return err
	}
	return os.WriteFile(path, content, 0o644)
}

// sendWhenListening sends a request, and retries for up to startTimeout while a starting server refuses connections.
func sendWhenListening(ctx context.Context, req *http.Request) (resp *http.Response, err error) {
	late := time.NewTimer(startTimeout)
	defer late.Stop()
	again := time.NewTicker(settleEvery)
	defer again.Stop()
	for {
		if resp, err = http.DefaultClient.Do(req); !errors.Is(err, syscall.ECONNREFUSED) {
			return resp, err
		}
		select {
		case <-again.C:
		case <-late.C:
			return nil, err
		case <-ctx.Done():
			return nil, ctx.Err()
		}
	}
}
