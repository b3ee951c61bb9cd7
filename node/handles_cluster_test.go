package node

import (
	"fmt"
	"sync"
	"sync/atomic"
	"testing"

	"ticketing/domain"
)

func TestHandlesAreUniqueAcrossNodes(t *testing.T) {
	nodes := three(t)
	distinctHandles(t, nodes[0], signUpJohns(t, nodes, 30))
	var winners atomic.Int32
	var all sync.WaitGroup
	for i, handle := range []string{"milo", "MILO", "m1l0", "rnilo", "mi_lo", "mllo"} {
		all.Go(func() {
			if _, err := signUpAs(t, nodes[i%3], fmt.Sprint("milo", i), handle); err == nil {
				winners.Add(1)
			} else if domain.KindOf(err) != domain.Invalid {
				t.Error(err)
			}
		})
	}
	if all.Wait(); winners.Load() != 1 {
		t.Errorf("%d accounts got look-alike handles", winners.Load())
	}
}
