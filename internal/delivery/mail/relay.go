package mail

import (
	"strings"
	"sync"

	"golang.org/x/net/publicsuffix"

	"ticketing/domain"
)

// A relayHistory tells a refusal to relay to one address from a refusal to relay at all. A misconfigured server still
// accepts email for the domains that it hosts, which often include the sender's and the operator's.
type relayHistory struct {
	mu       sync.Mutex // guards all fields
	refusals refusalHistory
	relayed  uint64          // the number of emails that have shown that the server relays
	doubted  map[uint64]bool // the hashes of the domains that were refused since the last such email
	hosted   uint64          // the hash of the first other domain that was accepted meanwhile, or 0
}

// refused records a refusal, and reports whether the server has relayed an email since the recipient's first refusal.
func (h *relayHistory) refused(to string) (isolated bool) {
	h.mu.Lock()
	defer h.mu.Unlock()

	if isolated, _ = h.refusals.add(to, successMark{local: h.relayed}); isolated {
		return true
	}
	if h.doubted == nil || len(h.doubted) >= maxRefusals {
		h.doubted = map[uint64]bool{}
	}
	h.doubted[domain.Hash64([]byte(domainOf(to)))] = true
	return false
}

// accepted records a success, and reports whether it shows that the server relays. After a refusal, that takes an email
// to a refused domain, or to a second domain besides the sender's.
func (h *relayHistory) accepted(from, to string) (relayed bool) {
	h.mu.Lock()
	defer h.mu.Unlock()
	h.refusals.accepted(to)

	switch recipient := hashRegistrableDomain(to); {
	case h.doubted[domain.Hash64([]byte(domainOf(to)))]:
	case recipient == hashRegistrableDomain(from) || recipient == h.hosted:
		return false
	case len(h.doubted) > 0 && h.hosted == 0:
		h.hosted = recipient
		return false
	}

	h.relayed++
	h.doubted = nil
	h.hosted = 0
	return true
}

func domainOf(address string) string { return address[strings.LastIndexByte(address, '@')+1:] }

// hashRegistrableDomain returns the same hash for addresses at example.org and at forum.example.org.
func hashRegistrableDomain(address string) uint64 {
	name := strings.ToLower(domainOf(address))
	if registrable, err := publicsuffix.EffectiveTLDPlusOne(name); err == nil {
		name = registrable
	}
	return domain.Hash64([]byte(name))
}
