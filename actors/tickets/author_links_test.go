package tickets

import (
	"testing"
	"time"

	"ticketing/domain"
	"ticketing/runtime/wire"
)

func TestCleanupSkipsOnlyCurrentLinks(t *testing.T) {
	now := time.Date(2027, 1, 8, 12, 0, 0, 123_456_789, time.UTC)
	const expired = domain.LinkLife + 1

	for name, c := range map[string]struct {
		changed time.Duration   // how long ago
		links   []time.Duration // likewise
		skipped bool
	}{
		"current links":        {0, []time.Duration{domain.LinkLife, 0}, true},
		"an expired link":      {0, []time.Duration{0, expired}, false},
		"a link in the future": {0, []time.Duration{0, -domain.ClockLeeway - 1}, false},
		"recently emptied":     {domain.LinkLife, nil, true},
		"emptied long ago":     {expired, nil, false},
	} {
		s := storedLinks{ChangedAt: now.Add(-c.changed)}
		for _, age := range c.links {
			s.Links = append(s.Links, domain.AuthorLink{Kind: domain.LinkMailbox, Space: "blog", At: now.Add(-age)})
		}
		value := wire.Marshal(&s)

		var skipped bool
		allocations := testing.AllocsPerRun(10, func() { skipped = linksAreCurrent(value, now) })
		if skipped != c.skipped || allocations > 0 {
			t.Errorf("%s: skipped is %t, with %.0f allocations", name, skipped, allocations)
		}
	}
}
