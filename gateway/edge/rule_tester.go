package edge

import (
	"context"
	"time"

	"ticketing/domain"
)

// RuleTester runs all rules that apply in a space, without side effects. The caller checks permissions.
type RuleTester interface {
	// TryComment returns the decision about a new member's comment. space is nil for the main forum. It returns Limited
	// if too many previews are waiting.
	TryComment(ctx context.Context, space *domain.Space, text string, at time.Time) (*domain.Decision, error)
}

// RuleDebugger reproduces a rule's part in a past decision. Its results can quote the content, so the caller checks
// permissions. rule is the name in the decision's outcome.
type RuleDebugger interface {
	// Test returns the rule's input as a golden test. It returns Conflict if the input is no longer stored.
	Test(ctx context.Context, decision domain.ID, rule string, keepIdentifiers bool) (domain.DecisionTest, error)
	// FailureLog returns the log of the version whose failure made the rule fall back, if that version is known.
	FailureLog(ctx context.Context, decision domain.ID, rule string) ([]domain.RuleLog, error)
}
