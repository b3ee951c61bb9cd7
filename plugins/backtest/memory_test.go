package backtest_test

import (
	"ticketing/domain"
	"ticketing/plugins/memstate"
)

// memories are the memories of slots, all at once.
type memories map[domain.Slot]*memstate.State

func newMemory() memories { return memories{} }

func (m memories) of(item *domain.Item) *memstate.State {
	slot := item.Author.ID.Slot()
	if m[slot] == nil {
		m[slot] = memstate.New()
	}
	return m[slot]
}
