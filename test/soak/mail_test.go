//go:build linux && amd64

package soak

import (
	"cmp"
	"net"
	"sync"
	"sync/atomic"
	"testing"

	"golang.org/x/sys/unix"

	"ticketing/test/testutil/mailtest"
	"ticketing/test/testutil/poll"
)

// A mailServer knows whether a node is waiting for it.
//
// Such a node looks idle, and a step of the clock would make its connection time out. The node would then count the
// whole step, which can be a week, as an email outage, and would postpone the deletion of spam by as much.
type mailServer struct {
	*mailtest.Server
	t        *testing.T
	listener *countingListener
}

func startMailServer(t *testing.T) *mailServer {
	loopback := net.IPv4(127, 0, 0, 1)
	tcp, err := net.ListenTCP("tcp", &net.TCPAddr{IP: loopback})
	if err != nil {
		t.Fatal(err)
	}

	listener := &countingListener{TCPListener: tcp}
	return &mailServer{mailtest.NewOn(t, mailtest.Plain, listener, loopback.String()), t, listener}
}

// busy reports whether a connection is open, even if the server has not accepted it yet.
func (m *mailServer) busy() bool {
	queued, err := m.listener.queued()
	if err != nil {
		m.t.Fatal(err)
	}
	return queued > 0 || m.listener.open.Load() > 0
}

type countingListener struct {
	*net.TCPListener
	open atomic.Int32 // the accepted connections that have not been closed
}

func (l *countingListener) Accept() (net.Conn, error) {
	conn, err := l.TCPListener.Accept()
	if err != nil {
		return nil, err
	}

	l.open.Add(1)
	return &countedConn{conn, sync.OnceFunc(func() { l.open.Add(-1) })}, nil
}

// queued returns the length of the accept queue, which Linux reports in the field for unacknowledged segments.
func (l *countingListener) queued() (uint32, error) {
	socket, err := l.SyscallConn()
	if err != nil {
		return 0, err
	}

	info := new(unix.TCPInfo)
	var infoErr error
	err = socket.Control(func(fd uintptr) {
		info, infoErr = unix.GetsockoptTCPInfo(int(fd), unix.IPPROTO_TCP, unix.TCP_INFO)
	})
	return info.Unacked, cmp.Or(err, infoErr)
}

type countedConn struct {
	net.Conn
	closed func()
}

func (c *countedConn) Close() error {
	defer c.closed()
	return c.Conn.Close()
}

func TestMailServerIsBusyFromTheHandshakeToTheClose(t *testing.T) {
	tcp, err := net.ListenTCP("tcp", &net.TCPAddr{IP: net.IPv4(127, 0, 0, 1)})
	if err != nil {
		t.Fatal(err)
	}
	defer tcp.Close()
	m := &mailServer{t: t, listener: &countingListener{TCPListener: tcp}}

	client, err := net.Dial("tcp", tcp.Addr().String())
	if err != nil {
		t.Fatal(err)
	}
	defer client.Close()
	poll.Until(t, "the queued connection counts", m.busy)

	conn, err := m.listener.Accept()
	if err != nil {
		t.Fatal(err)
	}
	if !m.busy() {
		t.Error("the accepted connection does not count")
	}

	_ = conn.Close()
	_ = conn.Close()
	if m.busy() || m.listener.open.Load() != 0 {
		t.Errorf("%d connections count after the close", m.listener.open.Load())
	}
}
