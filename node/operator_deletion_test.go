package node

import (
	"testing"

	"github.com/cockroachdb/pebble/v2/vfs"

	"ticketing/client"
	"ticketing/domain"
)

func TestDeletingAPersonNeedsTheUpgrade(t *testing.T) {
	t.Parallel()
	fs := vfs.NewMem()
	closeNode(t, program{newest: domain.Format8}.open(t, fs))
	n := program{newest: domain.Format9}.open(t, fs)
	defer closeNode(t, n)

	s := newErasureScenario(t, n, 1)
	imported, err := s.api.Import(t.Context(), []client.Row{{Type: "user", Key: "robin", Name: "Robin"}})
	if err != nil {
		t.Fatal(err)
	}
	check := func(want int) {
		err := s.api.DeletePerson(t.Context(), imported[0].ID, client.PersonDeletion{})
		if statusOfError(err) != want {
			t.Errorf("in format %d: got %v, want the error status %d", n.Format(), err, want)
		}
	}

	check(409)
	raised(t, n, domain.Format9)
	check(0)
}
