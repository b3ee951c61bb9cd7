//go:build chaos

package cluster

import (
	"bytes"
	"fmt"
	"net/http"
	"strings"
	"testing"

	"ticketing/internal/importer/upload"
)

// submitForm submits a page's form as the operator, on any node.
func (c *Cluster) submitForm(t *testing.T, page string, text []byte, fields map[string]string) (next string) {
	next, err := submitForm(t, c.anyLive(), page, text, fields)
	if err != nil {
		t.Fatal(err)
	}
	return next
}

func (c *Cluster) uploadCSV(t *testing.T, text []byte) (id string) {
	return c.submitForm(t, "/admin/imports", text, map[string]string{"format": "csv"})
}

// importRecord returns an import's JSON, or nil during a failover.
func (c *Cluster) importRecord(t *testing.T, id string) map[string]any {
	r, err := c.Operator().Do(t.Context(), c.anyLive(), "GET", "/api/imports/"+id, nil)
	if err != nil || r.Status != http.StatusOK {
		return nil
	}
	return r.Body
}

// The preview of this file reads for several seconds without progress. Its node is stopped three times, which does not
// count, and then killed three times.
func TestImportFailsAfterThreeKills(t *testing.T) {
	c := Start(t, Options{Shards: 1})
	id := c.uploadCSV(t, append([]byte("title,text\n"), bytes.Repeat([]byte("\n"), 127<<20)...))
	claimed := c.importRecord(t, id)["createdAt"]
	for i := range 6 {
		c.until("a node has claimed the job", func() bool {
			im := c.importRecord(t, id)
			if im != nil && im["state"] != "previewing" {
				t.Fatalf("after %d restarts: %v", i, im)
			}
			if im == nil || im["updatedAt"] == claimed {
				return false
			}
			claimed = im["updatedAt"]
			return true
		})
		victim := c.Leader("control", 0)
		if i < 3 {
			victim.Stop()
		} else {
			victim.Kill()
		}
		victim.Start()
		victim.WaitReady()
	}
	c.until("the preview has ended", func() bool { return c.importRecord(t, id)["state"] == "ready" })
	if im := c.importRecord(t, id); !strings.Contains(fmt.Sprint(im["error"]), "3 times without progress") {
		t.Errorf("the import is %v", im)
	}
}

// The node that runs an import is killed four times after it has made progress, and once more during the undo.
func TestImportCountsAreExactAfterKills(t *testing.T) {
	const comments = 12_000
	c, file := Start(t, Options{Shards: 1}), []byte("title,author,text\n")
	for i := range comments {
		file = fmt.Appendf(file, "Page %d,Reader %d,Comment %d\n", i%40, i%9, i)
	}
	id := c.uploadCSV(t, file)
	await := func(state string) { c.until(state, func() bool { return c.importRecord(t, id)["state"] == state }) }
	// The job reports progress between batches, and a count that rises by less may be the previous attempt's work.
	killAfterProgress := func(field string) {
		start := -1.0
		c.until("more comments are "+field, func() bool {
			im := c.importRecord(t, id)
			counts, _ := im[field].(map[string]any)
			now, _ := counts["comments"].(float64)
			if start < 0 && im != nil {
				start = now
			}
			return now > start+2*upload.BatchRows || now == comments
		})
		victim := c.Leader("control", 0)
		victim.Kill()
		victim.Start()
		victim.WaitReady()
	}
	await("ready")
	c.submitForm(t, "/admin/imports/"+id, nil, map[string]string{"do": "confirm"})
	for range 4 {
		killAfterProgress("created")
	}
	await("done")
	c.Operator().must(t, c.anyLive(), http.StatusOK, "POST", "/api/imports/"+id+"/undo", nil)
	killAfterProgress("removed")
	await("undone")
	const want = "map[comments:12000 posts:40 users:10]"
	if im := c.importRecord(t, id); fmt.Sprint(im["created"]) != want || fmt.Sprint(im["removed"]) != want {
		t.Errorf("the import is %v", im)
	}
}
