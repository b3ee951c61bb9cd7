package node

import (
	"sync"
	"testing"

	"ticketing/test/testutil/cleanup"
)

// TestSetupLinkOfCluster: nodes that start together learn only from a majority that there is no operator. Each has a link then.
func TestSetupLinkOfCluster(t *testing.T) {
	t.Parallel()
	nodes := three(t)
	for _, n := range nodes {
		closeNode(t, n)
	}
	var wg sync.WaitGroup
	for _, n := range nodes {
		wg.Go(func() {
			again, err := Open(t.Context(), n.cfg, Options{compiler: compiler(), Log: n.log, Fatal: func(err error) { t.Error(err) }})
			if err != nil {
				t.Error(err)
				return
			}
			cleanup.Add(t, func() { closeNode(t, again) })
			if again.SetupLink(t.Context(), "http://x") == "" {
				t.Errorf("%s has no link", n.name)
			}
		})
	}
	wg.Wait()
}
