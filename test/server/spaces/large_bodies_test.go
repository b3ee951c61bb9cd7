package spaces_test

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
)

// rawRequest is a request to /judge whose body the test sends itself.
type rawRequest struct {
	net.Conn
	responses *bufio.Reader
}

func (s *site) announce(token string, length int, headers string) rawRequest {
	host := strings.TrimPrefix(s.URL, "http://")
	c := must(net.Dial("tcp", host))
	s.t.Cleanup(func() { _ = c.Close() })
	must(fmt.Fprintf(c, "POST /api/spaces/chess/judge HTTP/1.1\r\nHost: %s\r\nAuthorization: Bearer %s\r\n"+
		"Content-Type: application/json\r\nContent-Length: %d\r\n%s\r\n", host, token, length, headers))
	return rawRequest{c, bufio.NewReader(c)}
}

func (r rawRequest) status() int {
	response := must(http.ReadResponse(r.responses, nil))
	defer response.Body.Close()
	return response.StatusCode
}

func (s *site) untilReserved(size int) {
	s.t.Helper()
	s.until(fmt.Sprint(size, " bytes are reserved"), func() bool {
		metrics := httptest.NewRecorder()
		s.Node.Metrics().ServeHTTP(metrics, httptest.NewRequest("GET", "/metrics", nil))
		return strings.Contains(metrics.Body.String(), fmt.Sprintf("\nticketing_http_large_body_bytes %g\n", float64(size)))
	})
}

// paddedItem is the body of a check whose small image is followed by padding.
func paddedItem(padding int) []byte {
	return []byte(stateless(withImages(asFile(slices.Concat(photoFile(1), make([]byte, padding))))))
}

func TestLargeBodiesAreRefusedUnread(t *testing.T) {
	t.Parallel()
	s := newSite(t)
	key := s.key("chess", "judge").Key
	for _, headers := range []string{"", "Expect: 100-continue\r\n"} {
		s.equal("no key, another scope, too large "+headers, []int{
			s.announce("wrong", 2<<20, headers).status(),
			s.announce(s.key("chess", "events").Key, 2<<20, headers).status(),
			s.announce(key, edge.ImageJSONLimit+1, headers).status(),
		}, "[401 403 413]")
	}
	s.untilReserved(0)
}

func TestLargeBodiesWaitForSpace(t *testing.T) {
	t.Parallel()
	s := newSite(t)
	key, body := s.key("chess", "judge").Key, paddedItem(2<<20)
	stalled := []rawRequest{s.announce(key, 48<<20, ""), s.announce(key, 48<<20, "")}
	s.untilReserved(96 << 20)
	waiting := s.announce(key, len(body), "Expect: 100-continue\r\n")
	status, _ := s.request(key, "POST", "/api/spaces/chess/judge", stateless(`"text":"Hello."`))
	s.equal("a text meanwhile", status, 200)
	s.equal("a session meanwhile", s.judge("judge", string(body)).Status, 200)

	must(0, stalled[0].Close())
	s.equal("after a client has gone", waiting.status(), 100)
	must(waiting.Write(body))
	s.equal("the verdict", waiting.status(), 200)
	must(0, stalled[1].Close())
	s.untilReserved(0)
}

// send posts a body to /judge. If the length is -1, the body is chunked.
func (s *site) send(key string, body io.Reader, length int) int {
	request := must(http.NewRequestWithContext(s.ctx, "POST", s.URL+"/api/spaces/chess/judge", body))
	request.ContentLength = int64(length)
	request.Header = http.Header{"Authorization": {"Bearer " + key}, "Content-Type": {"application/json"}}
	response := must(http.DefaultClient.Do(request))
	defer response.Body.Close()
	return response.StatusCode
}

func TestLargeBodiesWithoutLength(t *testing.T) {
	t.Parallel()
	s := newSite(t)
	key := s.key("chess", "judge").Key
	for padding, want := range map[int]int{0: 200, 3 << 20: 200, 13 << 20: 413} {
		s.equal(fmt.Sprint(padding), s.send(key, bytes.NewReader(paddedItem(padding)), -1), want)
	}
	s.untilReserved(0)
}

func TestLargeBodiesFromSessions(t *testing.T) {
	t.Parallel()
	s := newSite(t)
	body := paddedItem(2 << 20)
	for role, want := range map[string]int{"moderator": 200, "member": 403} {
		s.equal(role, s.send(s.person("A"+role, role, "chess").Token(), bytes.NewReader(body), len(body)), want)
	}
}

func TestMoreLargeBodiesThanTheBudget(t *testing.T) {
	t.Parallel()
	s := newSite(t)
	key, body := s.key("chess", "judge").Key, paddedItem(9<<20)
	s.DisableBarrier()
	var all sync.WaitGroup
	for range 12 {
		all.Go(func() { s.equal("status", s.send(key, bytes.NewReader(body), len(body)), 200) })
	}
	all.Wait()
	s.untilReserved(0)
}
