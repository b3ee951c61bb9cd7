package gateway

import (
	"context"
	"sync/atomic"

	"ticketing/domain"
	"ticketing/gateway/edge"
)

// faults are failures of a cluster that a test can turn on. They affect only the methods that are wrapped in this file.
type faults struct {
	usersDown   atomic.Bool // sessions can be neither read nor renewed
	leaderless  atomic.Bool // commands fail, and so do queries that accept no stale data
	dropReplies atomic.Bool // commands take effect, but return Unavailable
	lagging     atomic.Bool // waits for the read model fail

	sessionLookups atomic.Int64 // calls of Session and RenewSession
}

var (
	errNoLeader = domain.Errorf(domain.Unavailable, "The shard has no leader.")
	errDown     = domain.Errorf(domain.Unavailable, "The service is down.")
	errLagging  = domain.Errorf(domain.Unavailable, "The write is not visible yet.")
)

func (f *faults) wrap(s edge.Services) edge.Services {
	s.Users = faultyUsers{s.Users, f}
	s.Posts = faultyPosts{s.Posts, f}
	s.Comments = faultyComments{s.Comments, f}
	s.Tickets = faultyTickets{s.Tickets, f}
	s.Query = faultyQuery{s.Query, f}
	s.Positions = faultyPositions{s.Positions, f}
	return s
}

// runCommand calls a service's command, unless there is no leader.
func runCommand[C, R any](ctx context.Context, f *faults, run func(context.Context, C) (R, error), c C) (R, error) {
	var none R
	if f.leaderless.Load() {
		return none, errNoLeader
	}

	reply, err := run(ctx, c)
	if f.dropReplies.Load() {
		return none, errNoLeader
	}
	return reply, err
}

// runQuery calls a service's query. Without a leader, it does so only if the caller accepts stale data.
func runQuery[Q, R any](ctx context.Context, f *faults, run func(context.Context, Q) (R, error), q Q) (R, error) {
	if f.leaderless.Load() {
		useStale := domain.StaleAllowed(ctx)
		if useStale == nil {
			var none R
			return none, errNoLeader
		}
		useStale()
	}
	return run(ctx, q)
}

type faultyUsers struct {
	domain.UserService
	*faults
}

func (u faultyUsers) SignUp(ctx context.Context, c domain.SignUp) (domain.User, error) {
	return runCommand(ctx, u.faults, u.UserService.SignUp, c)
}

func (u faultyUsers) User(ctx context.Context, id domain.ID) (domain.User, error) {
	return runQuery(ctx, u.faults, u.UserService.User, id)
}

func (u faultyUsers) Sessions(ctx context.Context, user domain.ID) ([]domain.Session, error) {
	return runQuery(ctx, u.faults, u.UserService.Sessions, user)
}

func (u faultyUsers) Session(ctx context.Context, user, session domain.ID) (domain.UserSession, error) {
	u.sessionLookups.Add(1)
	if u.usersDown.Load() {
		return domain.UserSession{}, errDown
	}
	return runQuery(ctx, u.faults, func(ctx context.Context, session domain.ID) (domain.UserSession, error) {
		return u.UserService.Session(ctx, user, session)
	}, session)
}

func (u faultyUsers) RenewSession(ctx context.Context, c domain.RenewSession) (domain.UserSession, error) {
	u.sessionLookups.Add(1)
	if u.usersDown.Load() {
		return domain.UserSession{}, errDown
	}
	return runCommand(ctx, u.faults, u.UserService.RenewSession, c)
}

func (u faultyUsers) RefreshSession(ctx context.Context, c domain.RefreshSession) (domain.Refreshed, error) {
	if u.usersDown.Load() {
		return domain.Refreshed{}, errDown
	}
	return runCommand(ctx, u.faults, u.UserService.RefreshSession, c)
}

type faultyPosts struct {
	domain.PostService
	*faults
}

func (p faultyPosts) CreatePost(ctx context.Context, c domain.CreatePost) (domain.Created, error) {
	return runCommand(ctx, p.faults, p.PostService.CreatePost, c)
}

func (p faultyPosts) DeletePost(ctx context.Context, c domain.DeleteItem) (domain.PostChange, error) {
	return runCommand(ctx, p.faults, p.PostService.DeletePost, c)
}

func (p faultyPosts) Post(ctx context.Context, id domain.ID) (domain.Post, error) {
	return runQuery(ctx, p.faults, p.PostService.Post, id)
}

type faultyComments struct {
	domain.CommentService
	*faults
}

func (c faultyComments) Comment(ctx context.Context, id domain.ID) (domain.Comment, error) {
	return runQuery(ctx, c.faults, c.CommentService.Comment, id)
}

type faultyTickets struct {
	domain.TicketService
	*faults
}

func (t faultyTickets) Ticket(ctx context.Context, id domain.ID) (domain.Ticket, error) {
	return runQuery(ctx, t.faults, t.TicketService.Ticket, id)
}

func (t faultyTickets) Case(ctx context.Context, id domain.ID) (domain.TicketCase, error) {
	return runQuery(ctx, t.faults, t.TicketService.Case, id)
}

type faultyQuery struct {
	domain.QueryService
	*faults
}

// WaitShown still refuses a malformed event ID while the read model lags.
func (q faultyQuery) WaitShown(ctx context.Context, at string) error {
	err := q.QueryService.WaitShown(ctx, at)
	if err == nil && q.lagging.Load() {
		return errLagging
	}
	return err
}

type faultyPositions struct {
	edge.PositionWaiter
	*faults
}

func (p faultyPositions) WaitForEffects(ctx context.Context, written []domain.Position) error {
	if p.lagging.Load() {
		return errLagging
	}
	return p.PositionWaiter.WaitForEffects(ctx, written)
}
