package bench

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"strconv"
	"sync"
	"sync/atomic"
	"time"

	"ticketing/domain"
)

const (
	maxSamplers  = 8
	samplePause  = 100 * time.Millisecond // between two samples of a sampler
	pollEvery    = 2 * time.Millisecond
	perThread    = 20 // comments per sampler thread, to keep its page small
	sampleExpiry = 5 * time.Minute
	// pollShare is the fraction of the time waited so far that a sampler waits between polls, as a divisor. Polling
	// uses the server's CPU, and a slow server must not be charged for thousands of polls.
	pollShare = 10
)

// sampler posts comments and polls for them, to measure the time to visible.
type sampler struct {
	w      *world
	c      *conn
	auth   string
	bodies int // index of the next text
	post   domain.ID
	used   int
	number int
	rec    *recorder
	posted *atomic.Int64
}

// samplers returns the number of samplers for a load of rate comments per second, where 0 means a closed loop. Samplers
// write about 1% of the comments, so their polling costs little. There is always at least one.
func samplers(rate float64) int {
	if rate == 0 {
		return maxSamplers
	}
	return min(max(1, int(rate/100*samplePause.Seconds())), maxSamplers)
}

// sample runs n samplers until time is up, and adds the comments that they write to posted.
func (w *world) sample(ctx context.Context, n int, until time.Time, rec *recorder, posted *atomic.Int64) {
	var wg sync.WaitGroup
	for i := range n {
		a := w.authors[i%len(w.authors)]
		s := &sampler{
			w:      w,
			c:      newConn(w.host(i)),
			auth:   "\r\nHost: " + w.host(i) + "\r\nAuthorization: Bearer " + a.api.Token(),
			bodies: i * len(w.bodies) / n,
			used:   perThread,
			number: i,
			rec:    rec,
			posted: posted,
		}
		wg.Go(func() {
			defer s.c.close()
			s.run(ctx, until)
		})
	}
	wg.Wait()
}

func (s *sampler) run(ctx context.Context, until time.Time) {
	tick := time.NewTicker(samplePause)
	defer tick.Stop()
	for time.Now().Before(until) && ctx.Err() == nil {
		var status refusal
		if err := s.measureComment(); errors.As(err, &status) {
			s.rec.fail(int(status), nil)
			pause(ctx, min(s.c.retryAfter, time.Until(until)))
		} else if err != nil {
			s.rec.fail(0, err)
		}
		<-tick.C
	}
}

// measureComment posts a comment and records the time until its thread shows a decision.
func (s *sampler) measureComment() error {
	if s.used == perThread {
		if err := s.thread(); err != nil {
			return err
		}
	}
	body := s.w.bodies[s.bodies%len(s.w.bodies)]
	s.bodies++
	id, err := s.write("POST /api/posts/"+s.post.String()+"/comments HTTP/1.1", body)
	if err != nil {
		return err
	}
	s.posted.Add(1)
	s.used++
	begin := time.Now()
	page := []byte("GET /api/feed/" + s.post.String() + "?limit=100&ids=" + id.String() + " HTTP/1.1" + s.auth +
		"\r\n\r\n")
	for time.Since(begin) < sampleExpiry {
		status, body, err := s.c.do(page)
		if err != nil {
			return err
		}
		if status == 200 && showsDecision(body, id) {
			s.rec.record(s.number, time.Since(begin))
			return nil
		}
		time.Sleep(max(pollEvery, time.Since(begin)/pollShare))
	}
	return fmt.Errorf("a comment did not become visible within %v", sampleExpiry)
}

// thread creates the post for the sampler's next comments.
func (s *sampler) thread() (err error) {
	body := []byte(`{"title":"A sampler's thread","body":"It measures how long comments take."}`)
	if s.post, err = s.write("POST /api/posts HTTP/1.1", body); err == nil {
		s.used = 0
	}
	return err
}

// refusal is the status of a response to a write that the server did not accept.
type refusal int

func (r refusal) Error() string { return fmt.Sprintf("status %d", int(r)) }

// write creates a post or a comment and returns its ID.
func (s *sampler) write(line string, body []byte) (domain.ID, error) {
	b := []byte(line + s.auth + "\r\nContent-Type: application/json\r\nContent-Length: " +
		strconv.Itoa(len(body)) + "\r\n\r\n")
	status, reply, err := s.c.do(append(b, body...))
	if err != nil {
		return domain.ID{}, err
	}
	var item struct{ ID domain.ID }
	if status != 201 {
		return item.ID, refusal(status)
	}
	return item.ID, json.Unmarshal(reply, &item)
}

// showsDecision reports whether a thread's page contains the comment with a status other than pending. JSON escapes the
// quotes in strings, so the patterns cannot match inside a comment's text.
func showsDecision(page []byte, id domain.ID) bool {
	_, rest, ok := bytes.Cut(page, []byte(`{"id":"`+id.String()+`"`))
	if !ok {
		return false
	}
	_, rest, ok = bytes.Cut(rest, []byte(`,"status":"`))
	return ok && !bytes.HasPrefix(rest, []byte("pending"))
}
