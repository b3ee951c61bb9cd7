package investigations

import (
	"cmp"
	"context"

	"ticketing/domain"
)

// newest lists a page of content without a summary. Its cost is bounded, so it does not wait for a worker.
func (v *Service) newest(ctx context.Context, s *domain.InvestigationSearch) (r domain.InvestigationResult, _ error) {
	m, err := v.newMatcher(ctx, &s.Investigation, domain.Rule{})
	if err != nil {
		return r, err
	}
	defer m.close()

	page, next, err := m.scan.Newest(ctx, s.Before, cmp.Or(s.Limit, domain.DefaultInvestigationItems), m.skips)
	if err != nil {
		return r, err
	}

	r.Next = next
	for _, item := range page {
		gone, err := m.spaceDeleted(ctx, item.Space)
		if err != nil {
			return r, err
		}
		if !gone {
			r.Items = append(r.Items, item)
		}
	}
	return r, nil
}
