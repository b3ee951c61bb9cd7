package client

import (
	"net/http"
	"slices"
	"sync"
	"time"

	"ticketing/domain"
)

// positionLifetime is how long a client sends a position. Without a limit, a position in a log that was lost
// would delay every later read.
const positionLifetime = time.Minute

// recentWrites gives a client read-your-writes consistency.
type recentWrites struct {
	mu        sync.Mutex
	positions []timedPosition // the newest of each log
}

type timedPosition struct {
	domain.Position
	received time.Time
}

// record remembers the positions in a response.
func (w *recentWrites) record(response http.Header, now time.Time) {
	positions, _ := domain.ParsePositions(response.Get("Position"), ",") // most responses have none
	w.mu.Lock()
	defer w.mu.Unlock()
	for _, p := range positions {
		w.positions = slices.DeleteFunc(w.positions, func(old timedPosition) bool {
			return p.Includes(old.Position) || now.Sub(old.received) > positionLifetime
		})
		if !slices.ContainsFunc(w.positions, func(old timedPosition) bool { return old.Includes(p) }) {
			w.positions = append(w.positions, timedPosition{p, now})
		}
	}
	w.positions = w.positions[max(0, len(w.positions)-domain.MaxPositions):]
}

// send adds the positions to a request. Each gets its own header line, newest first.
func (w *recentWrites) send(request http.Header, now time.Time) {
	w.mu.Lock()
	defer w.mu.Unlock()
	for _, p := range slices.Backward(w.positions) {
		if now.Sub(p.received) <= positionLifetime {
			request.Add("Position", domain.FormatPositions([]domain.Position{p.Position}, ","))
		}
	}
}
