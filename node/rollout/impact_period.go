package rollout

import (
	"context"
	"time"

	"ticketing/actors/moderation"
	"ticketing/domain"
	"ticketing/node/workers"
	"ticketing/plugins/backtest"
)

// periodBytes limits the texts that a backtest keeps in memory.
const periodBytes = 32 << 20

// A period is the items of a backtest.
type period struct {
	cases []recordedCase // newest first
	cut   bool           // a limit of time or memory has left out older items
}

// readPeriod reads up to limit recent items, until the time stop.
func (d *draft) readPeriod(ctx context.Context, t *workers.Throttle, limit int, stop time.Time) (p period, _ error) {
	size := 0
	filter := moderation.RecentFilter{
		Space:          d.space,
		Expected:       limit,
		AtOnce:         true,
		Outcomes:       true,
		LocalSummaries: true,
	}
	for c, err := range d.rules.recentContent(ctx, filter) {
		if err == nil && c == nil {
			err = t.Wait(ctx)
			p.cut = len(p.cases) > 0 && t.Time().After(stop)
		}
		p.cut = p.cut || size > periodBytes
		if err != nil || p.cut {
			return p, err
		}
		if c == nil {
			continue
		}

		item := c.Evidence.Item // a copy, so that the page can be freed
		p.cases = append(p.cases, recordedCase{
			Case:      backtest.Case{Item: &item, Decision: c.Was.ID, Status: c.Status, Human: c.Reviewed()},
			labeled:   c.Was.AddedLabels(),
			staffEdit: c.Was.Editor != nil,
		})
		size += len(item.Text)
		if len(p.cases) == limit {
			break
		}
	}
	return p, nil
}

// sample draws one item from each of n equal parts of the period, so every topic and every burst has its share. A hash
// chooses the item, because a fixed stride could miss what recurs with the same stride.
func (p *period) sample(n int) []recordedCase {
	drawn := make([]recordedCase, n)
	for i := range drawn {
		part := p.cases[i*len(p.cases)/n : (i+1)*len(p.cases)/n]
		drawn[i] = part[domain.Hash64(part[0].Decision[:])%uint64(len(part))]
	}
	return drawn
}
