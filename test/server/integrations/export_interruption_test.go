package integrations_test

import (
	"bytes"
	"context"
	"io"
	"net"
	"net/http"
	"testing"
	"time"

	"ticketing/domain"
	"ticketing/internal/importer/restore"
	"ticketing/test/testutil/assert"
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
func stallExport(s *testserver.Site, by testserver.Caller, query string) (finish func() string) {
	transport := &http.Transport{DialContext: func(_ context.Context, network, address string) (net.Conn, error) {
		conn := must(net.Dial(network, address)).(*net.TCPConn)
		return conn, conn.SetReadBuffer(socketBuffer)
	}}
	req := must(http.NewRequestWithContext(s.Ctx, "GET", s.URL+"/api/export"+query, nil))
	req.Header.Set("Authorization", "Bearer "+by.Token())
	resp := must(transport.RoundTrip(req))
	if resp.StatusCode != http.StatusOK {
		s.T.Errorf("the export has status %d", resp.StatusCode)
	}
	return func() string {
		defer resp.Body.Close()
		text, _ := io.ReadAll(resp.Body) // the server may cut the connection
		return string(text)
	}
}

func TestRunningExportIsInterrupted(t *testing.T) {
	t.Parallel()
	ln := must(net.ListenTCP("tcp", &net.TCPAddr{IP: net.IPv4(127, 0, 0, 1)}))
	s := testserver.Start(t, testserver.WithListener(smallBufferListener{ln}))

	var blog bytes.Buffer
	must(0, generateExport(&blog, 2_000))
	must(restore.Send(s.Ctx, recordSink(s, domain.ID{}), &blog, restore.Options{}))

	t.Run("the caller loses their role", func(t *testing.T) {
		s := s.For(t)
		ann := s.Member("Ann")
		s.Join(ann, "operator", "blog")
		finish := stallExport(s, ann, "?space=blog")
		s.Join(ann, "member", "blog")
		s.Advance(time.Second)
		assert.Lacks(t, "the export", finish(), "Comment 0 has", `"type":"end"`) // the oldest thread comes last
	})

	t.Run("a slug is reused", func(t *testing.T) {
		s := s.For(t)
		must(s.Operator.CreateSpace(s.Ctx, "zoo", "The first zoo"))
		exportOf(s, "zoo")
		finish := stallExport(s, s.Operator, "") // it stalls in the blog
		must(0, s.Operator.DeleteSpace(s.Ctx, "zoo"))
		s.Advance(16 * time.Second)
		s.Until("the slug is free", func() bool {
			return testserver.StatusOf(s.Operator.CreateSpace(s.Ctx, "zoo", "Another zoo")) == 200
		})
		must(s.In("zoo", s.Operator).CreatePost(s.Ctx, "", "Feeding times", "The llamas eat at noon."))
		must(0, s.Node.Services().Exports.AwaitCurrent(s.Ctx))
		assert.Lacks(t, "the export", finish(), "Feeding times", `"type":"end"`)
		if testserver.StatusOf(0, s.Operator.DeleteSpace(s.Ctx, "zoo")) == 200 {
			t.Error("the new space counts as exported")
		}
	})
}
