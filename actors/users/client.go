package users

import (
	"context"
	"math/rand/v2"
	"slices"
	"time"

	"ticketing"
	"ticketing/runtime/system"
)

// Client asks the service, wherever its shards lead.
type Client struct {
	sys *system.System
	key []byte
	now func() time.Time
}

var _ ticketing.UserService = Client{}

// NewClient makes a client. key is the cluster's secret that e-mails are hashed with: whoever knows it can tell which
// e-mails share a slot, nothing more. It can never change, or accounts are not found. now is the clock by which
// sessions end.
func NewClient(sys *system.System, key []byte, now func() time.Time) Client {
	return Client{sys, key, now}
}

func (c Client) slot(email string) ticketing.Slot { return c.hash(email).slot() }

// UserID implements ticketing.UserService.
func (c Client) UserID(_ context.Context, email string, at time.Time) (ticketing.ID, error) {
	return ticketing.NewID(c.slot(email), at, rand.Uint64()), nil
}

// Credentials implements ticketing.UserService.
func (c Client) Credentials(ctx context.Context, email string) (ticketing.Credentials, error) {
	slot := c.slot(email)
	known, err := system.Query[ticketing.Credentials](ctx, c.sys, Name, slot, opCredentials, &byEmail{slot, email})
	if id := known.User.ID; err == nil && id.Slot() != slot {
		known, err = system.Query[ticketing.Credentials](ctx, c.sys, Name, id.Slot(), opCredentialsOf, &byID{id})
	}
	if err == nil && known.User.Email != email {
		return ticketing.Credentials{}, ticketing.Errorf(ticketing.NotFound, "There is no such user.")
	}
	return known, err
}

// User implements ticketing.UserService.
func (c Client) User(ctx context.Context, id ticketing.ID) (ticketing.User, error) {
	return system.Query[ticketing.User](ctx, c.sys, Name, id.Slot(), opUser, &byID{id})
}

// SetRoles implements ticketing.UserService.
func (c Client) SetRoles(ctx context.Context, cmd ticketing.SetRoles) (ticketing.User, error) {
	u, _, err := system.Command[ticketing.User](ctx, c.sys, Name, cmd.User.Slot(), opSetRoles, &cmd)
	return u, err
}

// StartSession implements ticketing.UserService.
func (c Client) StartSession(ctx context.Context, cmd ticketing.StartSession) (ticketing.UserSession, error) {
	s, _, err := system.Command[ticketing.UserSession](ctx, c.sys, Name, cmd.User.Slot(), opStartSession, &cmd)
	return s, err
}

// RenewSession implements ticketing.UserService.
func (c Client) RenewSession(ctx context.Context, cmd ticketing.RenewSession) (ticketing.UserSession, error) {
	s, _, err := system.Command[ticketing.UserSession](ctx, c.sys, Name, cmd.User.Slot(), opRenewSession, &cmd)
	return s, err
}

// EndSession implements ticketing.UserService.
func (c Client) EndSession(ctx context.Context, cmd ticketing.EndSession) error {
	_, _, err := system.Command[struct{}](ctx, c.sys, Name, cmd.User.Slot(), opEndSession, &cmd)
	return err
}

// Session implements ticketing.UserService.
func (c Client) Session(ctx context.Context, user, session ticketing.ID) (ticketing.UserSession, error) {
	s, err := system.Query[ticketing.UserSession](ctx, c.sys, Name, user.Slot(), opSession, &bySession{user, session})
	if err == nil && !s.Session.Alive(c.now()) {
		return ticketing.UserSession{}, errNoSession
	}
	return s, err
}

// Sessions implements ticketing.UserService.
func (c Client) Sessions(ctx context.Context, user ticketing.ID) ([]ticketing.Session, error) {
	all, err := system.Query[[]ticketing.Session](ctx, c.sys, Name, user.Slot(), opSessions, &byID{user})
	now := c.now()
	return slices.DeleteFunc(all, func(s ticketing.Session) bool { return !s.Alive(now) }), err
}

// RefreshSession implements ticketing.UserService.
func (c Client) RefreshSession(ctx context.Context, cmd ticketing.RefreshSession) (ticketing.Refreshed, error) {
	r, _, err := system.Command[ticketing.Refreshed](ctx, c.sys, Name, cmd.User.Slot(), opRefreshSession, &cmd)
	return r, err
}

// SetPassword implements ticketing.UserService.
func (c Client) SetPassword(ctx context.Context, cmd ticketing.SetPassword) (ticketing.UserSession, error) {
	r, _, err := system.Command[ticketing.UserSession](ctx, c.sys, Name, cmd.User.Slot(), opSetPassword, &cmd)
	return r, err
}

