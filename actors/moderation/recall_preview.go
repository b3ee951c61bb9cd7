package moderation

import (
	"context"
	"errors"
	"math"
	"slices"
	"time"

	"ticketing/domain"
)

const (
	previewTime    = 4 * time.Second // after which no further page is read
	previewSamples = 10              // of each result

	// A preview of more than exactPreviewItems relies on an estimate, and counts whole authors only for briefPreviewTime.
	exactPreviewItems = 5_000
	briefPreviewTime  = 150 * time.Millisecond
)

// eachStoppedPage reads pages for up to limit, and returns the percentage of slots that it covered. Authors are spread
// evenly over slots, so a partial result is a random sample. Each revision is passed once.
func (c Client) eachStoppedPage(ctx context.Context, q stoppedQuery, limit time.Duration,
	use func(*stoppedPage) error) (coverage int, err error) {
	seen := map[domain.ID]bool{}
	repeats := func(decision domain.ID) bool {
		repeat := seen[decision]
		seen[decision] = true
		return repeat
	}

	for end := time.Now().Add(limit); q.From.Slot < domain.Slots && time.Now().Before(end); {
		page, err := c.stoppedPage(ctx, q)
		if err != nil {
			return 0, err
		}
		page.Items = slices.DeleteFunc(page.Items, func(it stoppedItem) bool { return repeats(it.Decision) })
		page.Dependents = slices.DeleteFunc(page.Dependents, repeats)
		if err := use(&page); err != nil {
			return 0, err
		}
		q.From = page.Next
	}
	return q.From.percent(), nil
}

// PreviewRecall implements domain.RecallService.
func (c Client) PreviewRecall(ctx context.Context, f domain.RecallFilter) (p domain.RecallPreview, err error) {
	const op = "moderation.PreviewRecall"
	totals, err := c.indexedTotals(ctx, &f)
	if err != nil {
		return p, domain.Wrap(op, err)
	}
	limit := previewTime
	if totals != nil && totals.Open > exactPreviewItems {
		limit = briefPreviewTime
	}
	if p, err = c.previewAuthors(ctx, &f, limit); err == nil && p.Coverage < 100 && totals != nil {
		p.Estimate, p.Samples, err = c.estimate(ctx, &f, totals)
	}
	slices.SortStableFunc(p.Samples, func(a, b domain.RecallSample) int { return b.At.Compare(a.At) })
	return p, domain.Wrap(op, err)
}

var errNotIndexed = errors.New("the index is not ready")

// indexedTotals counts all revisions that match a filter. It returns nil while the index is being built.
func (c Client) indexedTotals(ctx context.Context, f *domain.RecallFilter) (*stoppedSummary, error) {
	var sum stoppedSummary
	coverage, err := c.eachStoppedPage(ctx, stoppedQuery{Filter: *f, Summarize: true}, previewTime,
		func(page *stoppedPage) error {
			sum.add(page)
			if page.Summary == nil {
				return errNotIndexed
			}
			return nil
		})
	switch {
	case errors.Is(err, errNotIndexed):
		return nil, nil
	case coverage < 100:
		return nil, err
	}
	return &sum, nil
}

// previewAuthors evaluates all matching revisions of as many authors as there is time for.
func (c Client) previewAuthors(ctx context.Context, f *domain.RecallFilter,
	limit time.Duration) (p domain.RecallPreview, err error) {
	var counts stoppedSummary
	p.Samples = []domain.RecallSample{}
	p.Coverage, err = c.eachStoppedPage(ctx, stoppedQuery{Filter: *f}, limit, func(page *stoppedPage) error {
		for _, it := range page.Items {
			counts.countRevision(it.Reviewed, it.Edited)
		}
		dependents, err := c.recallDependents(ctx, domain.ID{}, f, page.Dependents)
		if err != nil {
			return err
		}

		addToPreview(&p, dependents)
		return c.previewDecisions(ctx, f, page.recallable(), &p)
	})
	p.Reviewed = counts.Reviewed
	p.Edited = counts.Edited
	p.Matched = p.Publish + p.Queue + p.Stopped + p.Reviewed + p.Edited
	return p, err
}

// previewDecisions evaluates decisions of one shard, and adds the results to a preview.
func (c Client) previewDecisions(ctx context.Context, f *domain.RecallFilter, decisions []domain.ID,
	p *domain.RecallPreview) error {
	samples, err := c.recallAll(ctx, domain.ID{}, f, decisions)
	addToPreview(p, samples)
	return err
}

func addToPreview(p *domain.RecallPreview, samples []domain.RecallSample) {
	for _, s := range samples {
		count := &p.Queue
		if s.Now == s.Was {
			count = &p.Stopped
		} else if s.Now == domain.Approved {
			count = &p.Publish
		}
		*count++
		if *count <= previewSamples {
			p.Samples = append(p.Samples, s)
		}
	}
}

// estimate evaluates the random sample of a summary, and scales the results up to all revisions.
func (c Client) estimate(ctx context.Context, f *domain.RecallFilter,
	totals *stoppedSummary) (*domain.RecallEstimate, []domain.RecallSample, error) {
	sample := totals.Sample.trim()
	byShard := make([][]domain.ID, len(c.sys.Shards(Name)))
	for _, id := range sample {
		i := id.Slot().Shard(len(byShard))
		byShard[i] = append(byShard[i], id)
	}

	sampled := domain.RecallPreview{Samples: []domain.RecallSample{}}
	for _, decisions := range byShard {
		if err := c.previewDecisions(ctx, f, decisions, &sampled); err != nil {
			return nil, nil, err
		}
	}

	scale := func(n int) int {
		return int(math.Round(float64(n) * float64(totals.Open) / float64(max(len(sample), 1))))
	}
	return &domain.RecallEstimate{
		Items:    totals.Open,
		Sampled:  len(sample),
		Publish:  scale(sampled.Publish),
		Queue:    scale(sampled.Queue),
		Stopped:  scale(sampled.Stopped),
		Reviewed: totals.Reviewed,
		Edited:   totals.Edited,
	}, sampled.Samples, nil
}
