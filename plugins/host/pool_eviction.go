package host

// An eviction makes room in a full pool after a call has returned an instance.
//
// It takes what was used least recently. For rules that run on the same items, that alone would always take the one
// that is needed next. A rule therefore does not displace the last instance of such a rule, and loses its own instead,
// so that only the rules that do not fit pay for a replacement.
//
// A start costs about 50 restores, so snapshots go after the instances, unless unused ones fill half of the pool. A
// space that holds more than a quarter of the pool gives up its own instances first, so that it cannot push out those
// of the others.
type eviction struct {
	pool        *instancePool
	latest      *poolEntry
	previousUse uint64 // of latest, by the pool's clock
}

// run returns the instances to close. held: mu
func (ev eviction) run() (evicted []*instance) {
	p := ev.pool
	for p.limit > 0 && p.bytes > p.limit {
		overShare := ev.latest.space != "" && *ev.latest.spaceBytes > p.limit/4
		withInstance, withSnapshot := p.leastRecentlyUsed(func(e *poolEntry) bool {
			return !overShare || e.space == ev.latest.space
		})

		p.evictions++
		if withInstance == nil || (withSnapshot != nil && p.snapshotBytes > p.limit/2 && !ev.runsAlong(withSnapshot)) {
			if ev.runsAlong(withSnapshot) && ev.latest.snapshot != nil {
				withSnapshot = ev.latest
			}
			evicted = append(evicted, p.empty(withSnapshot)...)
			continue
		}

		if len(withInstance.idle) == 1 && ev.runsAlong(withInstance) && len(ev.latest.idle) > 0 {
			withInstance = ev.latest
		}
		evicted = append(evicted, p.takeIdle(withInstance, 0))
		if overShare && (withInstance.snapshot == nil || !withInstance.snapshot.lacksImage) { // or the disk is at fault
			withInstance.owed++
		}
	}
	return evicted
}

// runsAlong reports whether a rule gets the same items as the latest one, and has run since that one's previous call.
func (ev eviction) runsAlong(e *poolEntry) bool {
	return e.usedAt > ev.previousUse && (e.space == "" || e.space == ev.latest.space)
}

// leastRecentlyUsed returns the selected entries with the oldest idle instance and with the oldest snapshot. Either is
// nil if there is none. The search is linear, but costs far less than replacing an instance. held: mu
func (p *instancePool) leastRecentlyUsed(selected func(*poolEntry) bool) (withInstance, withSnapshot *poolEntry) {
	for _, e := range p.entries {
		if !selected(e) {
			continue
		}
		if len(e.idle) > 0 && (withInstance == nil || e.idle[0].usedAt < withInstance.idle[0].usedAt) {
			withInstance = e
		}
		if e.snapshot != nil && (withSnapshot == nil || e.usedAt < withSnapshot.usedAt) {
			withSnapshot = e
		}
	}
	return withInstance, withSnapshot
}

// Evictions returns how many instances and snapshots the host has dropped to stay within [Options.PoolMemory].
func (h *Host) Evictions() uint64 {
	h.pool.mu.Lock()
	defer h.pool.mu.Unlock()
	return h.pool.evictions
}
