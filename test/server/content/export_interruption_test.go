package content_test

import (
	"bytes"
	"context"
	"io"
	"net"
	"net/http"
	"strings"
	"testing"
	"time"

	"ticketing/client"
	"ticketing/internal/importer/restore"
	"ticketing/test/testutil/testserver"
)

// socketBuffer is small, so that an export stalls early while its client does not read.
const socketBuffer = 32 << 10

type smallBufferListener struct{ *net.TCPListener }

func (l smallBufferListener) Accept() (net.Conn, error) {
	conn, err := l.AcceptTCP()
	if err != nil {
		return nil, err
	}
	return conn, conn.SetWriteBuffer(socketBuffer)
}

// stallExport starts an export and reads nothing of it. finish reads all that the server still sends.
func (s *exportSite) stallExport(by *client.Client, query string) (finish func() string) {
	transport := &http.Transport{DialContext: func(_ context.Context, network, address string) (net.Conn, error) {
		conn := must(net.Dial(network, address)).(*net.TCPConn)
		return conn, conn.SetReadBuffer(socketBuffer)
	}}
	req := must(http.NewRequestWithContext(s.ctx, "GET", s.URL+"/api/export"+query, nil))
	req.Header.Set("Authorization", "Bearer "+by.Token())
	resp := must(transport.RoundTrip(req))
	if resp.StatusCode != http.StatusOK {
		s.t.Errorf("the export has status %d", resp.StatusCode)
	}
	return func() string {
		defer resp.Body.Close()
		text, _ := io.ReadAll(resp.Body) // the server may cut the connection
		return string(text)
	}
}

func TestRunningExportIsInterrupted(t *testing.T) {
	t.Parallel()
	s, ln := &exportSite{t: t, ctx: t.Context()}, must(net.ListenTCP("tcp", &net.TCPAddr{IP: net.IPv4(127, 0, 0, 1)}))
	s.Site = testserver.StartOn(t, smallBufferListener{ln},
		func() time.Time { return time.Now().Add(time.Duration(s.ahead.Load())) })
	var blog bytes.Buffer
	must(0, generate(&blog, 2_000))
	must(restore.Send(s.ctx, s.store, &blog, restore.Options{}))
	lacks := func(t *testing.T, export string, parts ...string) {
		for _, part := range parts {
			if strings.Contains(export, part) {
				t.Errorf("the export contains %q", part)
			}
		}
	}

	t.Run("the caller loses their role", func(t *testing.T) {
		ann := s.signUp("Ann")
		setRole := func(role string) {
			must(s.Operator.SetSpaceMember(s.ctx, "blog", client.NewSpaceMember{Email: "ann@example.org", Role: role}))
		}
		setRole("operator")
		finish := s.stallExport(ann, "?space=blog")
		setRole("member")
		s.ahead.Add(int64(time.Second))
		lacks(t, finish(), "Comment 0 has", `"type":"end"`) // the oldest thread comes last
	})

	t.Run("a slug is reused", func(t *testing.T) {
		must(s.Operator.CreateSpace(s.ctx, "zoo", "The first zoo"))
		s.export(s.Operator, "zoo")
		finish := s.stallExport(s.Operator, "") // it stalls in the blog
		must(0, s.Operator.DeleteSpace(s.ctx, "zoo"))
		s.ahead.Add(int64(16 * time.Second))
		s.until("the slug", func() bool { return statusOf(s.Operator.CreateSpace(s.ctx, "zoo", "Another zoo")) == 0 })
		must(s.in("zoo", s.Operator).CreatePost(s.ctx, "", "Feeding times", "The llamas eat at noon."))
		must(0, s.Node.Services().Exports.AwaitCurrent(s.ctx))
		lacks(t, finish(), "Feeding times", `"type":"end"`)
		if statusOf(0, s.Operator.DeleteSpace(s.ctx, "zoo")) == 0 {
			t.Error("the new space counts as exported")
		}
	})
}
