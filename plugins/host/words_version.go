package host

import (
	"context"
	"time"

	"ticketing/domain"
	"ticketing/internal/text/words"
)

// wordsVersion returns the version of text matching for new decisions: the newest that the cluster format allows. A
// node of an earlier release could not replay decisions that use a newer one.
func (h *Host) wordsVersion() words.Version {
	return words.V7
}

// The timeout for reloading the rules after a cluster upgrade, and the pause after a failed attempt.
const (
	reloadTimeout = 10 * time.Second
	reloadRetry   = time.Minute
)

// An upgradingJudge was opened with an older version of text matching. It reloads its rules when the cluster format
// allows a newer one, so that an upgrade takes effect without a restart or a change of the rules.
type upgradingJudge struct {
	*judge
	set     domain.RuleSet
	retryAt time.Time
}

// withUpgrades returns j, wrapped in an upgradingJudge unless it has the newest version of text matching.
func withUpgrades(j *judge, set domain.RuleSet) domain.Judge {
	if j.view.version == words.Newest {
		return j
	}
	return &upgradingJudge{judge: j, set: set}
}

// Judge implements domain.Judge. After a cluster upgrade it first reloads the rules, which delays this item.
func (u *upgradingJudge) Judge(item *domain.Item, state domain.RuleState) domain.Judgement {
	if v := u.host.wordsVersion(); v > u.view.version && !u.host.opts.Now().Before(u.retryAt) {
		u.reload(v)
	}
	return u.judge.Judge(item, state)
}

// Close implements domain.Judge. It is not promoted from the field, so that a method value follows a reload.
func (u *upgradingJudge) Close() { u.judge.Close() }

// reload replaces the judge with one that uses version v of text matching. If that fails, the old judge continues with
// its own version, and the next attempt waits for reloadRetry.
func (u *upgradingJudge) reload(v words.Version) {
	ctx, cancel := context.WithTimeout(context.Background(), reloadTimeout)
	defer cancel()
	next, err := u.host.open(ctx, u.set, judgeOptions{words: v, predecessor: u.judge})
	if err != nil {
		u.retryAt = u.host.opts.Now().Add(reloadRetry)
		u.host.opts.Log.Warn("failed to reload the rules after the cluster upgrade; they still use the old word matching",
			"err", err)
		return
	}
	u.judge.Close()
	u.judge = next
}
