package edge

import (
	"bufio"
	"bytes"
	"errors"
	"fmt"
	"io"
	"math/rand/v2"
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

func TestSlowClientsOfAFileNeedNoReservation(t *testing.T) {
	data := make([]byte, downloadSize)
	_, _ = rand.NewChaCha8([32]byte{}).Read(data)
	send := func(c *Call) error {
		err := c.ReserveResponse(len(data))
		c.SendFile(data, bytes.NewReader(data))
		return err
	}
	refuse := func(c *Call) error { return errors.Join(send(c), NotFound()) }
	s := startSmallServer(t, func(c *Config) { c.WriteTimeout = time.Hour },
		Route{Method: "GET", Pattern: "/api/file", Handler: send},
		Route{Method: "GET", Pattern: "/api/refused", Handler: refuse})
	s.responses.downloads.lease = 0
	setGrace(s.responses.downloads, time.Hour)

	var begun []*http.Response
	for range 6 { // three times the client's share
		response, err := http.ReadResponse(bufio.NewReader(s.send("203.0.113.1", "GET /api/file", "\r\n")), nil)
		if err != nil {
			t.Fatal(err)
		}
		begun = append(begun, response)
	}
	for _, response := range begun {
		if got, err := io.ReadAll(response.Body); err != nil || !bytes.Equal(got, data) {
			t.Errorf("the response has %d bytes: %v", len(got), err)
		}
	}

	if got := s.want(s.send("203.0.113.1", "GET /api/refused", "\r\n"), http.StatusNotFound); len(got) > 1000 {
		t.Error("the file replaces an error")
	}
}

func TestResponseMayTakeLongerThanTheWriteTimeout(t *testing.T) {
	g := newEdge(Config{Dev: true, WriteTimeout: time.Minute})
	type paced struct {
		name    string
		pause   time.Duration // the longest that the client may make
		respond func(*fasthttp.RequestCtx, *conn)
	}
	for _, tc := range []paced{
		{"a list", time.Minute, func(_ *fasthttp.RequestCtx, c *conn) { c.request.response = new(reservation) }},
		{"a file", time.Minute, func(_ *fasthttp.RequestCtx, c *conn) { c.request.file = new(fileBody) }},
		{"an export", downloadPause, func(ctx *fasthttp.RequestCtx, _ *conn) { ctx.SetBodyStream(http.NoBody, -1) }},
	} {
		synctest.Test(t, func(t *testing.T) {
			for _, pause := range []time.Duration{tc.pause - time.Second, tc.pause + time.Second} {
				ours, theirs := net.Pipe()
				ctx, c := new(fasthttp.RequestCtx), newConn(ours)
				tc.respond(ctx, c)
				g.paceResponse(ctx, c)
				go func() {
					for err := error(nil); err == nil; _, err = theirs.Read(make([]byte, writePiece)) {
						<-time.After(pause)
					}
				}()

				if _, err := c.Write(make([]byte, 10*writePiece)); (err == nil) != (pause < tc.pause) {
					t.Errorf("%s with pauses of %v: %v", tc.name, pause, err)
				}
				ours.Close()
				<-time.After(pause)
			}
		})
	}
}
