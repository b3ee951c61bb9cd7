package gateway

import (
	"context"
	"slices"
	"strconv"

	"ticketing/domain"
)

// publish sends a hint to all watches. held: mu
func (m *memory) publish(h domain.Hint) {
	m.hints = append(m.hints, h)
	close(m.wake)
	m.wake = make(chan struct{})
}

func (m memoryQuery) Watch(_ domain.Interest, after string) (domain.Watch, error) {
	m.mu.Lock()
	defer m.mu.Unlock()
	m.watches++
	if after == "" {
		return &memoryWatch{m: m.memory, at: len(m.hints)}, nil
	}
	n, err := strconv.Atoi(after)
	if err != nil || n < 0 {
		m.watches--
		return nil, domain.InvalidField("Last-Event-ID", "This is not an event ID.")
	}
	return &memoryWatch{m: m.memory, at: n}, nil
}

// memoryWatch delivers every hint to every subscriber. An event ID is the number of hints so far.
type memoryWatch struct {
	domain.Watch
	m  *memory
	at int
}

func (w *memoryWatch) Next(ctx context.Context) (domain.Changes, error) {
	for {
		w.m.mu.Lock()
		c, wake := domain.Changes{At: strconv.Itoa(len(w.m.hints))}, w.m.wake
		if w.at <= len(w.m.hints) {
			c.Hints = slices.Clone(w.m.hints[w.at:])
		} else {
			c.Reset = true
		}
		w.at = len(w.m.hints)
		poison := slices.ContainsFunc(c.Hints, func(h domain.Hint) bool { return h.Kind == 0 })
		w.m.mu.Unlock()
		switch {
		case poison:
			panic("a hint of no kind")
		case c.Reset || len(c.Hints) > 0:
			return c, nil
		}
		select {
		case <-wake:
		case <-ctx.Done():
			return c, ctx.Err()
		}
	}
}

func (w *memoryWatch) Close() {
	w.m.mu.Lock()
	defer w.m.mu.Unlock()
	w.m.watches--
}
