package integrations_test

import (
	"encoding/json"
	"flag"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"runtime"
	"testing"
	"time"

	"ticketing/api"
	"ticketing/client"
	"ticketing/domain"
	"ticketing/internal/importer/restore"
	"ticketing/test/testutil/testserver"
)

var benchComments = flag.Int("comments", 200_000, "number of comments in BenchmarkRoundTrip")

// BenchmarkRoundTrip exports a generated site and imports it on a second server. The heap figures are the most that the
// live heap of both servers and the client grew during each step, so they include the servers' bounded caches.
func BenchmarkRoundTrip(b *testing.B) {
	for b.Loop() {
		from := testserver.Start(b)
		to := testserver.Start(b)
		generated, w := io.Pipe()
		go func() { w.CloseWithError(generateExport(w, *benchComments)) }()
		must(restore.Send(from.Ctx, recordSink(from, domain.ID{}), generated, restore.Options{}))
		file := must(os.Create(filepath.Join(b.TempDir(), "export.jsonl")))
		defer file.Close()

		measureStep(b, "export", func(advance func(int)) int {
			body := must(from.Operator.ExportContent(from.Ctx, client.ExportOptions{Space: "blog"}))
			defer body.Close()
			return must(restore.Copy(file, body, func(*api.Record) { advance(1) })).ByType[api.RecordComment]
		})
		must(file.Seek(0, io.SeekStart))
		measureStep(b, "import", func(advance func(int)) int {
			return must(restore.Send(to.Ctx, recordSink(to, domain.ID{}), file,
				restore.Options{Progress: advance})).ByType[api.RecordComment].New
		})
	}
}

func liveHeap() float64 {
	var m runtime.MemStats
	runtime.GC()
	runtime.ReadMemStats(&m)
	return float64(m.HeapAlloc) / (1 << 20)
}

// measureStep reports the throughput of a step, and samples the heap ten times during it.
func measureStep(b *testing.B, name string, step func(advance func(int)) (comments int)) {
	before := liveHeap()
	grown := 0.0
	since := 0
	began := time.Now()
	comments := step(func(records int) {
		if since += records; since >= *benchComments/10 {
			grown = max(grown, liveHeap()-before)
			since = 0
		}
	})
	if comments != *benchComments {
		b.Fatalf("%s: %d comments", name, comments)
	}

	b.ReportMetric(float64(comments)/time.Since(began).Seconds(), name+"-comments/s")
	b.ReportMetric(grown, name+"-heap-MiB")
}

// generateExport writes an export with 500 users and 100 comments in each thread. Every fourth comment is a reply.
func generateExport(w io.Writer, comments int) (err error) {
	const users = 500
	out := json.NewEncoder(w)
	written := 0
	at := time.Date(2020, 1, 1, 0, 0, 0, 0, time.UTC)
	write := func(r api.Record) {
		written++
		if err == nil {
			r.CreatedAt = at.Add(time.Duration(written) * time.Second)
			err = out.Encode(r)
		}
	}
	user := func(n int) domain.ID { return domain.NewID(0, at, uint64(n%users)) }
	item := func(thread, n int) domain.ID {
		return domain.NewID(domain.Slot(thread), at.Add(time.Duration(thread+1)*time.Hour), uint64(n))
	}

	write(api.Record{Type: api.RecordExport, Version: api.ExportVersion})
	write(api.Record{Type: api.RecordSpace, Space: "blog"})
	for n := range users {
		write(api.Record{Type: api.RecordUser, ID: user(n), Name: fmt.Sprint("Reader ", n)})
	}

	for n := range comments {
		thread := n / 100
		if n%100 == 0 {
			write(api.Record{
				Type:   api.RecordPost,
				ID:     item(thread, 0),
				Space:  "blog",
				Author: user(n),
				Title:  "A page",
				Status: "approved",
			})
		}
		r := api.Record{
			Type:   api.RecordComment,
			ID:     item(thread, n+1),
			Post:   item(thread, 0),
			Author: user(n),
			Status: "approved",
			Text:   fmt.Sprintf("Comment %d has about as many words as a short remark on a blog.", n),
		}
		if n%4 == 3 {
			r.Parent = item(thread, n)
		}
		write(r)
	}

	write(api.Record{Type: api.RecordEnd, Records: written - 1})
	return err
}
