package cluster

import (
	"bytes"
	"compress/gzip"
	"context"
	"crypto/tls"
	"fmt"
	"io"
	"net"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"time"
)

// A slowClient is one way to make the server hold memory for a connection.
type slowClient struct {
	name    string
	address string // of the port; empty for the web interface
	raw     bool   // sends no TLS handshake of its own
	send    string
	ignores bool // never reads the response
}

// slowClients returns every kind that the server can meet.
func (s *smallSite) slowClients() []slowClient {
	head := func(line string, fields ...string) string {
		return line + " HTTP/1.1\r\nHost: " + s.host + "\r\n" + strings.Join(append(fields, ""), "\r\n")
	}
	get := func(path string, fields ...string) string { return head("GET "+path, fields...) + "\r\n" }
	post := func(path, body string, fields ...string) string {
		return head("POST "+path, append(fields, fmt.Sprint("Content-Length: ", len(body)))...) + "\r\n" + body
	}
	unfinished := func(request string) string { return request[:len(request)-1] }
	filler := func(n int) string { return strings.Repeat("x", n) }

	const (
		json = "Content-Type: application/json"
		form = "Content-Type: application/x-www-form-urlencoded"
	)
	kinds := []slowClient{
		{name: "silent", raw: true},
		{name: "unfinished header", send: head("GET /", "Cookie: "+filler(15_000))},
		{name: "thousands of fields", send: unfinished(post("/api/token", "{}", strings.Repeat("a:\r\n", 3500)+json))},
		{name: "unfinished fields", send: head("GET /", strings.Repeat("a:\r\n", 3500)+json)},
		{name: "pipelined fields", send: get("/healthz") + head("GET /", strings.Repeat("a:\r\n", 3500)+json)},
		{name: "thousands of parameters", send: get("/api/feed?" + strings.Repeat("a&", 7500)), ignores: true},
		{name: "small body", send: unfinished(post("/api/token", filler(4000), json))},
		{name: "body of 250 kB", send: unfinished(post("/api/token", filler(250_000), json))},
		{name: "body of 1 MB", send: unfinished(post("/api/token", filler(1_000_000), json))},
		{name: "chunked body",
			send: head("POST /api/token", "Transfer-Encoding: chunked") + "\r\nfffff\r\n" + filler(1e6)},
		{name: "form of many fields", send: post("/login", manyFields(), form, "Origin: "+s.URL), ignores: true},
		{name: "compressed body", ignores: true, send: post("/v1alpha1/batch", compressedBatch(),
			"Content-Type: multipart/mixed; boundary=b", "Content-Encoding: gzip")},
		{name: "unread list", send: get("/api/feed/" + s.longTopic + "?limit=100"), ignores: true},
		{name: "unread pages", send: strings.Repeat(get("/"), 2000), ignores: true},
		{name: "event stream", send: get("/api/events") + filler(200_000), ignores: true},
	}
	if s.clustered() {
		kinds = append(kinds,
			slowClient{name: "cluster port", address: s.direct, raw: true, send: unfinishedClientHello()})
	} else {
		kinds = append(kinds,
			slowClient{name: "member's upload", send: head("POST /api/images", "Authorization: Bearer "+s.intruder,
				"Content-Type: image/jpeg", "Content-Length: 10000000") + "\r\n" + filler(1_000_000)},
			slowClient{name: "unread image", send: get(s.image), ignores: true})
	}
	if s.redirect != "" {
		kinds = append(kinds,
			slowClient{name: "TLS handshake", raw: true, send: unfinishedClientHello()},
			slowClient{name: "TLS record", raw: true, send: unfinishedClientHello()[:16_000]},
			slowClient{name: "redirect port", address: s.redirect, raw: true,
				send: "GET / HTTP/1.1\r\n" + strings.NewReplacer("=", ":", "&", "\r\n").Replace(manyFields()[:12_000])})
	}
	return kinds
}

