// Package investigations searches stored content with the conditions plugin or with an image's hashes, and runs bulk
// actions on the results.
//
// A search scans the node's local replicas, newest first, and summarizes the matches in bounded memory. It borrows a
// worker for one page at a time, so searches take turns, and together stay within the pool's share of the CPU.
//
// A bulk action is a durable job in the moderation service. It advances in steps, each of which stores its cursor only
// after its changes. Steps are idempotent, so any node can resume an action or repeat a step.
package investigations

import (
	"context"
	"sync/atomic"

	"ticketing/actors/moderation"
	"ticketing/domain"
	"ticketing/node/replay"
	"ticketing/node/workers"
)

// Options are what a [Service] needs from its node.
type Options struct {
	Moderation moderation.Client
	Index      *moderation.SearchIndex
	Drafts     Drafts
	Spaces     Spaces
	Console    domain.RuleConsole
	HashLists  domain.HashListService
	Accounts   replay.Accounts
	Users      moderation.Accounts // unlike Accounts, never stale
	Pool       *workers.Pool
	Requests   *workers.Requests
	// Comment returns a comment with the quotes that readers see, or the zero value if it is unknown.
	Comment func(post, id domain.ID) (domain.Comment, error)
	// BorrowedQuotes returns an item's stored comment, with those of its quotes that are another user's words.
	BorrowedQuotes func(*domain.Item) (domain.Comment, domain.QuoteSet, error)
	// IsPage and CommentsByOthers are as in [domain.PageLinkQuery].
	IsPage           func(post domain.ID) bool
	CommentsByOthers func(post domain.ID) (int, error)
}

// Drafts turns a configuration of the conditions plugin into a rule that can be loaded, without saving it.
type Drafts interface {
	DraftConditions(ctx context.Context, space string, config []byte) (domain.Rule, error)
}

// Spaces finds a space by its slug, and a user's roles by space. A deleted space is NotFound.
type Spaces interface {
	Space(ctx context.Context, slug string) (domain.Space, error)
	RolesOf(ctx context.Context, user domain.ID) (map[string]domain.Roles, error)
}

// Service runs investigations on one node.
type Service struct {
	opts     Options
	stepping chan struct{} // full during a step of a bulk action, so that a request and the job do not repeat it
	lastPage atomic.Int64  // when the last page ended, in Unix nanoseconds
}

var _ domain.InvestigationService = (*Service)(nil)

// New returns a node's investigation service.
func New(o Options) *Service { return &Service{opts: o, stepping: make(chan struct{}, 1)} }
