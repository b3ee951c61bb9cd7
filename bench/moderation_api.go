package bench

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"net/http"
	"slices"
	"strconv"
	"strings"
	"sync/atomic"
	"time"

	"ticketing/client"
)

const (
	// apiConnections is the larger of the two numbers of connections with which each API phase runs.
	apiConnections = 64
	// batchSize is the number of items in a request of the batch phases.
	batchSize = 200
	// externalAuthors is large enough that most authors are not in a shard's read cache.
	externalAuthors = 100_000
	// stride spreads consecutive numbers over a range. It is prime, so it visits every number before it repeats one.
	stride = 1_000_003
	// keyLife bounds how long the API key of an interrupted benchmark stays valid.
	keyLife = 24 * time.Hour
)

// An apiLoad is a kind of request to the Moderation API.
type apiLoad struct {
	name  string // in the report
	batch bool
	keep  bool
}

// apiLoads has the requests of the phases that use /judge and /judge/batch.
var apiLoads = map[string]apiLoad{
	phaseStateless:   {name: "stateless check"},
	phaseStored:      {name: "stored item", keep: true},
	phaseBatch:       {name: "stateless batch", batch: true},
	phaseStoredBatch: {name: "stored batch", batch: true, keep: true},
}

// items returns the number of items in a request.
func (a apiLoad) items() int {
	if a.batch {
		return batchSize
	}
	return 1
}

// integration is the space and the API key with which the benchmark calls the Moderation API.
type integration struct {
	space string
	key   client.Key
	texts [][]byte     // JSON strings
	sent  atomic.Int64 // items so far, which numbers the next one
}

// newIntegration creates an API key for the fixture's space, and first the space if the fixture has none.
func newIntegration(ctx context.Context, operator *client.Client, texts []string, fx *fixture) (*integration, error) {
	if fx.Space == "" {
		space, err := operator.CreateSpace(ctx, randomName(), "Benchmark")
		if err != nil {
			return nil, fmt.Errorf("creating a space: %w", err)
		}
		fx.Space = space.Slug
	}
	key, err := operator.CreateKey(ctx, client.NewKey{
		Name:      "Benchmark",
		Space:     fx.Space,
		Scopes:    []string{"judge", "moderate"},
		ExpiresAt: time.Now().Add(keyLife),
	})
	if err != nil {
		return nil, fmt.Errorf("creating an API key: %w", err)
	}
	in := &integration{space: fx.Space, key: key}
	for _, text := range texts {
		quoted, err := json.Marshal(text)
		if err != nil {
			return nil, err
		}
		in.texts = append(in.texts, quoted)
	}
	return in, nil
}

// authorOf returns the ID of the author of the item with a number.
func authorOf(item int64) int64 { return item * stride % externalAuthors }

// appendItem appends an item as JSON. Its number determines its author and its text.
func (in *integration) appendItem(b []byte, idPrefix string, number int64, a apiLoad) []byte {
	b = strconv.AppendInt(append(append(b, `{"id":"`...), idPrefix...), number, 10)
	b = strconv.AppendInt(append(b, `","author":{"id":"`...), authorOf(number), 10)
	b = append(append(b, `"},"text":`...), in.texts[number%int64(len(in.texts))]...)
	if a.keep {
		b = append(b, `,"keep":true`...)
	}
	return append(b, '}')
}

// appendBatch appends the body of a batch with the items from first up to, but not including, end.
func (in *integration) appendBatch(b []byte, idPrefix string, first, end int64, a apiLoad) []byte {
	b = append(b, `{"items":[`...)
	for number := first; number < end; number++ {
		b = append(in.appendItem(b, idPrefix, number, a), ',')
	}
	return append(b[:len(b)-1], "]}"...)
}

// head returns the request line and the Authorization header for a route of the space.
func (in *integration) head(method, route string) string {
	return method + " /api/spaces/" + in.space + route + " HTTP/1.1\r\nAuthorization: Bearer " + in.key.Key
}

// judgeRequests makes requests with items that the server has not seen before.
func (b *bencher) judgeRequests(a apiLoad) requestFunc {
	if !a.batch {
		return b.w.post(b.api.head("POST", "/judge"), func(body []byte) []byte {
			return b.api.appendItem(body, "load-", b.api.sent.Add(1)-1, a)
		})
	}
	return b.w.post(b.api.head("POST", "/judge/batch"), func(body []byte) []byte {
		end := b.api.sent.Add(batchSize)
		return b.api.appendBatch(body, "load-", end-batchSize, end, a)
	})
}

