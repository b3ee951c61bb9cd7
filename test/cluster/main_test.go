package cluster

import (
	"os"
	"testing"
)

func TestMain(m *testing.M) { os.Exit(Run(m)) }

// parallel lets a test run beside others: clusters mostly wait. In make chaos, where limits of time count, each has the
// machine for itself.
func parallel(t *testing.T) {
	t.Helper()
	if !chaotic() {
		t.Parallel()
	}
}
