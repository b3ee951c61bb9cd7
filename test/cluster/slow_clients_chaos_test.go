//go:build chaos

package cluster

import (
	"bytes"
	"encoding/json"
	"fmt"
	"io"
	"strings"
	"testing"
	"time"

	"ticketing/client"
	"ticketing/domain"
	"ticketing/gateway/moderation"
	"ticketing/test/testutil/testimage"
)

func TestSlowClients(t *testing.T) {
	for _, capMiB := range []int{256, 448} {
		for _, scheme := range []string{"http", "https"} {
			t.Run(fmt.Sprintf("%d MiB/%s", capMiB, scheme), func(t *testing.T) {
				s := startStandaloneSite(t, capMiB, scheme == "https")
				if s.group == "" {
					t.Fatal("this test needs root, and a cgroup with the memory controller")
				}
				for _, addresses := range []int{1, 200} {
					t.Run(fmt.Sprint(addresses, " addresses"), func(t *testing.T) { testSlowClients(t, s, addresses) })
				}
			})
		}
	}
}

func TestSlowClientsOnTheClusterPort(t *testing.T) {
	for _, capMiB := range []int{256, 448} {
		t.Run(fmt.Sprint(capMiB, " MiB"), func(t *testing.T) {
			s := restartSmall(t, Start(t, Options{Nodes: 1, Shards: 4}).Nodes()[0], capMiB, true)
			for _, addresses := range []int{1, 200} {
				s.withstand(t, s.slowClient("cluster port"), addresses)
				s.withstand(t, s.slowClients(), addresses)
			}
		})
	}
}

func testSlowClients(t *testing.T, s *smallSite, addresses int) {
	kinds := s.slowClients()
	for i, kind := range kinds {
		t.Run(kind.name, func(t *testing.T) { s.withstand(t, kinds[i:i+1], addresses) })
		if !s.Running() {
			t.FailNow()
		}
	}
	t.Run("all at once", func(t *testing.T) {
		s.withstand(t, kinds, addresses, s.uploadSlowly, s.importRows, s.checkBatch)
	})
}

// uploadSlowly sends the largest image at 4 Mbit/s, which takes twice the read timeout.
func (s *smallSite) uploadSlowly() error {
	file := testimage.PhotoFile(1)
	file = append(file, make([]byte, domain.MaxImageBytes-len(file))...)
	body := &slowReader{Reader: bytes.NewReader(file), tick: time.Tick(32 * time.Millisecond)}
	return s.do(2*time.Minute, "POST", "/api/images", s.member, "image/jpeg", body, len(file))
}

// A slowReader returns 16 KiB for each tick.
type slowReader struct {
	io.Reader
	tick <-chan time.Time
}

func (r *slowReader) Read(b []byte) (int, error) {
	<-r.tick
	return r.Reader.Read(b[:min(len(b), 16<<10)])
}

// importRows sends nearly the 8 MiB that one request of an import can have.
func (s *smallSite) importRows() error {
	rows := []client.Row{
		{Type: "user", Key: "importer", Name: "Ivo"},
		{Type: "post", Key: "archive", Author: "importer", Title: "Archive", Body: "Old comments.", Status: "approved"},
	}
	for i := range 270 {
		rows = append(rows, client.Row{Type: "comment", Key: fmt.Sprint("old-", i), Author: "importer", Post: "archive",
			Status: "approved", Text: strings.Repeat("山", domain.MaxComment)})
	}

	var body bytes.Buffer
	for _, row := range rows {
		_ = json.NewEncoder(&body).Encode(row)
	}
	return s.do(2*time.Minute, "POST", "/api/import", s.operator, "application/x-ndjson", &body, body.Len())
}

// checkBatch sends the most items that one request to the Moderation API can have.
func (s *smallSite) checkBatch() error {
	items := make([]any, moderation.MaxBatch)
	for i := range items {
		items[i] = map[string]any{
			"id":     fmt.Sprint("line-", i),
			"author": map[string]string{"id": fmt.Sprint("player-", i)},
			"text":   strings.Repeat("Good game, see you tomorrow. ", 10),
		}
	}
	return s.post(2*time.Minute, "/api/spaces/game/judge/batch", s.operator, map[string]any{"items": items})
}
