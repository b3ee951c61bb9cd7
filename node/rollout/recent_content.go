package rollout

import (
	"context"
	"iter"

	"ticketing/actors/moderation"
	"ticketing/domain"
)

// isContent reports whether rules could run on an item. They never do on the topic that stands for a blog's page.
func (m *Controller) isContent(item *domain.Item) bool {
	imported := item.Kind == domain.KindPost && item.ID.Timeless() // the scans leave out the pages of the widget
	return !imported || !m.isPage(item.ID)
}

// recentContent is [moderation.Client.RecentCases] for everything that predicts what a rule or a list would do.
func (m *Controller) recentContent(ctx context.Context, f moderation.RecentFilter) iter.Seq2[*moderation.Case, error] {
	return func(yield func(*moderation.Case, error) bool) {
		for c, err := range m.moderation.RecentCases(ctx, f) {
			if (c == nil || m.isContent(&c.Evidence.Item)) && !yield(c, err) {
				return
			}
		}
	}
}
