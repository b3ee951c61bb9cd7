package web

import (
	"strconv"
	"strings"

	"ticketing/domain"
	"ticketing/gateway/edge"
)

// backtestFlashPrefix starts the part of a flash cookie that has the counts of a backtest, separated by hyphens. The
// first number is 1 if the backtest was truncated. Without numbers, the backtest failed.
const backtestFlashPrefix = "~"

func flashCounts(i *domain.Impact) []*int {
	return []*int{&i.Evaluated, &i.Held.Count, &i.Rejected.Count, &i.Released.Count, &i.Queued.Count, &i.Messaged.Count,
		&i.Labeled.Count, &i.Failed.Count, &i.Unrecorded}
}

// backtestFlash returns the suffix of a flash cookie for the request's backtest. It is empty if there was no backtest,
// or no content to run it on.
func backtestFlash(c *edge.Call) string {
	b, ok := c.UserValue(backtestField).(*Backtest)
	switch {
	case !ok || b == nil:
		return ""
	case b.Impact == nil:
		return "." + backtestFlashPrefix
	case b.Evaluated == 0 && !b.Truncated:
		return ""
	}

	numbers := []string{"0"}
	if b.Truncated {
		numbers[0] = "1"
	}
	for _, n := range flashCounts(b.Impact) {
		numbers = append(numbers, strconv.Itoa(*n))
	}
	return "." + backtestFlashPrefix + strings.Join(numbers, "-")
}

// parseBacktestFlash returns the backtest in a part of a flash cookie, or nil.
func parseBacktestFlash(part string) *Backtest {
	text, ok := strings.CutPrefix(part, backtestFlashPrefix)
	if !ok {
		return nil
	}

	numbers := strings.Split(text, "-")
	impact := &domain.Impact{Truncated: numbers[0] == "1"}
	counts := flashCounts(impact)
	if len(numbers) != 1+len(counts) {
		return &Backtest{}
	}
	for i, n := range counts {
		*n, _ = strconv.Atoi(numbers[1+i]) // only the user can have changed their cookie
	}
	return &Backtest{Impact: impact}
}
