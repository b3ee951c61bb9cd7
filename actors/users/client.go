package users

import (
	"context"
	"math/rand/v2"
	"slices"
	"time"

	"ticketing/domain"
	"ticketing/runtime/system"
)

// Client sends each request to the leader of the responsible users shard.
type Client struct {
	sys *system.System
	key []byte
	now func() time.Time
}

var _ domain.UserService = Client{}

// NewClient returns a client for the users service. key is the cluster secret that hashes email addresses to slots. It
// reveals only which addresses share a slot, and must never change, or accounts could not be found. now is the clock
// for session expiry.
func NewClient(sys *system.System, key []byte, now func() time.Time) Client {
	return Client{sys, key, now}
}

func (c Client) commandTime() time.Time { return c.now().UTC().Truncate(time.Millisecond) }

func (c Client) slot(email string) domain.Slot { return c.hash(email).slot() }

// UserID implements domain.UserService.
func (c Client) UserID(_ context.Context, email string, at time.Time) (domain.ID, error) {
	return domain.NewID(c.slot(email), at, rand.Uint64()), nil
}

// Credentials implements domain.UserService.
func (c Client) Credentials(ctx context.Context, email string) (domain.Credentials, error) {
	slot := c.slot(email)
	known, err := system.Query[domain.Credentials](ctx, c.sys, Name, slot, opCredentials, &byEmail{slot, email})
	if id := known.User.ID; err == nil && id.Slot() != slot {
		known, err = system.Query[domain.Credentials](ctx, c.sys, Name, id.Slot(), opCredentialsOf, &byID{id})
	}
	if err == nil && known.User.Email != email {
		return domain.Credentials{}, domain.Errorf(domain.NotFound, "User not found.")
	}
	return known, err
}

// User implements domain.UserService.
func (c Client) User(ctx context.Context, id domain.ID) (domain.User, error) {
	return system.Query[domain.User](ctx, c.sys, Name, id.Slot(), opUser, &byID{id})
}

// SetRoles implements domain.UserService.
func (c Client) SetRoles(ctx context.Context, cmd domain.SetRoles) (domain.User, error) {
	u, _, err := system.Command[domain.User](ctx, c.sys, Name, cmd.User.Slot(), opSetRoles, &cmd)
	return u, err
}

// StartSession implements domain.UserService.
func (c Client) StartSession(ctx context.Context, cmd domain.StartSession) (domain.UserSession, error) {
	return unpack(system.Command[sessionReply](ctx, c.sys, Name, cmd.User.Slot(), opStartSession, &cmd))
}

// RenewSession implements domain.UserService.
func (c Client) RenewSession(ctx context.Context, cmd domain.RenewSession) (domain.UserSession, error) {
	s, _, err := system.Command[domain.UserSession](ctx, c.sys, Name, cmd.User.Slot(), opRenewSession, &cmd)
	return s, err
}

// EndSession implements domain.UserService.
func (c Client) EndSession(ctx context.Context, cmd domain.EndSession) error {
	_, _, err := system.Command[struct{}](ctx, c.sys, Name, cmd.User.Slot(), opEndSession, &cmd)
	return err
}

// Session implements domain.UserService.
func (c Client) Session(ctx context.Context, user, session domain.ID) (domain.UserSession, error) {
	s, err := system.Query[domain.UserSession](ctx, c.sys, Name, user.Slot(), opSession, &bySession{user, session})
	if err == nil && !s.Session.Alive(c.now()) {
		return domain.UserSession{}, errNoSession
	}
	return s, err
}

// Sessions implements domain.UserService.
func (c Client) Sessions(ctx context.Context, user domain.ID) ([]domain.Session, error) {
	all, err := system.Query[[]domain.Session](ctx, c.sys, Name, user.Slot(), opSessions, &byID{user})
	now := c.now()
	return slices.DeleteFunc(all, func(s domain.Session) bool { return !s.Alive(now) }), err
}

// RefreshSession implements domain.UserService.
func (c Client) RefreshSession(ctx context.Context, cmd domain.RefreshSession) (domain.Refreshed, error) {
	r, _, err := system.Command[domain.Refreshed](ctx, c.sys, Name, cmd.User.Slot(), opRefreshSession, &cmd)
	return r, err
}

// SetPassword implements domain.UserService.
func (c Client) SetPassword(ctx context.Context, cmd domain.SetPassword) (domain.UserSession, error) {
	r, _, err := system.Command[domain.UserSession](ctx, c.sys, Name, cmd.User.Slot(), opSetPassword, &cmd)
	return r, err
}

// SetName implements domain.UserService.
func (c Client) SetName(ctx context.Context, cmd domain.SetName) (domain.User, error) {
	r, _, err := system.Command[domain.User](ctx, c.sys, Name, cmd.User.Slot(), opSetName, &cmd)
	return r, err
}

// SetDisabled implements domain.UserService.
func (c Client) SetDisabled(ctx context.Context, cmd domain.SetDisabled) (domain.User, error) {
	r, _, err := system.Command[domain.User](ctx, c.sys, Name, cmd.User.Slot(), opSetDisabled, &cmd)
	return r, err
}

