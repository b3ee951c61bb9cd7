package forum_test

import (
	"io"
	"net/http"
	"runtime/debug"
	"runtime/metrics"
	"slices"
	"strconv"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"ticketing/domain"
	"ticketing/test/testutil/testimage"
	"ticketing/test/testutil/testserver"
)

// heldMemory returns the bytes that the Go runtime holds from the operating system.
func heldMemory() uint64 {
	samples := []metrics.Sample{{Name: "/memory/classes/total:bytes"}, {Name: "/memory/classes/heap/released:bytes"}}
	metrics.Read(samples)
	return samples[0].Value.Uint64() - samples[1].Value.Uint64()
}

// peakGrowth returns by how many bytes the memory of the process grows during work.
func peakGrowth(work func()) uint64 {
	debug.FreeOSMemory()
	before := heldMemory()
	done := make(chan struct{})
	go func() {
		defer close(done)
		work()
	}()
	for peak, tick := before, time.Tick(5*time.Millisecond); ; {
		select {
		case <-tick:
			peak = max(peak, heldMemory())
		case <-done:
			return peak - before
		}
	}
}

// streamToJudge posts a body without copying it, which would count as the server's memory, and returns the status.
func streamToJudge(s *testserver.Site, key string, body io.Reader, length int) int {
	request := must(http.NewRequestWithContext(s.Ctx, "POST", s.URL+"/api/spaces/chess/judge", body))
	request.ContentLength = int64(length)
	request.Header = http.Header{"Authorization": {"Bearer " + key}, "Content-Type": {"application/json"}}

	response := must(http.DefaultClient.Do(request))
	defer response.Body.Close()
	return response.StatusCode
}

// BenchmarkImageMemory stores 50 items at once, each with an image of 25 megapixels and 10 MiB.
func BenchmarkImageMemory(b *testing.B) {
	defer debug.SetGCPercent(debug.SetGCPercent(220)) // as in the server
	s := testserver.Start(b, testserver.WithoutAPICheck(), testserver.WithSpaces("chess"))
	must(s.Operator.ChangeSpace(s.Ctx, "chess", domain.SpaceChange{ImageUploads: new(true)}))
	key := s.Key("chess", "judge").Key
	var items atomic.Int64
	run := func(name string, file []byte) {
		padded := slices.Concat(file, make([]byte, domain.MaxImageBytes-len(file)))
		rest := `",` + testserver.ImagesJSON(testserver.FileJSON(padded)) + `}`
		var busy atomic.Int64
		upload := func() {
			start := `{"keep":true,"id":"a","author":{"id":"` + strconv.FormatInt(items.Add(1), 10) + `"},"text":"`
			body := io.MultiReader(strings.NewReader(start), strings.NewReader(rest))
			if status := streamToJudge(s, key, body, len(start)+len(rest)); status == 503 {
				busy.Add(1)
			} else if status != 200 {
				b.Errorf("status %d", status)
			}
		}
		b.Run(name, func(b *testing.B) {
			var peak uint64
			for b.Loop() {
				peak = max(peak, peakGrowth(func() {
					var all sync.WaitGroup
					for range 50 {
						all.Go(upload)
					}
					all.Wait()
				}))
			}
			if peak > 1<<30 {
				b.Errorf("memory grew by %d MiB, which exceeds the documented bound", peak>>20)
			}
			b.ReportMetric(float64(peak>>20), "peak-MiB")
			b.ReportMetric(float64(busy.Load())/float64(b.N), "busy/op")
		})
	}
	run("baseline", testimage.JPEG(testimage.Photo(1, 5000, 5000)))
	run("progressive", testimage.Progressive(5000, 5000))
}
