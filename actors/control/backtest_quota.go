package control

import (
	"slices"
	"time"

	"ticketing/domain"
	"ticketing/runtime/shard"
)

// makeRoom deletes the oldest finished backtests and refuses a new one if too many are queued. The server and the
// spaces have separate quotas, so spaces cannot crowd out the server's backtests. It returns the time in the newest ID.
func makeRoom(tx *shard.Tx, space string) (last time.Time, err error) {
	var pool []domain.Backtest
	eachBacktest(&tx.View, func(b *storedBacktest) {
		last = b.Backtest.ID.Time()
		if (b.Backtest.Space == domain.FirstSpace) == (space == domain.FirstSpace) {
			pool = append(pool, b.Backtest)
		}
	})
	if space != domain.FirstSpace {
		own := slices.DeleteFunc(slices.Clone(pool), func(b domain.Backtest) bool { return b.Space != space })
		if err := trimBacktests(tx, own, keepSpaceBacktests, maxSpaceQueued); err != nil {
			return last, err
		}
		pool = slices.DeleteFunc(pool, func(b domain.Backtest) bool { return !tx.Has(backtestKey(b.ID)) })
	}
	return last, trimBacktests(tx, pool, keepBacktests, maxQueued)
}

// trimBacktests makes room for one more among some backtests, which are sorted oldest first.
func trimBacktests(tx *shard.Tx, all []domain.Backtest, keep, queued int) error {
	n := len(all)
	ended := slices.DeleteFunc(all, func(b domain.Backtest) bool { return !b.State.Ended() })
	if waiting := n - len(ended); waiting >= queued {
		return domain.Errorf(domain.Conflict,
			"There are already %d backtests queued. Wait for them to finish, or cancel some.", waiting)
	}
	for ; n >= keep && len(ended) > 0; n, ended = n-1, ended[1:] {
		id := ended[0].ID
		for _, k := range []shard.Key{backtestKey(id), testedKey(id), progressKey(id), labelsKey(id)} {
			tx.Delete(k)
		}
	}
	return nil
}
