package web

import (
	"ticketing/gateway/edge"
	"ticketing/internal/text/lists"
)

// The backtest of a form that saves a list also names the entries that match published content. Its page can replay
// the form with a selection of entries to drop.

// The names of the request's user values.
const (
	testedListValue = "tested list"
	selectedValue   = "selected entries"
)

// shownEntries is how many matching entries are visible without opening the rest.
const shownEntries = 10

type testedList struct {
	kind             string
	entries, dropped []string
}

// PruneList prepares a list that the request's form saves, and must precede [Web.BacktestBeforeSaving]. It returns the
// entries without those that the user has chosen to drop.
func PruneList(c *edge.Call, kind string, entries []string) []string {
	selected, _ := c.UserValue(selectedValue).(map[string]bool)
	tested := testedList{kind: kind, entries: entries}
	kept := make([]string, 0, len(entries))
	for _, entry := range entries {
		if selected[entry] && c.Answer() == edge.Confirmed {
			tested.dropped = append(tested.dropped, entry)
		} else {
			kept = append(kept, entry)
		}
	}

	c.SetUserValue(testedListValue, tested)
	return kept
}

// DroppedEntries returns the entries that [PruneList] has left out in this request.
func DroppedEntries(c *edge.Call) []string {
	tested, _ := c.UserValue(testedListValue).(testedList)
	return tested.dropped
}

// dropSelectedEntries replays the form of a backtest's page without the entries that are selected there. Without a
// selection it asks again, because the user has not agreed to save the whole list.
func (g *Web) dropSelectedEntries(c *edge.Call, f *edge.Form) error {
	dropped := map[string]bool{}
	for _, entry := range f.Values["drop"] {
		dropped[entry] = true
	}
	if len(dropped) == 0 {
		return g.ReplayAnswered(c, f.Preserved(), edge.Unasked)
	}

	c.SetUserValue(selectedValue, dropped)
	return g.ReplayAnswered(c, f.Preserved(), edge.Confirmed)
}

// A ListBacktest has the entries of a list that match published content, for the template "list matches".
type ListBacktest struct {
	*lists.Matches        // nil if there is a problem
	Problem        string // why there is no result
}

// Top returns the entries with the most matches.
func (b *ListBacktest) Top() []lists.MatchedEntry {
	return b.Entries[:min(len(b.Entries), shownEntries)]
}

// Rest returns the entries that follow those of Top.
func (b *ListBacktest) Rest() []lists.MatchedEntry { return b.Entries[len(b.Top()):] }

// listBacktest returns nil unless the request's form saves a list.
func (g *Web) listBacktest(c *edge.Call, space string) *ListBacktest {
	l, ok := c.UserValue(testedListValue).(testedList)
	if !ok {
		return nil
	}

	matches, err := g.Services.ListMatcher.MatchList(c.Context(), principalIn(c, space), space, l.kind, l.entries)
	if err != nil {
		return &ListBacktest{Problem: FailedBacktest(err).Problem}
	}
	return &ListBacktest{Matches: matches}
}
