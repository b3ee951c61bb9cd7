package replica

import (
	"testing"

	"ticketing/test/testutil/storetest"
)

// A shard without any keys can be sent as a snapshot, which a new replica needs once the log is compacted.
func TestSnapshotOfEmptyShard(t *testing.T) {
	for name, tables := range forms {
		t.Run(name, func(t *testing.T) {
			stream, index := contentOf(t, 0, tables)
			s := learner(t, storetest.NewDisk(), nil)
			defer s.close()

			if err := s.install(stream, index); err != nil {
				t.Fatal(err)
			}
			s.expect(0)
		})
	}
}
