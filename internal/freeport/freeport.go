// Package freeport finds free loopback ports for servers that start shortly afterward, such as cluster nodes that need
// each other's addresses in advance, or that stop and start again.
//
// It picks ports below the ephemeral range, because an outgoing connection or a listener on port 0 could take an
// ephemeral port while the server does not hold it. Each port stays reserved until the process ends, so that no other
// process gets it from this package.
package freeport

import (
	"errors"
	"net"
	"os"
	"sync"
)

// The range of ports to use, which is below the usual ephemeral range.
const first, last = 16_000, 32_000

// reservations keeps the reserving sockets reachable, because the garbage collector would close them.
var reservations sync.Map

// Listen opens a listener on a port that no running process has been given before.
func Listen() (net.Listener, error) {
	return listenFrom(os.Getpid() * 64)
}

// listenFrom tries the even ports of the range, starting at an offset. A UDP socket on the next odd port is the
// reservation, because a server such as Caddy also binds UDP on its own port.
func listenFrom(offset int) (net.Listener, error) {
	loopback := net.IPv4(127, 0, 0, 1)
	for i := range (last - first) / 2 {
		port := first + (2*(offset+i))%(last-first)
		reservation, err := net.ListenUDP("udp", &net.UDPAddr{IP: loopback, Port: port + 1})
		if err != nil {
			continue
		}

		ln, err := net.ListenTCP("tcp", &net.TCPAddr{IP: loopback, Port: port})
		if err != nil {
			_ = reservation.Close()
			continue
		}

		reservations.Store(port, reservation)
		return ln, nil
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
