package imaging

import (
	"context"
	"runtime"
	"runtime/metrics"
	"sync"

	"golang.org/x/sync/semaphore"
)

const (
	// maxBound covers the buffers of all images, including those that are not yet collected.
	maxBound = 512 << 20
	// minBound is enough to upload a baseline JPEG of 12 megapixels, which is what most phones take.
	minBound = 64 << 20
	// maxDecodingBytes leaves room in maxBound for an image's copies. It admits a progressive color JPEG of the largest
	// size, but one in CMYK only up to 17 megapixels.
	maxDecodingBytes = 400 << 20
)

// A pool admits images by the memory that they need, in order of arrival.
type pool struct {
	bound    int64 // bytes of all buffers, including garbage
	size     int64 // bytes of the images in progress; an image that needs more is decoded alone
	free     *semaphore.Weighted
	minShare int64 // limits the number of images in progress

	mu      sync.Mutex
	garbage int64 // bytes that finished images have left since the pool's last collection
}

func newPool(bound int64, workers int) *pool {
	size := bound / 2
	return &pool{bound: bound, size: size, free: semaphore.NewWeighted(size), minShare: size / int64(workers)}
}

// acquire waits until need bytes fit into the bound. It collects garbage if that is in the way, because the runtime
// alone would let the heap grow to a multiple of the pool.
func (p *pool) acquire(ctx context.Context, need int64) (release func(), err error) {
	share := min(max(need, p.minShare), p.size)
	if err := p.free.Acquire(ctx, share); err != nil {
		return nil, err
	}
	p.mu.Lock()
	defer p.mu.Unlock()
	if p.garbage+max(need, p.size) > p.bound {
		runtime.GC()
		p.garbage = 0
	}
	start := allocatedBytes()
	return func() {
		p.mu.Lock()
		defer p.mu.Unlock()
		p.garbage += min(need, allocatedBytes()-start) // most images need far less than their upper bound
		p.free.Release(share)
	}, nil
}

// allocatedBytes returns the total that the process has ever allocated.
func allocatedBytes() int64 {
	sample := []metrics.Sample{{Name: "/gc/heap/allocs:bytes"}}
	metrics.Read(sample)
	return int64(sample[0].Value.Uint64())
}
