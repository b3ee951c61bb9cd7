package edge

import (
	"net/netip"
	"strings"
	"testing"
	"time"

	"ticketing/test/testutil/racerun"
)

func TestGCRA(t *testing.T) {
	c := &clock{t: time.Unix(1_000_000, 0)}
	l := newLimits(1, make([]byte, 32), c.now)
	q := quota{"test", 3, time.Minute}
	a, b := limitKey{class: Auth, kind: 'a'}, limitKey{class: Auth, kind: 'u'}
	for i := range 3 {
		if l.take(a, q) != 0 {
			t.Fatalf("request %d of 3 is refused", i+1)
		}
	}
	if wait := l.take(a, q); wait != 20*time.Second {
		t.Errorf("wait %v, want 20 s", wait)
	}
	if l.take(b, q) != 0 {
		t.Error("another key is refused")
	}
	c.advance(20*time.Second - 1)
	if wait := l.take(a, q); wait != 1 {
		t.Errorf("wait %v, want 1 ns", wait)
	}
	c.advance(1)
	if l.take(a, q) != 0 || l.take(a, q) == 0 {
		t.Error("20 s allow something other than one request")
	}
	c.advance(time.Hour)
	for i := range 3 {
		if l.take(a, q) != 0 {
			t.Errorf("after a long time request %d is refused", i+1)
		}
	}
	l.scale = 2
	for range 10 {
		if l.take(limitKey{kind: 'x'}, l.of(SignUps)) != 0 {
			t.Error("twice the limit is not ten")
		}
	}
	if l.scale = -1; l.take(a, l.of(Auth)) != 0 || l.take(a, q) == 0 {
		t.Error("limits that are off refuse")
	}
}

// However many keys somebody makes up, the table stays bounded, and the debts of others stay in it.
func TestWaitForSeveralRequests(t *testing.T) {
	now := time.Unix(1_700_000_000, 0)
	l := newLimits(1, nil, func() time.Time { return now })
	q := quota{"uploads", 10, time.Hour}
	var k limitKey
	for range 8 {
		l.take(k, q)
	}
	if two, five := l.waitFor(k, q, 2), l.waitFor(k, q, 5); two != 0 || five != 18*time.Minute {
		t.Fatalf("two requests wait %v, and five %v", two, five)
	}

	now = now.Add(18 * time.Minute)
	for i := range 6 {
		if wait := l.take(k, q); (wait == 0) != (i < 5) {
			t.Errorf("request %d waits %v", i+1, wait)
		}
	}
}

func TestLimitsAreBounded(t *testing.T) {
	racerun.SkipIfShort(t)
	c := &clock{t: time.Unix(1_000_000, 0)}
	l := newLimits(1, make([]byte, 32), c.now)
	debt := limitKey{kind: 'u'}
	for range 100 {
		l.take(debt, quota{"debt", 50, 24 * time.Hour})
	}
	q := quota{"q", 5, time.Minute}
	for i := range 2 * limitShards * shardKeys {
		l.take(addressKey(Auth, netip.AddrFrom16([16]byte{0x20, 1, byte(i >> 24), byte(i >> 16), byte(i >> 8), byte(i)})), q)
	}
	total := 0
	for i := range l.shards {
		if n := len(l.shards[i].entries); n > shardKeys {
			t.Fatalf("%d keys in a shard", n)
		} else {
			total += n
		}
	}
	if l.take(debt, quota{"debt", 50, 24 * time.Hour}) == 0 {
		t.Error("made-up keys pushed a debt out")
	}
	c.advance(time.Hour)
	s := &l.shards[0]
	if s.sweep(c.now().UnixNano()); len(s.entries) > 1 {
		t.Errorf("%d of %d keys are left after an hour", len(s.entries), total)
	}
}

// The cookie of one account, or a made-up one, is none for another.
func TestDeviceCookie(t *testing.T) {
	l := newLimits(1, make([]byte, 32), time.Now)
	for _, c := range []string{"", "x", strings.Repeat("A", 64), strings.Repeat("=", 64)} {
		if _, ok := l.device([]byte(c), "a@b.org"); ok {
			t.Errorf("%q is a device", c)
		}
	}
}

// A clock that was a day ahead and is put back locks nobody out.
func TestClockIsPutBack(t *testing.T) {
	c := &clock{t: time.Unix(1_000_000, 0)}
	l := newLimits(1, make([]byte, 32), c.now)
	c.advance(24 * time.Hour)
	a, q := Attempt{l, limitKey{class: Auth, kind: 'u'}}, quota{"test", 3, time.Minute}
	for range freeFailures + 3 {
		a.failed()
	}
	for range 4 {
		l.take(limitKey{kind: 'a'}, q)
	}
	if a.wait() == 0 || l.take(limitKey{kind: 'a'}, q) == 0 {
		t.Fatal("nobody waits")
	}
	c.advance(-24 * time.Hour)
	if wait := a.wait(); wait > lastDelay {
		t.Errorf("the owner of the account waits %v", wait)
	}
	if wait := l.take(limitKey{kind: 'a'}, q); wait > q.period {
		t.Errorf("requests wait %v", wait)
	}
	for range freeFailures + 1 { // and the guesses of now are counted
		a.failed()
	}
	if wait := a.wait(); wait == 0 || wait > lastDelay {
		t.Errorf("%v after new guesses", wait)
	}
}