// RemoveUser implements domain.UserService.
func (c Client) RemoveUser(ctx context.Context, cmd domain.RemoveUser) (domain.User, error) {
	return c.remove(ctx, removeCommand{RemoveUser: cmd})
}

// remove deletes an account, and then releases its identities, addresses and handles.
func (c Client) remove(ctx context.Context, cmd removeCommand) (domain.User, error) {
	before, err := c.User(ctx, cmd.User)
	if err != nil {
		return before, err
	}

	var handles handleState
	if before.Handle != "" {
		if handles, err = c.handleState(ctx, cmd.User); err != nil {
			return before, err
		}
	}

	var linked domain.LinkedIdentities
	if before.Methods.Has(domain.AuthOIDC) {
		if linked, err = c.Identities(ctx, cmd.User); err != nil {
			return before, err
		}
	}

	// A failure does not stop the deletion, because former addresses also expire by themselves.
	gone, _ := system.Query[[]string](ctx, c.sys, Name, cmd.User.Slot(), opFormers, &byID{cmd.User})
	cmd.Address = c.hash(before.Email)
	r, _, err := system.Command[domain.User](ctx, c.sys, Name, cmd.User.Slot(), opRemoveUser, &cmd)
	if !r.Removed {
		return r, err
	}

	for _, identity := range linked.Identities {
		if err == nil {
			c.giveUpIdentity(ctx, r, identity.ID())
		}
	}

	moved := c.slot(before.Email) != cmd.User.Slot()
	if moved {
		gone = append(gone, before.Email)
	}
	for _, email := range gone {
		if err == nil {
			err = c.release(ctx, cmd.Meta, cmd.User, email, time.Time{})
		}
	}
	if err == nil && moved {
		err = c.forgetAddress(ctx, cmd.User)
	}

	if err == nil && before.Handle != "" {
		// The account is deleted regardless. A claim that is left behind counts as abandoned.
		_ = c.retireHandles(ctx, c.now().UTC(), handles)
	}
	return r, err
}

// StartProof implements domain.UserService.
func (c Client) StartProof(ctx context.Context, cmd domain.StartProof) (domain.User, error) {
	r, _, err := system.Command[domain.User](ctx, c.sys, Name, cmd.User.Slot(), opStartProof, &cmd)
	return r, err
}

// Proven implements domain.UserService.
func (c Client) Proven(ctx context.Context, user domain.ID, token []byte) (domain.User, error) {
	return system.Query[domain.User](ctx, c.sys, Name, user.Slot(), opProven, &byToken{user, token})
}

// ResetPassword implements domain.UserService.
func (c Client) ResetPassword(ctx context.Context, cmd domain.ResetPassword) (domain.User, error) {
	r, _, err := system.Command[domain.User](ctx, c.sys, Name, cmd.User.Slot(), opResetPassword, &cmd)
	return r, err
}

// VerifyEmail implements domain.UserService.
func (c Client) VerifyEmail(ctx context.Context, cmd domain.VerifyEmail) (domain.User, error) {
	r, _, err := system.Command[domain.User](ctx, c.sys, Name, cmd.User.Slot(), opVerifyEmail, &cmd)
	return r, err
}

// Suspend implements domain.UserService.
func (c Client) Suspend(ctx context.Context, cmd domain.Suspend) (domain.User, error) {
	r, _, err := system.Command[domain.User](ctx, c.sys, Name, cmd.User.Slot(), opSuspend, &cmd)
	return r, err
}

// GiveName implements domain.UserService.
func (c Client) GiveName(ctx context.Context, cmd domain.GiveName) (domain.User, error) {
	r, _, err := system.Command[domain.User](ctx, c.sys, Name, cmd.User.Slot(), opGiveName, &cmd)
	if err != nil {
		return r, err
	}
	return c.replaceModeratedHandle(ctx, r)
}

// NotePromotion implements domain.UserService.
func (c Client) NotePromotion(ctx context.Context, cmd domain.NotePromotion) (domain.User, error) {
	u, _, err := system.Command[domain.User](ctx, c.sys, Name, cmd.User.Slot(), opNotePromotion, &cmd)
	return u, err
}

// WishName implements domain.UserService.
func (c Client) WishName(ctx context.Context, cmd domain.WishName) (domain.User, error) {
	r, _, err := system.Command[domain.User](ctx, c.sys, Name, cmd.User.Slot(), opWishName, &cmd)
	return r, err
}

// StartHandover implements domain.UserService.
func (c Client) StartHandover(ctx context.Context, cmd domain.StartHandover) (domain.User, error) {
	r, _, err := system.Command[domain.User](ctx, c.sys, Name, cmd.User.Slot(), opStartHandover, &cmd)
	return r, err
}

// AccountLog implements domain.UserService.
func (c Client) AccountLog(ctx context.Context, user domain.ID) ([]domain.AccountEntry, error) {
	return system.Query[[]domain.AccountEntry](ctx, c.sys, Name, user.Slot(), opAccountLog, &byID{user})
}
