package replica

import (
	"testing"

	"ticketing/test/testutil/storetest"
)

// purgeLog purges a replica's log, and returns its first index.
func purgeLog(t *testing.T, r *Replica) (first uint64) {
	t.Helper()
	if err := r.Purge(); err != nil {
		t.Fatal(err)
	}
	first, _ = r.log.bounds()
	return first
}

func TestPurgeDeletesEntriesAtSecondCall(t *testing.T) {
	s := openSingle(t, storetest.NewDisk(), nil)
	s.propose(1, 10)
	if first := purgeLog(t, s.Replica); first > s.Applied()-10 {
		t.Errorf("the log begins at %d, so new entries were deleted", first)
	}

	_, end := s.log.bounds()
	s.propose(11, 20)
	if first := purgeLog(t, s.Replica); first != end+1 {
		t.Errorf("the log begins at %d, want %d", first, end+1)
	}

	for range 2 {
		if first := purgeLog(t, s.Replica); first != s.Applied()+1 {
			t.Errorf("the idle log begins at %d, want the entry after the last command, %d", first, s.Applied())
		}
	}

	s = openSingle(t, s.crash(), nil)
	s.expect(20)
	s.propose(21, 25)
	s.expect(25)
	s.close()
}

// A server that restarts between any two purges must still delete its entries.
func TestFirstPurgeDeletesEntriesOfEarlierRun(t *testing.T) {
	s := openSingle(t, storetest.NewDisk(), nil)
	s.propose(1, 10)

	s = openSingle(t, s.crash(), nil)
	defer s.close()
	s.expect(10)
	if first := purgeLog(t, s.Replica); first <= s.Applied() {
		t.Errorf("the log begins at %d, and still has command %d", first, s.Applied())
	}
}
