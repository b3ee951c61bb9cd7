package moderation

import (
	"slices"

	"ticketing/domain"
	"ticketing/runtime/shard"
)

// allowEarlyReply lets stateless checks be answered before their counters commit. That ends when the leader is about to
// hand over or to stop: [Client.FlushStats] has then committed the open batch, and a new one would be lost.
func (s *service) allowEarlyReply(tx *shard.Tx, texts []domain.JudgeText) {
	if !s.stats.handingOver(tx.Now()) && !slices.ContainsFunc(texts, func(t domain.JudgeText) bool { return t.Keep }) {
		tx.AllowEarlyReply(isCounter)
	}
}

// isCounter reports whether a crash may lose the last writes to a row. A check that writes anything else, such as a
// rule's value, an author label or the counts of a trial, waits for its commit.
func isCounter(k shard.Key) bool {
	switch k.Table() {
	case tableCounts, tableCounter, tableMessageCounts, tableScripts:
		return true
	case tableUsed: // accounts for the counters in the same entry
		return true
	case tableStats: // kept in memory for a second in any case
		return true
	}
	return false
}
