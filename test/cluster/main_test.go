package cluster

import (
	"os"
	"testing"
)

func TestMain(m *testing.M) { os.Exit(Run(m)) }

// parallel marks a test as parallel, because clusters are mostly idle. Under "make chaos", which enforces timing
// limits, tests run one at a time.
func parallel(t *testing.T) {
	t.Helper()
	if !chaotic() {
		t.Parallel()
	}
}
