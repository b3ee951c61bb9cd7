package integrations_test

import (
	"bufio"
	"bytes"
	"fmt"
	"io"
	"net"
	"net/http"
	"net/http/httptest"
	"slices"
	"strings"
	"sync"
	"testing"

	"ticketing/gateway/edge"
	"ticketing/test/testutil/assert"
	"ticketing/test/testutil/testimage"
	"ticketing/test/testutil/testserver"
)

// pendingRequest is a request to /judge whose body the test sends itself.
type pendingRequest struct {
	net.Conn
	responses *bufio.Reader
}

func announceBody(s *testserver.Site, token string, length int, headers string) pendingRequest {
	host := strings.TrimPrefix(s.URL, "http://")
	c := must(net.Dial("tcp", host))
	s.T.Cleanup(func() { _ = c.Close() })
	must(fmt.Fprintf(c, "POST /api/spaces/chess/judge HTTP/1.1\r\nHost: %s\r\nAuthorization: Bearer %s\r\n"+
		"Content-Type: application/json\r\nContent-Length: %d\r\n%s\r\n", host, token, length, headers))
	return pendingRequest{c, bufio.NewReader(c)}
}

func (r pendingRequest) status() int {
	response := must(http.ReadResponse(r.responses, nil))
	defer response.Body.Close()
	return response.StatusCode
}

func awaitReservedBytes(s *testserver.Site, size int) {
	s.T.Helper()
	want := fmt.Sprintf("\nticketing_http_large_body_bytes %g\n", float64(size))
	s.Until(fmt.Sprint(size, " bytes are reserved"), func() bool {
		metrics := httptest.NewRecorder()
		s.Node.Metrics().ServeHTTP(metrics, httptest.NewRequest("GET", "/metrics", nil))
		return strings.Contains(metrics.Body.String(), want)
	})
}

// paddedItem is the body of a check whose small image is followed by padding.
func paddedItem(padding int) []byte {
	return []byte(imageCheck(testserver.FileJSON(slices.Concat(testimage.PhotoFile(1), make([]byte, padding)))))
}

func TestLargeBodiesAreRefusedUnread(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t, testserver.WithSpaces("chess"))
	key := s.Key("chess", "judge").Key

	for _, headers := range []string{"", "Expect: 100-continue\r\n"} {
		assert.Equal(t, "no key, another scope, too large "+headers, []int{
			announceBody(s, "wrong", 2<<20, headers).status(),
			announceBody(s, s.Key("chess", "events").Key, 2<<20, headers).status(),
			announceBody(s, key, edge.ImageJSONLimit+1, headers).status(),
		}, []int{401, 403, 413})
	}
	awaitReservedBytes(s, 0)
}

func TestLargeBodiesWaitForSpace(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t, testserver.WithSpaces("chess"))
	key := s.Key("chess", "judge").Key
	body := paddedItem(2 << 20)
	stalled := []pendingRequest{announceBody(s, key, 48<<20, ""), announceBody(s, key, 48<<20, "")}
	awaitReservedBytes(s, 96<<20)

	waiting := announceBody(s, key, len(body), "Expect: 100-continue\r\n")

	// Small bodies and sessions do not wait.
	s.Do(key, "POST", "/api/spaces/chess/judge", testserver.StatelessJSON(`"text":"Hello."`)).Want(200)
	assert.Equal(t, "a session meanwhile", s.Judge("chess", string(body)).Status, 200)

	must(0, stalled[0].Close())
	assert.Equal(t, "after a client has gone", waiting.status(), 100)

	must(waiting.Write(body))
	assert.Equal(t, "the verdict", waiting.status(), 200)

	must(0, stalled[1].Close())
	awaitReservedBytes(s, 0)
}

// streamBody posts a body to /judge. If the length is -1, the body is chunked.
func streamBody(s *testserver.Site, key string, body io.Reader, length int) int {
	request := must(http.NewRequestWithContext(s.Ctx, "POST", s.URL+"/api/spaces/chess/judge", body))
	request.ContentLength = int64(length)
	request.Header = http.Header{"Authorization": {"Bearer " + key}, "Content-Type": {"application/json"}}
	response := must(http.DefaultClient.Do(request))
	defer response.Body.Close()
	return response.StatusCode
}

func TestLargeBodiesWithoutLength(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t, testserver.WithSpaces("chess"))
	key := s.Key("chess", "judge").Key
	for padding, want := range map[int]int{0: 200, 3 << 20: 200, 13 << 20: 413} {
		assert.Equal(t, fmt.Sprint(padding), streamBody(s, key, bytes.NewReader(paddedItem(padding)), -1), want)
	}
	awaitReservedBytes(s, 0)
}

func TestLargeBodiesFromSessions(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t, testserver.WithSpaces("chess"))
	body := paddedItem(2 << 20)
	for role, want := range map[string]int{"moderator": 200, "member": 403} {
		m := s.MemberOf("A"+role, role, "chess")
		assert.Equal(t, role, streamBody(s, m.Token(), bytes.NewReader(body), len(body)), want)
	}
}

func TestMoreLargeBodiesThanTheBudget(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t, testserver.WithSpaces("chess"))
	key := s.Key("chess", "judge").Key
	body := paddedItem(9 << 20)
	s.DisableBarrier()

	var all sync.WaitGroup
	for range 12 {
		all.Go(func() { assert.Equal(t, "status", streamBody(s, key, bytes.NewReader(body), len(body)), 200) })
	}

	all.Wait()
	awaitReservedBytes(s, 0)
}
