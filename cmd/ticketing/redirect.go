package main

import (
	"bytes"
	"errors"
	"io"
	"log"
	"net"
	"net/http"
	"os"
	"os/signal"
	"syscall"
	"time"

	"ticketing/internal/connlimit"
	"ticketing/node"
)

// Each connection to the redirect listener carries one short request.
const (
	redirectConnections = 64
	// redirectLines bounds a header, because net/http keeps about 100 bytes for each field, however short.
	redirectLines = 128
)

// serveRedirect serves the plain HTTP redirect listener until it closes.
func serveRedirect(ln net.Listener, n *node.Node) error {
	s := &http.Server{
		Handler:        n.Redirect(),
		ReadTimeout:    5 * time.Second,
		WriteTimeout:   5 * time.Second,
		MaxHeaderBytes: 16 << 10,
		ErrorLog:       log.New(io.Discard, "", 0),
	} // the server would log only client errors
	s.SetKeepAlivesEnabled(false)
	err := s.Serve(shortRequests{connlimit.Listener(ln, redirectConnections)})
	if errors.Is(err, net.ErrClosed) {
		return nil
	}
	return err
}

// shortRequests is a listener whose connections can send only redirectLines lines.
type shortRequests struct{ net.Listener }

// Accept implements net.Listener.
func (l shortRequests) Accept() (net.Conn, error) {
	c, err := l.Listener.Accept()
	if err != nil {
		return nil, err
	}
	return &shortRequest{Conn: c}, nil
}

type shortRequest struct {
	net.Conn
	lines int
}

// Read implements net.Conn.
func (c *shortRequest) Read(b []byte) (int, error) {
	if c.lines > redirectLines {
		return 0, errors.New("the request has too many lines")
	}

	n, err := c.Conn.Read(b)
	c.lines += bytes.Count(b[:n], []byte("\n"))
	return n, err
}

// onHangup calls reload for every SIGHUP, until stop is called.
func onHangup(reload func()) (stop func()) {
	hangups := make(chan os.Signal, 1)
	signal.Notify(hangups, syscall.SIGHUP)
	ended := make(chan struct{})
	go func() {
		for {
			select {
			case <-hangups:
				reload()
			case <-ended:
				return
			}
		}
	}()
	return func() { signal.Stop(hangups); close(ended) }
}
