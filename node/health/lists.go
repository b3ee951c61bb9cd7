package health

import (
	"context"

	"ticketing/domain"
)

// largestLists is the number of lists that a failing check names.
const largestLists = 5

// checkLists fails while the lists that rules use exceed their share of the memory limit. An upgrade or a lower limit
// can cause that.
func (m *Monitor) checkLists(ctx context.Context) result {
	usage, err := m.ListUsage(ctx)
	if err != nil {
		return unreadable(domain.CheckLists)
	}

	r := passed(domain.CheckLists, "The word lists fit in memory.")
	if usage.Needed <= usage.Share {
		return r
	}

	r.addDetail("The lists need %s, and the server has %s for them",
		size(uint64(usage.Needed)), size(uint64(usage.Share)))
	for _, l := range usage.Lists[:min(len(usage.Lists), largestLists)] {
		user := "The server-wide rules use"
		if l.Space != domain.FirstSpace {
			user = "The site " + l.Space + " uses"
		}
		r.addDetail("%s %s (%s)", user, l.Name, size(uint64(l.Size)))
	}
	r.fail("The word lists exceed their share of memory, so large additions are refused.",
		"Shorten the largest lists, or raise the setting “memory”.", "/docs/manual/reference/rules#list-files")
	return r
}
