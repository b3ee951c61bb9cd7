package replica

import (
	"errors"
	"io"
	"sync"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"
)

// commits lets a commit end after another until stop is closed; each takes as long as took says.
func commits(p *Pace, stop <-chan struct{}, took func() time.Duration) {
	for {
		end := p.begin()
		select {
		case <-time.After(took()):
			end()
		case <-stop:
			end()
			return
		}
	}
}

// copied returns how many bytes a copy may send within a time.
func copied(t *testing.T, p *Pace, d time.Duration) (bytes int) {
	t.Helper()
	for end := time.Now().Add(d); time.Now().Before(end); bytes += 64 << 10 {
		if err := p.Wait(nil, 64<<10); err != nil {
			t.Fatal(err)
		}
	}
	return bytes
}

func around(got, want int) bool { return got > want*9/10 && got < want*11/10 }

// TestPace: copies get their rate while nobody suffers, a small part of it while commits take much longer than without
// them, and all of it again.
func TestPace(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		const most = 60e6
		p, stop := NewPace(most), make(chan struct{})
		defer close(stop)
		var slow atomic.Int64
		slow.Store(1)
		go commits(p, stop, func() time.Duration { return time.Duration(slow.Load()) * 10 * time.Millisecond })
		time.Sleep(idleAfter)                                             // its commits are what undisturbed ones take
		if n := copied(t, p, adjustEvery); !around(n-64<<10, most/4/10) { // the last may come before its time
			t.Errorf("it begins with %d bytes", n)
		}
		copied(t, p, time.Second)
		if n := copied(t, p, time.Second); !around(n, most) {
			t.Errorf("undisturbed: %d bytes", n)
		}
		slow.Store(4)
		copied(t, p, time.Second)
		if n := copied(t, p, time.Second); !around(n, most*minRateShare) {
			t.Errorf("while commits suffer: %d bytes", n)
		}
		slow.Store(1)
		copied(t, p, 2*time.Second)
		if n := copied(t, p, time.Second); !around(n, most) {
			t.Errorf("afterwards: %d bytes", n)
		}
	})
}

// TestPaceTimes: what costs less than a copy may go on faster by as much.
func TestPaceTimes(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		const size, times = readAtOnce, 4
		took := func(times int) time.Duration {
			begun := time.Now()
			err := NewPace(1e6).Copy(io.Discard, nil, times, func(dst io.Writer) error {
				_, first := dst.Write(make([]byte, size))
				_, second := dst.Write(make([]byte, size)) // waits for the first
				return errors.Join(first, second)
			})
			if err != nil {
				t.Fatal(err)
			}
			return time.Since(begun)
		}
		if whole, part := took(1), took(times); part == 0 || !around(int(whole), times*int(part)) {
			t.Errorf("%v, and %v at %d times the rate", whole, part, times)
		}
	})
}

// TestPaceLate: a copy that always comes a little late, as on a busy machine, has its rate all the same; one that comes
// much later does not make up for all of it at once.
func TestPaceLate(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		const rate, part = 64e6, 64 << 10
		p := NewPace(rate)
		copied(t, p, 2*time.Second) // up to its highest rate
		begun, bytes := time.Now(), 0
		for ; time.Since(begun) < time.Second; bytes += part {
			before := time.Now()
			if err := p.Wait(nil, part); err != nil {
				t.Fatal(err)
			}
			if time.Since(before) > 0 {
				time.Sleep(10 * time.Millisecond) // as late as its timer was
			}
		}
		if !around(bytes, rate) {
			t.Errorf("%d bytes in a second", bytes)
		}
		time.Sleep(idleAfter / 2)
		at := time.Now()
		for bytes = 0; time.Since(at) == 0; bytes += part {
			if err := p.Wait(nil, part); err != nil {
				t.Fatal(err)
			}
		}
		if most := rate * (lateness + shortestPause).Seconds(); float64(bytes) > most+2*part {
			t.Errorf("%d bytes at once, %.0f are allowed", bytes, most)
		}
	})
}