// perspectiveRequests makes requests that name their language, as Coral's do.
func (b *bencher) perspectiveRequests() requestFunc {
	var sent atomic.Int64
	return b.w.post("POST /v1alpha1/comments:analyze HTTP/1.1", func(body []byte) []byte {
		body = append(body, `{"languages":["en"],"requestedAttributes":{"TOXICITY":{}},"comment":{"text":`...)
		return append(append(body, b.api.texts[sent.Add(1)%int64(len(b.api.texts))]...), "}}"...)
	})
}

// apiPhase runs a phase of the Moderation API with one connection and with many. The loads share its duration.
func (b *bencher) apiPhase(ctx context.Context, phase string) (phases []Phase, err error) {
	a := apiLoad{name: "Perspective"}
	request := b.perspectiveRequests()
	counts := slices.Compact([]int{1, min(b.o.Connections, apiConnections)})
	duration := b.o.Duration / time.Duration(len(counts))
	switch phase {
	case phasePerspective:
	case phaseFloor:
		a, request = apiLoad{name: "floor: /healthz"}, b.w.get("GET /healthz HTTP/1.1")
		duration = b.o.Duration / time.Duration(len(counts)+1)
	default:
		a = apiLoads[phase]
		request = b.judgeRequests(a)
	}
	if b.o.Model != "" && phase != phaseFloor {
		a.name += " with the local model"
	}
	if err := b.tryRequest(ctx, request); err != nil {
		return nil, fmt.Errorf("%s: %w", a.name, err)
	}
	for _, connections := range counts {
		finish := b.profile(ctx, fmt.Sprintf("%s-%d-", phase, connections), duration)
		ph, err := b.callAPI(ctx, a, &load{connections: connections, until: time.Now().Add(duration)}, request)
		if err := errors.Join(err, finish()); err != nil {
			return nil, fmt.Errorf("%s: %w", ph.Name, err)
		}
		phases = append(phases, b.logged(ph))
	}
	if phase == phaseFloor {
		ph, err := rulesAlone(ctx, b.o.Texts, duration)
		return append(phases, b.logged(ph)), err
	}
	return phases, nil
}

// tryRequest sends one request that is not measured. It reports a refusal with its cause, and lets the server
// initialize what the route needs.
func (b *bencher) tryRequest(ctx context.Context, request requestFunc) error {
	c := newConn(b.w.hosts[0])
	defer c.close()
	return c.expect(ctx, request(nil, 0, 0), http.StatusOK)
}

// callAPI runs a closed loop. The cost of stored items includes opening their tickets.
func (b *bencher) callAPI(ctx context.Context, a apiLoad, l *load, request requestFunc) (Phase, error) {
	ph := Phase{Name: a.name + ", " + plural(l.connections, "connection"), Group: groupAPI, Connections: l.connections}
	f := &ph.Figures
	m := b.begin()
	l.success = http.StatusOK
	l.run(ctx, b.w.hosts, request)
	f.Seconds = time.Since(m.start).Seconds()
	if a.keep {
		_, at, err := b.w.awaitDrained(ctx, 0)
		if err != nil {
			return ph, err
		}
		f.DrainMs = 1000 * (at.Sub(m.start).Seconds() - f.Seconds)
	}
	m.end(b, &ph)
	ph.count(l, newRecorder())
	f.countItems(f.Accepted * float64(a.items()))
	return ph, ctx.Err()
}

// countItems fills in the figures per item.
func (f *Figures) countItems(items float64) {
	f.Items, f.ItemsPerSecond, f.CPUPerItem = items, items/f.Seconds, 1e6*ratio(f.cpuSeconds(), items)
}

// logged writes a line of progress about a finished load.
func (b *bencher) logged(ph Phase) Phase {
	var cells []string
	for _, r := range groupRows[ph.Group] {
		if v := r.value(ph.Figures); v > 0 {
			cells = append(cells, r.name+" "+fmt.Sprintf(r.format, v))
		}
	}
	fmt.Fprintf(b.o.Log, "  %s: %s\n", ph.Name, strings.Join(cells, "; "))
	return ph
}