// SetName implements ticketing.UserService.
func (c Client) SetName(ctx context.Context, cmd ticketing.SetName) (ticketing.User, error) {
	r, _, err := system.Command[ticketing.User](ctx, c.sys, Name, cmd.User.Slot(), opSetName, &cmd)
	return r, err
}

// SetDisabled implements ticketing.UserService.
func (c Client) SetDisabled(ctx context.Context, cmd ticketing.SetDisabled) (ticketing.User, error) {
	r, _, err := system.Command[ticketing.User](ctx, c.sys, Name, cmd.User.Slot(), opSetDisabled, &cmd)
	return r, err
}

// RemoveUser implements ticketing.UserService.
func (c Client) RemoveUser(ctx context.Context, cmd ticketing.RemoveUser) (ticketing.User, error) {
	before, err := c.User(ctx, cmd.User)
	if err != nil {
		return before, err
	}
	// A leader of an older program does not know of them; they go by themselves when they cannot be taken back to.
	gone, _ := system.Query[[]string](ctx, c.sys, Name, cmd.User.Slot(), opFormers, &byID{cmd.User})
	r, _, err := system.Command[ticketing.User](ctx, c.sys, Name, cmd.User.Slot(), opRemoveUser,
		&removeCommand{cmd, c.hash(before.Email)})
	if c.slot(before.Email) != cmd.User.Slot() {
		gone = append(gone, before.Email)
	}
	for _, email := range gone {
		if err == nil {
			err = c.release(ctx, cmd.Meta, cmd.User, email, time.Time{})
		}
	}
	return r, err
}

// StartProof implements ticketing.UserService.
func (c Client) StartProof(ctx context.Context, cmd ticketing.StartProof) (ticketing.User, error) {
	r, _, err := system.Command[ticketing.User](ctx, c.sys, Name, cmd.User.Slot(), opStartProof, &cmd)
	return r, err
}

// Proven implements ticketing.UserService.
func (c Client) Proven(ctx context.Context, user ticketing.ID, token []byte) (ticketing.User, error) {
	return system.Query[ticketing.User](ctx, c.sys, Name, user.Slot(), opProven, &byToken{user, token})
}

// ResetPassword implements ticketing.UserService.
func (c Client) ResetPassword(ctx context.Context, cmd ticketing.ResetPassword) (ticketing.User, error) {
	r, _, err := system.Command[ticketing.User](ctx, c.sys, Name, cmd.User.Slot(), opResetPassword, &cmd)
	return r, err
}

// VerifyEmail implements ticketing.UserService.
func (c Client) VerifyEmail(ctx context.Context, cmd ticketing.VerifyEmail) (ticketing.User, error) {
	r, _, err := system.Command[ticketing.User](ctx, c.sys, Name, cmd.User.Slot(), opVerifyEmail, &cmd)
	return r, err
}

// Suspend implements ticketing.UserService.
func (c Client) Suspend(ctx context.Context, cmd ticketing.Suspend) (ticketing.User, error) {
	r, _, err := system.Command[ticketing.User](ctx, c.sys, Name, cmd.User.Slot(), opSuspend, &cmd)
	return r, err
}

// GiveName implements ticketing.UserService.
func (c Client) GiveName(ctx context.Context, cmd ticketing.GiveName) (ticketing.User, error) {
	r, _, err := system.Command[ticketing.User](ctx, c.sys, Name, cmd.User.Slot(), opGiveName, &cmd)
	return r, err
}

// WishName implements ticketing.UserService.
func (c Client) WishName(ctx context.Context, cmd ticketing.WishName) (ticketing.User, error) {
	r, _, err := system.Command[ticketing.User](ctx, c.sys, Name, cmd.User.Slot(), opWishName, &cmd)
	return r, err
}

// StartHandover implements ticketing.UserService.
func (c Client) StartHandover(ctx context.Context, cmd ticketing.StartHandover) (ticketing.User, error) {
	r, _, err := system.Command[ticketing.User](ctx, c.sys, Name, cmd.User.Slot(), opStartHandover, &cmd)
	return r, err
}

// AccountLog implements ticketing.UserService.
func (c Client) AccountLog(ctx context.Context, user ticketing.ID) ([]ticketing.AccountEntry, error) {
	return system.Query[[]ticketing.AccountEntry](ctx, c.sys, Name, user.Slot(), opAccountLog, &byID{user})
}
