package health

import (
	"slices"
	"time"

	"ticketing/domain"
)

// A problem is what the leader remembers about a failing check, or about one of its subjects.
type problem struct {
	exists bool
	since  time.Time // when exists last changed
}

// graceTime returns how long a check's problem must last before it is announced. It covers a failure that the next
// retry mends, the restart of a receiver or a node, and the trial of a new release. For email and backups, the record
// shows when the retry has failed, so the time only limits the wait for a retry that does not come.
func (m *Monitor) graceTime(check string) time.Duration {
	switch check {
	case domain.CheckEmail:
		if last := m.emailResult(); !m.isConfirmed(&last) {
			return max(m.confirmationDelay(&last), probeInterval) + probeInterval
		}
	case domain.CheckBackup:
		r := m.backupRecord()
		if r.Error != "" && (r.Attempts == 1 || (r.Attempts == 2 && r.Unfinished)) {
			return backupPatience
		}
		if r.Error == "" && domain.FutureDated(r.Last.At, m.Now()) { // the clock was set back, which starts a backup
			return backupPatience
		}
	case domain.CheckWebhooks, domain.CheckCertificate, domain.CheckModels:
		return 15 * time.Minute
	case domain.CheckCluster:
		return 5 * time.Minute
	case domain.CheckUpgrade:
		return day
	}
	return 0
}

// recoveryTime returns how long a check's problem must be gone before it counts as solved. Only an email and a backup
// prove at once that they work. The other checks can pass for a moment, as when free space is near the limit.
func recoveryTime(check string) time.Duration {
	if check == domain.CheckEmail || check == domain.CheckBackup {
		return 0
	}
	return 2 * time.Hour
}

// isUnknown reports whether a result says nothing about earlier problems. The email check can always be read: it is
// unknown if nothing fails and nothing was sent yet.
func (r *result) isUnknown() bool {
	return r.State == domain.HealthUnknown && r.Name != domain.CheckEmail
}

// trackProblems updates m.problems. A check whose state is unknown changes nothing.
func (m *Monitor) trackProblems(results []result) {
	now := m.Now()
	keys := slices.Clone(m.announced.Problems)
	exists := map[string]bool{}
	unknown := map[string]bool{}
	for i := range results {
		unknown[results[i].Name] = results[i].isUnknown()
		for _, key := range results[i].problemKeys() {
			exists[key] = true
			keys = append(keys, key)
		}
	}

	for _, key := range keys {
		if m.problems[key] == nil {
			m.problems[key] = &problem{exists: true, since: now}
		}
	}

	for key, p := range m.problems {
		if p.exists != exists[key] && !unknown[checkOf(key)] {
			*p = problem{exists: exists[key], since: now}
		}
		if p.since.After(now) { // the clock was set back
			p.since = now
		}
		if !p.exists && !m.isAnnounced(key) {
			delete(m.problems, key)
		}
	}
}

// lastingProblems returns a check's problems that were announced or have outlasted the grace time, in sorted order, and
// the time until that list should be read again.
func (m *Monitor) lastingProblems(r *result) (keys []string, next time.Duration) {
	next = checkInterval
	for _, key := range r.problemKeys() {
		left := max(m.graceTime(r.Name), r.grace) - m.Now().Sub(m.problems[key].since)
		if left <= 0 || m.isAnnounced(key) {
			keys = append(keys, key)
		} else {
			next = min(next, left)
		}
	}

	slices.Sort(keys)
	return keys, next
}

func (m *Monitor) isSolved(key string) bool {
	p := m.problems[key]
	return p != nil && !p.exists && m.Now().Sub(p.since) >= recoveryTime(checkOf(key))
}
