package edge

import (
	"context"
	"time"

	"ticketing/domain"
	"ticketing/internal/text/lists"
)

// RuleTester runs all rules that apply in a space, without side effects. The caller checks permissions.
type RuleTester interface {
	// TryComment returns the decision about a new member's comment. space is nil for the main forum. It returns Limited
	// if too many previews are waiting.
	TryComment(ctx context.Context, space *domain.Space, text string, at time.Time) (*domain.Decision, error)
	// TryDraft is TryComment with unsaved configurations of the conditions rule, by the space that owns them.
	TryDraft(ctx context.Context, space *domain.Space, conditions map[string][]byte, text string,
		at time.Time) (*domain.Decision, error)
}

// A Backtester tells the pages what a change would do to recent content.
type Backtester interface {
	// Backtest is a dry run that a moderator may use for conditions and lists. If it is slow, its result is truncated,
	// or it fails with Unavailable. The same user's next backtest cancels it with Conflict.
	Backtest(ctx context.Context, by domain.Principal, space string, d *domain.DryRun) (domain.DryRunResult, error)
	// BacktestBeforeSaving is like Backtest, but has less time, and no other backtest cancels it.
	BacktestBeforeSaving(ctx context.Context, by domain.Principal, space string,
		d *domain.DryRun) (domain.DryRunResult, error)
}

// A ListMatcher finds the entries of a list that match published content.
type ListMatcher interface {
	// MatchList searches the recent content of a space for stored words or domains. The result quotes the content, so
	// it is Forbidden for anyone but a moderator.
	MatchList(ctx context.Context, by domain.Principal, space, kind string, entries []string) (*lists.Matches, error)
}

// RuleDebugger reproduces a rule's part in a past decision. Its results can quote the content, so the caller checks
// permissions. rule is the name in the decision's outcome.
type RuleDebugger interface {
	// Test returns the rule's input as a golden test. It returns Conflict if the input is no longer stored.
	Test(ctx context.Context, decision domain.ID, rule string, keepIdentifiers bool) (domain.DecisionTest, error)
	// FailureLog returns the log of the version whose failure made the rule fall back, if that version is known.
	FailureLog(ctx context.Context, decision domain.ID, rule string) ([]domain.RuleLog, error)
}
