package mail

import (
	"sync"
	"time"

	"ticketing/domain"
)

// maxRefusals bounds the recipients in a refusalHistory.
const maxRefusals = 4096

// A successMark changes when the server accepts an email.
type successMark struct {
	local   uint64    // the number of emails that this node has sent
	cluster time.Time // of the last email from any node
}

func (a successMark) equal(b successMark) bool {
	return a.local == b.local && a.cluster.Equal(b.cluster)
}

// A refusalHistory compares a refusal with the results of other emails, to tell one bad email from an outage.
type refusalHistory struct {
	mu    sync.Mutex
	first map[uint64]successMark // at the first refusal, by the hash of the recipient; guarded by mu
}

// add records a refusal. isolated means that another email was accepted since the recipient's first refusal. Otherwise,
// widespread means that another recipient was also first refused since the last success.
func (h *refusalHistory) add(to string, now successMark) (isolated, widespread bool) {
	h.mu.Lock()
	defer h.mu.Unlock()

	key := domain.Hash64([]byte(to))
	if first, ok := h.first[key]; ok && !first.equal(now) {
		return true, false
	}
	if h.first == nil || len(h.first) >= maxRefusals {
		h.first = map[uint64]successMark{}
	}
	h.first[key] = now

	for other, first := range h.first {
		if other != key && first.equal(now) {
			return false, true
		}
	}
	return false, false
}

// accepted records a success. If the recipient was refused before, the cause was temporary, such as a quota. The rest
// of the backlog may reach that quota again, so its refusals must not count as isolated.
func (h *refusalHistory) accepted(to string) {
	h.mu.Lock()
	defer h.mu.Unlock()
	if _, ok := h.first[domain.Hash64([]byte(to))]; ok {
		h.first = nil
	}
}