// slowClient returns the named kind.
func (s *smallSite) slowClient(name string) []slowClient {
	kinds := s.slowClients()
	i := slices.IndexFunc(kinds, func(kind slowClient) bool { return kind.name == name })
	return kinds[i : i+1]
}

func manyFields() string {
	var form strings.Builder
	for i := range 9000 {
		fmt.Fprintf(&form, "%x=&", i)
	}
	return form.String()
}

// compressedBatch returns a few kilobytes that inflate to a batch of the largest size.
func compressedBatch() string {
	part := "--b\r\nContent-Type: application/http\r\n\r\nPOST /v1alpha1/comments:analyze HTTP/1.1\r\n\r\n"
	var compressed bytes.Buffer
	w := gzip.NewWriter(&compressed)
	_, _ = io.WriteString(w, part+strings.Repeat(" ", 1_000_000)+"\r\n--b--\r\n")
	_ = w.Close()
	return compressed.String()
}

// unfinishedClientHello returns TLS records with all but the end of a message of the largest size.
func unfinishedClientHello() string {
	const recordHeader = "\x16\x03\x01\x40\x00" // a handshake record of 16 KiB
	record := recordHeader + strings.Repeat("\x00", 16<<10)
	return recordHeader + "\x01\x00\xff\xff" + record[len(recordHeader)+4:] + strings.Repeat(record, 3)
}

// A crowd holds connections of slow clients, and replaces each one that the server closes.
type crowd struct {
	opened atomic.Int64 // connections that have connected at least once
	stop   func()       // closes the connections, and returns when they are closed
}

// gather starts a crowd on loopback addresses that the site has not seen, so that its rate limits are unused.
func (s *smallSite) gather(kinds []slowClient, connections, addresses int) *crowd {
	s.crowds++
	network := s.crowds
	ctx, cancel := context.WithTimeout(s.t.Context(), 3*time.Minute)
	var running sync.WaitGroup
	c := &crowd{stop: func() {
		cancel()
		running.Wait()
	}}

	for i := range connections {
		from := &net.TCPAddr{IP: net.IPv4(127, network, 0, byte(1+i%addresses))}
		running.Go(func() {
			connected := sync.OnceFunc(func() { c.opened.Add(1) })
			for retry := time.Tick(time.Second); ctx.Err() == nil; {
				s.hold(ctx, kinds[i%len(kinds)], from, connected)
				select {
				case <-retry:
				case <-ctx.Done():
				}
			}
		})
	}
	return c
}

// hold makes one connection, and returns when the server has closed it or ctx ends.
func (s *smallSite) hold(ctx context.Context, kind slowClient, from *net.TCPAddr, connected func()) {
	address := kind.address
	if address == "" {
		address = s.host
	}
	tcp, err := (&net.Dialer{LocalAddr: from}).DialContext(ctx, "tcp", address)
	if err != nil {
		return
	}
	defer tcp.Close()
	defer context.AfterFunc(ctx, func() { tcp.Close() })()
	connected()

	_ = tcp.(*net.TCPConn).SetLinger(0)
	_ = tcp.(*net.TCPConn).SetWriteBuffer(64 << 10) // or the clients would use up the machine's socket memory
	nc := tcp
	if s.redirect != "" && !kind.raw {
		nc = tls.Client(tcp, &tls.Config{InsecureSkipVerify: true, CurvePreferences: []tls.CurveID{tls.X25519}})
	}

	// Without the limit, the reader would write a copy of the whole request at once.
	if _, err := io.Copy(nc, io.LimitReader(strings.NewReader(kind.send), int64(len(kind.send)))); err != nil {
		return
	}
	if !kind.ignores {
		_, _ = io.Copy(io.Discard, nc)
		return
	}

	// Only a write reveals that the server has closed the connection, and an empty one sends nothing.
	for probe := time.Tick(500 * time.Millisecond); err == nil; _, err = tcp.Write(nil) {
		<-probe
	}
}
