package control

import (
	"slices"

	"ticketing/domain"
	"ticketing/runtime/shard"
)

// backtestEraser removes erased external content from the samples of backtests.
func backtestEraser() *shard.Eraser {
	return &shard.Eraser{
		Tables:     string([]byte{tableBacktest, tableProgress}),
		Match:      concernsBacktest,
		Erase:      redactBacktest,
		Unfiltered: true,
	} // a running backtest may still add the content
}

func concernsBacktest(es domain.Erasures, k shard.Key, decode func(any)) bool {
	if k.Table() == tableBacktest {
		var b storedBacktest
		decode(&b)
		return b.Backtest.State == domain.BacktestRunning
	}
	var p storedProgress
	decode(&p)
	return withoutErased(es, p.Report) != p.Report
}

func redactBacktest(tx *shard.Tx, es domain.Erasures, k shard.Key) {
	if k.Table() == tableProgress {
		if p := new(storedProgress); tx.Get(k, p) {
			p.Report = withoutErased(es, p.Report)
			tx.Put(k, p)
		}
		return
	}

	var b storedBacktest
	if tx.Get(k, &b) && b.Backtest.State == domain.BacktestRunning {
		for _, e := range es {
			b.Erased = append(b.Erased, domain.Erasure{Author: e.Author, Item: e.Item})
		}
		tx.Put(k, &b)
	}

	redactBacktest(tx, es, at(tableProgress, k[3:])) // it may have been saved since the scan
}

// withoutErased returns a copy of a report without the samples of erased content, or r if it has none.
func withoutErased(es domain.Erasures, r *domain.BacktestReport) *domain.BacktestReport {
	erased := func(s domain.Sample) bool { return es.Covers(s.Author, s.Subject) }
	if r == nil || !slices.ContainsFunc(slices.Concat(r.Caught, r.Released, r.Failures), erased) {
		return r
	}
	clean := *r
	clean.Caught = slices.DeleteFunc(slices.Clone(r.Caught), erased)
	clean.Released = slices.DeleteFunc(slices.Clone(r.Released), erased)
	clean.Failures = slices.DeleteFunc(slices.Clone(r.Failures), erased)
	return &clean
}
