package users

import (
	"testing"
	"time"

	"ticketing/domain"
	"ticketing/runtime/shard"
	"ticketing/runtime/wire"
)

func TestCleanupSkipsTheImportLog(t *testing.T) {
	batch := domain.ID{15: 1}
	user := domain.ID{15: 2}
	cleanupRow(nil, shard.KeyAt('I', user.Slot(), batch[:], user[:]), func(value any) {
		t.Fatalf("an entry of the import log is decoded as %T", value)
	})
}

func TestCleanupSkipsOnlyTablesThatItLeavesAlone(t *testing.T) {
	for table := range 256 {
		k := shard.KeyOf(byte(table), domain.ID{15: 1})
		if mayExpire(k, nil, time.Time{}) {
			continue
		}

		// Without a transaction, a table that has a cleanup either decodes its row or panics.
		cleanupRow(nil, k, func(any) { t.Fatalf("table %q is skipped, but has a cleanup", k.Table()) })
	}
}

func TestCleanupSkipsOnlyLiveGuestSessions(t *testing.T) {
	now := time.Date(2027, 1, 8, 12, 0, 0, 123_456_789, time.UTC)
	guest := func(seen time.Duration) session {
		return session{Session: domain.Session{SeenAt: now.Add(seen), Idle: domain.GuestIdle}, Refresh: []byte("hash")}
	}
	redated := guest(0)
	redated.Provisional = &provisionalDates{SeenAt: now}

	for name, c := range map[string]struct {
		session session
		skipped bool
	}{
		"new":                  {guest(0), true},
		"about to expire":      {guest(1 - domain.GuestIdle), true},
		"expired":              {guest(-domain.GuestIdle), false},
		"dated in the future":  {guest(domain.ClockLeeway + 1), false},
		"with other dates":     {redated, false},
		"with another timeout": {session{Session: domain.Session{SeenAt: now, Idle: time.Hour}}, false},
	} {
		k := sessionKey(domain.ID{15: 1}, domain.ID{15: 2})
		value := wire.Marshal(c.session)

		var skipped bool
		allocations := testing.AllocsPerRun(10, func() { skipped = !mayExpire(k, value, now) })
		if skipped != c.skipped || allocations > 0 {
			t.Errorf("%s: skipped is %t, with %.0f allocations", name, skipped, allocations)
		}
	}
}
