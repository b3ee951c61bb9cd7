package gateway

import (
	"archive/tar"
	"bytes"
	"context"
	"errors"
	"fmt"
	"io"
	"net"
	"strings"
	"testing"
	"time"

	"ticketing/domain"
	"ticketing/gateway/edge"
)

// dummyBackups writes dummy backups, and reports when one is closed.
type dummyBackups struct {
	edge.Backups
	edge.Backup
	begin, write error
	recipient    string
	closed       chan struct{}
	life         context.Context
	size         int // of what is in it
}

func newDummyBackups(s *site) *dummyBackups {
	return &dummyBackups{Backups: s.node.Backups, closed: make(chan struct{}, 1), life: s.t.Context(), size: 11 << 17}
}

func (m *dummyBackups) Context() context.Context { return m.life }

func (m *dummyBackups) BeginBackup(_ context.Context, recipient string) (edge.Backup, error) {
	m.recipient = recipient
	if m.begin != nil {
		return nil, m.begin
	}
	return m, nil
}

func (m *dummyBackups) WriteTar(w io.Writer) error {
	t := tar.NewWriter(w)
	data := bytes.Repeat([]byte("all of it. "), m.size/11)
	err := errors.Join(t.WriteHeader(&tar.Header{Name: "file", Size: int64(len(data))}), func() error {
		_, err := io.Copy(struct{ io.Writer }{t}, struct{ io.Reader }{bytes.NewReader(data)})
		return err
	}(), m.write)
	if err != nil {
		return err
	}
	return t.Close()
}

func (m *dummyBackups) Close() { m.closed <- struct{}{} }

// A node that stops does not wait for a client that reads nothing of its backup, and an operator whose account is disabled meanwhile does not get
// the rest.
func TestBackupIsCutOff(t *testing.T) {
	t.Parallel()
	for name, end := range map[string]func(s *site, stop func(), op *client){
		"the node stops":          func(_ *site, stop func(), _ *client) { stop() },
		"the account is disabled": func(s *site, _ func(), op *client) { s.g.edge.Revoke(op.user, domain.ID{}, s.clock.now()) },
		"the role is taken":       func(s *site, _ func(), op *client) { s.g.edge.RoleChanged(op.user) },
	} {
		t.Run(name, func(t *testing.T) {
			s := newSite(t)
			m := newDummyBackups(s)
			m.size = 64 << 20 // more than sockets hold
			life, stop := context.WithCancel(t.Context())
			defer stop()
			m.life, s.g.edge.Services.Backups = life, m
			op := s.signedIn("op", domain.RoleOperator)
			nc, err := net.Dial("tcp", s.addr)
			if err != nil {
				t.Fatal(err)
			}
			defer nc.Close()
			if err := nc.(*net.TCPConn).SetReadBuffer(4 << 10); err != nil { // a system may give a socket more room than any backup of a test
				t.Fatal(err)
			}
			if _, err := fmt.Fprintf(nc, "GET /api/backup HTTP/1.1\r\nHost: %s\r\nCookie: session=%s\r\n\r\n", s.addr, op.cookie); err != nil {
				t.Fatal(err)
			}
			if _, err := io.ReadFull(nc, make([]byte, 12)); err != nil {
				t.Fatal(err)
			}
			end(s, stop, op)
			<-m.closed
		})
	}
}

func TestBackup(t *testing.T) {
	t.Parallel()
	s := newSite(t)
	m := newDummyBackups(s)
	s.g.edge.Services.Backups = m
	op := s.signedIn("op", domain.RoleOperator)
	s.anonymous().do("GET", "/api/backup", "").want(401)
	s.signedIn("ann", domain.RoleUser).do("GET", "/api/backup", "").want(403)
	s.signedIn("mod", domain.RoleModerator).do("GET", "/api/backup", "").want(403)
	a := op.do("GET", "/api/backup?keys=age1x", "").want(200)
	<-m.closed
	r := tar.NewReader(bytes.NewReader(a.Body))
	h, err := r.Next()
	if err != nil || h.Size != 11<<17 {
		t.Fatalf("%+v, %v", h, err)
	}
	if _, err := io.Copy(io.Discard, r); err != nil {
		t.Error(err)
	}
	if m.recipient != "age1x" || a.Header.Get("Content-Type") != "application/x-tar" {
		t.Errorf("%q, %v", m.recipient, a.Header)
	}
	if !strings.Contains(s.logs.String(), "backup made") {
		t.Error("nobody will know that everything was copied")
	}
	m.write = errors.New("a shard is gone")
	a = op.do("GET", "/api/backup", "").want(200)
	<-m.closed
	r = tar.NewReader(bytes.NewReader(a.Body))
	_, _ = r.Next()
	if strings.HasSuffix(string(a.Body), strings.Repeat("\x00", 1024)) {
		t.Error("a backup that broke off has an end")
	}
	logs := s.logs.String()
	if strings.Count(logs, "backup started") != 2 || strings.Count(logs, "backup made") != 1 {
		t.Errorf("after one complete and one interrupted backup, the log is:\n%s", logs)
	}
	m.begin = domain.Errorf(domain.Unavailable, "A shard has no leader.")
	if a := op.do("GET", "/api/backup", "").want(503); a.Header.Get("Retry-After") == "" {
		t.Error("nobody says when to come back")
	}
	m.begin = domain.InvalidField("keys", "This is no recipient.")
	op.do("GET", "/api/backup?keys=x", "").want(400)
	s.clock.advance(provenLife + time.Minute)
	op.do("GET", "/api/backup", "").want(401)
}