// TestPaceOfAStall: a commit that does not end at all is one that suffers.
func TestPaceOfAStall(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		p, stop := NewPace(60e6), make(chan struct{})
		defer close(stop)
		var took atomic.Int64
		took.Store(int64(10 * time.Millisecond))
		go commits(p, stop, func() time.Duration { return time.Duration(took.Load()) })
		time.Sleep(idleAfter)
		took.Store(int64(time.Hour))
		copied(t, p, time.Second)
		if n := copied(t, p, time.Second); !around(n, 60e6*minRateShare) {
			t.Errorf("%d bytes", n)
		}
	})
}

// TestCopiesTakeTurns: of many copies only a few read at a time, and those whose receivers do not
// read keep none from its end.
func TestCopiesTakeTurns(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		const copies, parts = 5 * readers, 10
		p, stop := NewPace(1e9), make(chan struct{})
		var reading, most atomic.Int64
		copied := func(dst io.Writer) error {
			return p.Copy(dst, stop, 1, func(dst io.Writer) error {
				for range parts {
					most.Store(max(most.Load(), reading.Add(1)))
					time.Sleep(time.Millisecond)
					reading.Add(-1)
					if _, err := dst.Write(make([]byte, readAtOnce)); err != nil {
						return err
					}
				}
				return nil
			})
		}
		for range readers {
			deaf, in := io.Pipe()
			defer deaf.Close()
			go func() { _ = copied(in) }()
		}
		synctest.Wait()
		time.Sleep(time.Second) // these are stuck
		var all sync.WaitGroup
		for range copies {
			all.Go(func() {
				n := &countingWriter{Writer: io.Discard}
				if err := copied(n); err != nil || n.bytes != parts*readAtOnce {
					t.Errorf("%d bytes, %v", n.bytes, err)
				}
			})
		}
		all.Wait()
		if n := most.Load(); n != readers {
			t.Errorf("%d copies read at a time", n)
		}
		for range readers { // who reads for ever
			go func() { _ = p.Copy(io.Discard, nil, 1, func(io.Writer) error { <-stop; return nil }) }()
		}
		synctest.Wait()
		ended := make(chan error)
		go func() { ended <- copied(io.Discard) }()
		synctest.Wait()
		close(stop)
		if err := <-ended; !errors.Is(err, io.ErrClosedPipe) {
			t.Errorf("one that waits and is stopped: %v", err)
		}
	})
}

// gate is where a copy goes whose receiver reads when it is opened.
type gate chan struct{}

func (g gate) Write(b []byte) (int, error) {
	<-g
	return len(b), nil
}

// TestCopyEnds: a copy that has read everything does not wait for others any more.
func TestCopyEnds(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		p, stop, opened, ended := NewPace(1e9), make(chan struct{}), make(gate), make(chan error, 1)
		defer close(stop)
		go func() {
			ended <- p.Copy(opened, stop, 1, func(dst io.Writer) error {
				_, err := dst.Write([]byte("all"))
				return err
			})
		}()
		synctest.Wait()
		for range readers {
			go func() { _ = p.Copy(io.Discard, nil, 1, func(io.Writer) error { <-stop; return nil }) }()
		}
		synctest.Wait()
		close(opened)
		synctest.Wait()
		select {
		case err := <-ended:
			if err != nil {
				t.Error(err)
			}
		default:
			t.Error("a copy that is sent waits for its turn to read")
		}
	})
}

// TestPrepareOneByOne: a node compacts one log at a time for its copies.
func TestPrepareOneByOne(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		p, begun := NewPace(1e9), time.Now()
		var all sync.WaitGroup
		for range 5 {
			all.Go(func() {
				defer p.prepare()()
				time.Sleep(time.Second)
			})
		}
		all.Wait()
		if took := time.Since(begun); took != 5*time.Second {
			t.Errorf("five logs took %v, at a second each", took)
		}
	})
}

func TestPaceStops(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		if err := (*Pace)(nil).Wait(nil, 1<<40); err != nil {
			t.Error(err)
		}
		p, stop, begun := NewPace(1), make(chan struct{}), time.Now()
		for range 2 { // the second waits for the first
			if err := p.Wait(stop, 100); err != nil {
				t.Fatal(err)
			}
		}
		if took := time.Since(begun); took != longestPause {
			t.Errorf("a wait took %v", took)
		}
		close(stop)
		if err := p.Wait(stop, 100); !errors.Is(err, io.ErrClosedPipe) {
			t.Error(err)
		}
	})
}
