package freeport

import (
	"net"
	"runtime"
	"testing"
)

// Two processes can start their search at the same port, and the first one's server may be stopped at that time.
func TestClosedPortIsNotGivenOutAgain(t *testing.T) {
	given := map[int]bool{}
	for range 20 {
		ln, err := listenFrom(7)
		if err != nil {
			t.Fatal(err)
		}
		if err := ln.Close(); err != nil {
			t.Fatal(err)
		}
		runtime.GC()

		port := ln.Addr().(*net.TCPAddr).Port
		if given[port] || port < first || port >= last {
			t.Fatalf("got port %d after %v", port, given)
		}
		given[port] = true
	}
}
