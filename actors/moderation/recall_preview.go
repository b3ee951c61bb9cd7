package moderation

import (
	"cmp"
	"context"
	"slices"
	"time"

	"ticketing/domain"
)

const (
	previewTime    = 4 * time.Second // after which no further page is read
	previewSamples = 10              // of each result
)

// eachStoppedPage scans for up to previewTime, and returns the percentage of slots that it covered. Authors are spread
// evenly over slots, so a partial scan is a random sample. Each revision is passed once.
func (c Client) eachStoppedPage(ctx context.Context, f *domain.RecallFilter,
	use func(*stoppedPage) error) (coverage int, err error) {
	var at scanCursor
	seen := map[domain.ID]bool{}
	for end := time.Now().Add(previewTime); at.Slot < domain.Slots && time.Now().Before(end); {
		page, err := c.stoppedPage(ctx, f, at)
		if err != nil {
			return 0, err
		}
		page.Items = slices.DeleteFunc(page.Items, func(it stoppedItem) (repeat bool) {
			repeat, seen[it.Decision] = seen[it.Decision], true
			return repeat
		})
		if err := use(&page); err != nil {
			return 0, err
		}
		at = page.Next
	}
	return at.percent(), nil
}

// PreviewRecall implements domain.RecallService.
func (c Client) PreviewRecall(ctx context.Context, f domain.RecallFilter) (p domain.RecallPreview, err error) {
	p.Samples = []domain.RecallSample{}
	p.Coverage, err = c.eachStoppedPage(ctx, &f, func(page *stoppedPage) error {
		for _, it := range page.Items {
			if it.Reviewed {
				p.Reviewed++
			} else if it.Edited {
				p.Edited++
			}
		}
		samples, err := c.recallAll(ctx, domain.ID{}, &f, page.recallable())
		for _, s := range samples {
			count := &p.Queue
			if s.Now == s.Was {
				count = &p.Stopped
			} else if s.Now == domain.Approved {
				count = &p.Publish
			}
			if *count++; *count <= previewSamples {
				p.Samples = append(p.Samples, s)
			}
		}
		return err
	})
	p.Matched = p.Publish + p.Queue + p.Stopped + p.Reviewed + p.Edited
	slices.SortStableFunc(p.Samples, func(a, b domain.RecallSample) int { return b.At.Compare(a.At) })
	return p, domain.Wrap("moderation.PreviewRecall", err)
}

// RecallCandidates implements domain.RecallService.
func (c Client) RecallCandidates(ctx context.Context, f domain.RecallFilter) (all domain.RecallCandidates, err error) {
	found := map[configuredRule]*domain.RecallCandidate{}
	all.Coverage, err = c.eachStoppedPage(ctx, &f, func(page *stoppedPage) error {
		for _, it := range page.Items {
			for i := 0; i < len(it.Outcomes) && !it.Reviewed && !it.Edited; i++ {
				o := &it.Outcomes[i]
				key := configurationOf(o)
				if found[key] == nil {
					found[key] = &domain.RecallCandidate{Rule: o.Rule, Version: o.Version, Digest: o.Digest,
						Config: o.Config, First: it.Decision.Time(), Names: map[string]int{}}
				}
				countCandidate(found[key], &it, o)
			}
		}
		return nil
	})
	for _, candidate := range found {
		all.Items = append(all.Items, *candidate)
	}
	slices.SortFunc(all.Items, func(a, b domain.RecallCandidate) int {
		return cmp.Or(b.Last.Compare(a.Last), cmp.Compare(a.Rule, b.Rule), slices.Compare(a.Config[:], b.Config[:]))
	})
	return all, domain.Wrap("moderation.RecallCandidates", err)
}

func countCandidate(c *domain.RecallCandidate, it *stoppedItem, o *domain.RuleOutcome) {
	if it.Status == domain.Held {
		c.Held++
	} else {
		c.Rejected++
	}
	at := it.Decision.Time()
	if at.Before(c.First) {
		c.First = at
	}
	if at.After(c.Last) {
		c.Last = at
	}
	if len(o.Matches) > 0 {
		c.Names[o.Matches[0].Name]++
	}
}
