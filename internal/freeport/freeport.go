// Package freeport finds free loopback ports for servers that start shortly afterward, such as cluster nodes that need
// each other's addresses in advance. It picks ports below the ephemeral range, because an outgoing connection could
// take an ephemeral port before the server binds it.
package freeport

import (
	"errors"
	"fmt"
	"net"
	"os"
	"sync/atomic"
)

// The range of ports to use, which is below the usual ephemeral range.
const first, last = 16_000, 32_000

var next atomic.Int64

// Listen opens a listener on a port that this process has not been given before.
func Listen() (net.Listener, error) {
	next.CompareAndSwap(0, int64(os.Getpid()*64))
	for range 1000 {
		ln, err := net.Listen("tcp", fmt.Sprintf("127.0.0.1:%d", first+next.Add(1)%(last-first)))
		if err == nil {
			return ln, nil
		}
	}
	return nil, errors.New("no port is free")
}

// Address returns a free loopback address as host:port.
func Address() (string, error) {
	ln, err := Listen()
	if err != nil {
		return "", err
	}
	return ln.Addr().String(), ln.Close()
}
