package bench

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"net/http"
	"slices"
	"time"

	"ticketing/domain"
)

const (
	// storedPrefix starts the IDs of the items of [Options.Items].
	storedPrefix = "stored-"
	// maxDeletions and maxRecallRequests end a phase early if its requests are fast.
	maxDeletions      = 100
	maxRecallRequests = 10
)

// storeItems stores the items that the fixture lacks. Their numbers have no gaps, so that deletions find them.
func (b *bencher) storeItems(ctx context.Context) error {
	fx := b.fx
	if fx.Items >= b.o.Items {
		return nil
	}
	c := newConn(b.w.hosts[0])
	defer c.close()
	var logged time.Time
	for fx.Items < b.o.Items {
		if time.Since(logged) >= progressEvery {
			fmt.Fprintf(b.o.Log, "storing %s, %d done\n", plural(b.o.Items, "item"), fx.Items)
			logged = time.Now()
		}
		end := min(fx.Items+batchSize, b.o.Items)
		request := b.w.post(b.api.head("POST", "/judge/batch"), func(body []byte) []byte {
			return b.api.appendBatch(body, storedPrefix, int64(fx.Items), int64(end), apiLoads[phaseStoredBatch])
		})
		if err := c.expect(ctx, request(nil, 0, 0), http.StatusOK); err != nil {
			return fmt.Errorf("storing items: %w", err)
		}
		fx.Items = end
	}
	_, _, err := b.w.awaitDrained(ctx, 0)
	return err
}

// erasure is a phase that deletes stored items one at a time, and waits until each erasure is complete.
func (b *bencher) erasure(ctx context.Context) ([]Phase, error) {
	c := newConn(b.w.hosts[0])
	defer c.close()
	limit := min(maxDeletions, max(1, b.o.Items/b.o.Runs))
	ph, err := b.repeat(ctx, "delete one item", limit, b.o.Duration, func() error {
		b.deleted++
		number := b.deleted * stride % int64(b.o.Items)
		route := fmt.Sprintf("/items?author=%d&id=%s%d", authorOf(number), storedPrefix, number)
		head := b.api.head("DELETE", route) + "\r\nIdempotency-Key: " + randomName()
		return c.expect(ctx, b.w.get(head)(nil, 0, 0), http.StatusNoContent)
	})
	return []Phase{b.logged(ph)}, err
}

// recall is a phase that loads the recall page, and previews a recall of the rule that stopped the most items.
func (b *bencher) recall(ctx context.Context) ([]Phase, error) {
	candidates, err := b.w.operator.RecallCandidates(ctx, time.Time{}, time.Time{})
	if err != nil {
		return nil, fmt.Errorf("listing the candidates for a recall: %w", err)
	}
	if len(candidates.Items) == 0 {
		return nil, errors.New("recall: the rules stopped none of the stored items")
	}
	c := newConn(b.w.hosts[0])
	defer c.close()
	page, err := b.repeat(ctx, "recall page", maxRecallRequests, b.o.Duration/2, func() error {
		head := "GET /moderation/recall HTTP/1.1\r\nAccept: text/html\r\nAuthorization: Bearer " + b.w.operator.Token()
		return c.expect(ctx, b.w.get(head)(nil, 0, 0), http.StatusOK)
	})
	if err != nil {
		return nil, err
	}
	page.Figures.Coverage = float64(candidates.Coverage) // the page shows the same list
	b.logged(page)

	rule := slices.MaxFunc(candidates.Items, func(x, y domain.RecallCandidate) int {
		return cmp.Compare(x.Held+x.Rejected, y.Held+y.Rejected)
	})
	coverage := 100
	preview, err := b.repeat(ctx, "recall preview", maxRecallRequests, b.o.Duration/2, func() error {
		p, err := b.w.operator.PreviewRecall(ctx,
			domain.RecallFilter{Rule: rule.Rule, Digest: rule.Digest, Config: rule.Config})
		coverage = min(coverage, p.Coverage)
		return err
	})
	preview.Figures.Coverage = float64(coverage)
	return []Phase{page, b.logged(preview)}, err
}

// repeat times a request at least once, and then until it has reached the limit or the duration is over.
func (b *bencher) repeat(ctx context.Context, name string, limit int, d time.Duration, do func() error) (Phase, error) {
	ph := Phase{Name: name, Group: groupStored, Connections: 1}
	f := &ph.Figures
	m := b.begin()
	latencies := newRecorder()
	for f.Accepted == 0 || (int(f.Accepted) < limit && time.Since(m.start) < d) {
		if err := ctx.Err(); err != nil {
			return ph, fmt.Errorf("%s: %w", name, err)
		}

		start := time.Now()
		if err := do(); err != nil {
			return ph, fmt.Errorf("%s: %w", name, err)
		}
		latencies.record(0, time.Since(start))
		f.Accepted++
	}
	f.Seconds = time.Since(m.start).Seconds()
	f.StoredItems = float64(b.fx.Items)
	m.end(b, &ph)
	f.rates()
	f.countLatencies(latencies)
	return ph, nil
}
