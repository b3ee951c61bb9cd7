package health

import (
	"context"
	"encoding/binary"
	"slices"
	"strings"
	"time"

	"ticketing/actors/control"
	"ticketing/domain"
)

// A problem is what the leader remembers about a failing check, or about one of its subjects.
type problem struct {
	exists bool
	since  time.Time // when exists last changed
	tries  uint64    // announcements that reached nobody
}

// graceTime returns how long a check's problem must last before it is announced. It covers what passes by itself or is
// done on purpose: the first retry of an email, the restart of a receiver or a node, and the trial of a new release.
func graceTime(check string) time.Duration {
	switch check {
	case domain.CheckEmail:
		return 15 * time.Second
	case domain.CheckWebhooks:
		return time.Minute
	case domain.CheckCluster:
		return 5 * time.Minute
	case domain.CheckUpgrade:
		return 24 * time.Hour
	}
	return 0
}

// recoveryTime returns how long a check's problem must be gone before it would be announced again. Only an email and a
// backup prove at once that they work. The other checks can pass for a moment, as when free space is near the limit.
func recoveryTime(check string) time.Duration {
	if check == domain.CheckEmail || check == domain.CheckBackup {
		return 0
	}
	return 2 * time.Hour
}

// announce tells the operators about new problems, and forgets those that are solved. It returns the time until the
// checks should run again.
func (m *Monitor) announce(ctx context.Context, results []result) time.Duration {
	now := m.Now()
	stored := m.Record.Read().Announced
	m.trackProblems(results, stored.Problems, now)

	announced := slices.DeleteFunc(slices.Clone(stored.Problems), func(key string) bool {
		p := m.problems[key]
		return !p.exists && now.Sub(p.since) >= recoveryTime(checkOf(key))
	})

	next := checkInterval
	if untilProbe := m.nextProbe.Sub(now); m.ProbeMail != nil && untilProbe > 0 {
		next = min(next, untilProbe)
	}
	for i := range results {
		r := &results[i]
		var due []string
		for _, key := range r.problemKeys() {
			left := graceTime(r.Name) - now.Sub(m.problems[key].since)
			switch {
			case slices.Contains(announced, key):
			case left > 0:
				next = min(next, left)
			default:
				due = append(due, key)
			}
		}

		if len(due) > 0 && m.tell(ctx, r, due, stored.Version) {
			announced = append(announced, due...)
		}
	}

	if !slices.Equal(announced, stored.Problems) {
		ctx, cancel := context.WithTimeout(ctx, updateTimeout)
		defer cancel()
		// After an error, the next step repeats the announcements with the same IDs, which has no effect.
		_ = m.Record.Update(ctx, control.HealthRecord{
			Announced: control.Announcements{Version: stored.Version + 1, Problems: announced}})
	}
	return next
}

// trackProblems updates m.problems. A check whose state is unknown changes nothing.
func (m *Monitor) trackProblems(results []result, announced []string, now time.Time) {
	exists := map[string]bool{}
	unknown := map[string]bool{}
	for i := range results {
		unknown[results[i].Name] = results[i].State == domain.HealthUnknown
		for _, key := range results[i].problemKeys() {
			exists[key] = true
		}
	}

	for key := range exists {
		if m.problems[key] == nil {
			m.problems[key] = &problem{exists: true, since: now}
		}
	}
	for _, key := range announced {
		if m.problems[key] == nil {
			m.problems[key] = &problem{exists: true, since: now}
		}
	}

	for key, p := range m.problems {
		if p.exists != exists[key] && !unknown[checkOf(key)] {
			*p = problem{exists: exists[key], since: now}
		}
		if !p.exists && !slices.Contains(announced, key) {
			delete(m.problems, key)
		}
	}
}

// tell announces a check's new problems in the chat or, if no chat works, by email. It reports whether that will reach
// anybody. version is that of the stored announcements, so a successor that repeats the step uses the same IDs.
func (m *Monitor) tell(ctx context.Context, r *result, keys []string, version uint64) bool {
	ctx, cancel := context.WithTimeout(ctx, updateTimeout)
	defer cancel()

	p := m.problems[keys[0]]
	if p.tries == 0 {
		m.Log.Warn("health check failed", "check", r.Name, "problem", r.Summary, "detail", r.Detail, "remedy", r.Remedy)
	}

	cause := binary.BigEndian.AppendUint64([]byte(strings.Join(keys, " ")), version)
	chatID := domain.DerivedCommandID("problem in chat", cause, binary.BigEndian.AppendUint64(nil, p.tries))
	reached, err := m.TellChat(ctx, domain.AnnounceProblem{Meta: domain.Meta{ID: chatID}, Check: r.Name,
		Message: r.Summary + " " + r.Remedy})
	if err == nil && reached > 0 {
		return true
	}
	if err == nil { // after an error, the same ID finds out whether the message was queued
		p.tries++
	}

	if state := m.EmailHealth().State; state == domain.HealthOff || state == domain.HealthFailing {
		return false
	}
	reached, err = m.TellByEmail(ctx, r.HealthCheck, domain.DerivedCommandID("problem by email", cause))
	return err == nil && reached > 0
}
