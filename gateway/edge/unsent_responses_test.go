package edge

import (
	"fmt"
	"net"
	"net/http"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/valyala/fasthttp"
)

// downloadSize is half of a client's share on a smallServer, and more than the sockets hold.
const downloadSize = 4 << 20

func TestUnreadResponsesShareABudget(t *testing.T) {
	for name, knowsSize := range map[string]bool{"built first": false, "reserved first": true} {
		t.Run(name, func(t *testing.T) {
			var built atomic.Int32
			download := func(c *Call) error {
				if knowsSize {
					if err := c.ReserveResponse(downloadSize); err != nil {
						return err
					}
				}
				built.Add(1)
				c.Send(http.StatusOK, make([]byte, downloadSize))
				return nil
			}
			s := startSmallServer(t, func(c *Config) { c.WriteTimeout = time.Hour },
				Route{Method: "GET", Pattern: "/api/download", Handler: download})
			downloads := s.responses.downloads
			downloads.lease = 0
			setGrace(downloads, time.Hour)
			get := func(client string) net.Conn {
				nc := s.send(client, "GET /api/download", "\r\n")
				_ = nc.(*net.TCPConn).SetReadBuffer(256 << 10)
				return nc
			}

			var unread []net.Conn
			for i := range 3 {
				unread = append(unread, get("203.0.113.1"))
				s.await(downloads, min(i+1, 2), i/2)
			}
			if knowsSize && built.Load() > 2 {
				t.Error("a response is built before it has room")
			}
			s.want(get("203.0.113.2"), http.StatusOK)

			// The request that waits gets its whole response once the client has read another.
			for _, nc := range unread {
				if got := s.want(nc, http.StatusOK); len(got) != downloadSize {
					t.Errorf("the response has %d bytes", len(got))
				}
			}
			s.await(downloads, 0, 0)

			for i := range 4 {
				get(fmt.Sprint("203.0.113.", i))
				s.await(downloads, i+1, 0)
			}
			patient := get("198.51.100.1")
			s.await(downloads, 4, 1)
			setGrace(downloads, time.Millisecond)
			s.want(patient, http.StatusOK)
		})
	}
}

func TestResponseMayTakeLongerThanTheWriteTimeout(t *testing.T) {
	g := newEdge(Config{Dev: true, WriteTimeout: time.Minute})
	synctest.Test(t, func(t *testing.T) {
		for pause, complete := range map[time.Duration]bool{59 * time.Second: true, 61 * time.Second: false} {
			ours, theirs := net.Pipe()
			c := newConn(ours)
			c.request.response = &reservation{budget: g.responses.downloads}
			g.paceResponse(new(fasthttp.RequestCtx), c)
			go func() {
				for err := error(nil); err == nil; _, err = theirs.Read(make([]byte, writePiece)) {
					<-time.After(pause)
				}
			}()

			if _, err := c.Write(make([]byte, 10*writePiece)); (err == nil) != complete {
				t.Errorf("with pauses of %v: %v", pause, err)
			}
			ours.Close()
			<-time.After(pause)
		}
	})
}
