package health

import (
	"context"
	"net/url"

	"ticketing/domain"
)

// maxReportPages bounds the overdue reports that are searched for legal notices.
const maxReportPages = 20

func (m *Monitor) checkWebhooks(ctx context.Context) result {
	all, err := m.Webhooks(ctx)
	if err != nil {
		return unreadable(domain.CheckWebhooks)
	}

	r := passed(domain.CheckWebhooks, "No webhook is failing.")
	for i := range all {
		switch w := &all[i]; {
		case w.URL == "" || w.DisabledOnPurpose():
		case !w.OffSince.IsZero():
			r.add(w.ID.String(), "%s (disabled): %s", hostOf(w), w.OffReason)
		case !w.FailingAt.IsZero():
			r.add(w.ID.String(), "%s: %s", hostOf(w), w.Failure)
		}
	}

	if len(r.subjects) > 0 {
		r.fail("A webhook is not delivering its events.", "Enable the webhook if it is disabled, and send a "+
			"test. If that fails, fix its receiver or delete the webhook.", "/webhooks/"+r.subjects[0])
	}
	return r
}

// hostOf names a webhook by its host, because the rest of its URL may hold a token.
func hostOf(w *domain.Webhook) string {
	u, err := url.Parse(w.URL)
	if err != nil {
		return w.ID.String()
	}
	return u.Host
}

func (m *Monitor) checkRules(ctx context.Context) result {
	versions, err := m.Versions(ctx)
	if err != nil {
		return unreadable(domain.CheckRules)
	}

	r := passed(domain.CheckRules, "No rule is paused.")
	for i := range versions {
		if v := &versions[i]; v.State == domain.VersionQuarantined {
			r.add(v.Name, "%s %s: %s", v.Name, v.Version, v.Reason)
		}
	}

	if len(r.subjects) > 0 {
		r.fail("A rule is paused after errors.", "Read the rule's errors, and then activate a version that works, or "+
			"turn the rule off.", "/plugins/"+r.subjects[0])
		return r
	}

	scripts, err := m.Scripts(ctx)
	if err != nil {
		return unreadable(domain.CheckRules)
	}
	if scripts.Exceeded() {
		r.addDetail("%s", scripts)
		r.fail("The scripts do not fit in memory, so moderation is slower.",
			"Turn off a script, or raise the setting “memory”.", "/plugins")
	}
	return r
}

// checkNotices reads the open reports in the order of the queue: urgent ones first, and then by due time. It gives only
// their number, because an operator may not read a notice about their own content.
func (m *Monitor) checkNotices(ctx context.Context) result {
	r := passed(domain.CheckNotices, "No legal notice is overdue.")
	now := m.Now()
	for _, priority := range []domain.TicketPriority{domain.PriorityUrgent, domain.PriorityNormal, domain.PriorityLow} {
		filter := domain.TicketFilter{
			State:    domain.TicketOpen,
			Kind:     domain.TicketReport,
			Priority: priority,
			Due:      m.Queue(),
			Oldest:   true,
		}
		page := domain.Page{Limit: 1} // usually not even the first report is overdue

		for pages, more := 0, true; more; pages++ {
			found, err := m.Tickets(ctx, filter, page)
			if err != nil || (pages == maxReportPages && len(r.subjects) == 0) {
				return unreadable(domain.CheckNotices)
			}

			more = found.Next != "" && pages < maxReportPages
			for i := range found.Tickets {
				t := &found.Tickets[i]
				if !filter.Due.Due(t.Rank()).Before(now) {
					more = false
				} else if t.Notices > 0 {
					r.subjects = append(r.subjects, t.ID.String())
				}
			}
			page = domain.Page{Limit: domain.MaxLimit, After: found.Next}
		}
	}

	if len(r.subjects) > 0 {
		r.addDetail("Overdue tickets with legal notices: %d", len(r.subjects))
		r.fail("A legal notice is overdue.", "Review it in the queue.", "/queue?kind=report")
	}
	return r
}
