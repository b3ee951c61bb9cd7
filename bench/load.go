package bench

import (
	"context"
	"slices"
	"strconv"
	"sync"
	"sync/atomic"
	"time"
)

// load is a pool of workers with one connection each. They send requests until the deadline, or until enough requests
// have succeeded.
type load struct {
	connections int
	rate        float64 // requests per second; 0 for a closed loop
	until       time.Time
	maxAccepted int64    // stop after this many accepted requests; 0 for no limit
	success     int      // the expected HTTP status
	seconds     *seconds // optional per-second latencies

	start    time.Time
	arrivals atomic.Int64
	accepted atomic.Int64
	rec      *recorder
}

// A requestFunc appends the n-th request of a worker to b.
type requestFunc func(b []byte, worker, n int) []byte

// busyPause is how long a worker of a closed loop waits after a refusal without Retry-After.
const busyPause = 20 * time.Millisecond

// run generates the load and returns after the last response. The workers are distributed evenly over addrs.
func (l *load) run(ctx context.Context, addrs []string, request requestFunc) {
	l.start = time.Now()
	l.rec = newRecorder()
	var wg sync.WaitGroup
	for i := range l.connections {
		wg.Go(func() { l.worker(ctx, addrs[i%len(addrs)], i, request) })
	}
	wg.Wait()
}

func (l *load) worker(ctx context.Context, addr string, i int, request requestFunc) {
	c := newConn(addr)
	defer c.close()
	var b []byte
	for n := 0; ctx.Err() == nil && (l.maxAccepted == 0 || l.accepted.Load() < l.maxAccepted); n++ {
		begin, ok := l.next()
		if !ok {
			return
		}
		b = request(b[:0], i, n)
		status, _, err := c.do(b)
		if err == nil && status == l.success {
			took := time.Since(begin)
			l.rec.record(i, took)
			if l.seconds != nil {
				l.seconds.record(begin.Sub(l.start), took)
			}
			l.accepted.Add(1)
			continue
		}
		l.rec.fail(status, err)
		if l.rate == 0 {
			pause(ctx, min(max(c.retryAfter, busyPause), time.Until(l.until)))
		}
	}
}

// pause waits for d, or until ctx ends.
func pause(ctx context.Context, d time.Duration) {
	select {
	case <-time.After(d):
	case <-ctx.Done():
	}
}

// next waits until the next request is due and returns its scheduled send time, which is the current time in a closed
// loop. It returns false when the load is over.
func (l *load) next() (time.Time, bool) {
	now := time.Now()
	if l.rate == 0 {
		return now, now.Before(l.until)
	}
	at := l.start.Add(time.Duration(float64(l.arrivals.Add(1)-1) / l.rate * float64(time.Second)))
	if !at.Before(l.until) {
		return at, false
	}
	if d := at.Sub(now); d > 0 {
		time.Sleep(d)
	}
	return at, true
}

// comments builds requests that post comments. Each worker uses one author, and cycles through the texts and posts from
// its own offset.
func (w *world) comments(offset int) requestFunc {
	heads := make([][]byte, len(w.authors))
	for i, a := range w.authors {
		heads[i] = []byte("\r\nAuthorization: Bearer " + a.api.Token() +
			"\r\nContent-Type: application/json\r\nContent-Length: ")
	}
	return func(b []byte, worker, n int) []byte {
		body := w.bodies[(offset+worker*101+n)%len(w.bodies)]
		b = append(b, "POST /api/posts/"...)
		b = w.posts[(worker+n)%len(w.posts)].Append(b)
		b = append(append(b, "/comments HTTP/1.1\r\nHost: "...), w.host(worker)...)
		b = append(b, heads[worker%len(heads)]...)
		b = strconv.AppendInt(b, int64(len(body)), 10)
		b = append(b, "\r\n\r\n"...)
		return append(b, body...)
	}
}

// get makes requests without a body. head is the request line and any headers except Host.
func (w *world) get(head string) requestFunc {
	return func(b []byte, worker, _ int) []byte {
		b = append(append(append(b, head...), "\r\nHost: "...), w.host(worker)...)
		return append(b, "\r\n\r\n"...)
	}
}

// post is like get for requests with a JSON body, which appendBody writes.
func (w *world) post(head string, appendBody func([]byte) []byte) requestFunc {
	return func(b []byte, worker, _ int) []byte {
		b = append(append(append(b, head...), "\r\nHost: "...), w.host(worker)...)
		b = append(b, "\r\nContent-Type: application/json\r\nContent-Length: "...)
		start := len(b)
		b = appendBody(b)
		var digits [24]byte
		length := strconv.AppendInt(digits[:0], int64(len(b)-start), 10)
		return slices.Insert(b, start, append(length, endOfHead...)...)
	}
}
