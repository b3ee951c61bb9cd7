package edge

import (
	"context"

	"ticketing/domain"
	"ticketing/internal/text/lists"
)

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
