package users

import (
	"context"
	"slices"
	"strings"
	"time"

	"ticketing/domain"
	"ticketing/runtime/shard"
	"ticketing/runtime/system"
)

var _ domain.ProfileService = Client{}

// maxFormerHandles bounds the former handles that an account remembers.
const maxFormerHandles = 16

type formerHandle struct {
	Handle string    `cbor:"1,keyasint"`
	Until  time.Time `cbor:"2,keyasint"` // the end of the hold
}

// handleState is the part of an account that concerns handles.
type handleState struct {
	User   domain.User    `cbor:"1,keyasint"`
	Former []formerHandle `cbor:"2,keyasint,omitempty"` // oldest first
}

// holds reports whether a handle, or a look-alike, is the account's current one or still on hold for it.
func (s *handleState) holds(handle string, at time.Time) bool {
	skeleton := domain.HandleSkeleton(handle)
	return domain.HandleSkeleton(s.User.Handle) == skeleton || slices.ContainsFunc(s.Former, func(f formerHandle) bool {
		return at.Before(f.Until) && domain.HandleSkeleton(f.Handle) == skeleton
	})
}

func checkHandleChanges(former []formerHandle, at time.Time) error {
	if i := len(former) - domain.MaxHandleChanges; i >= 0 && at.Before(former[i].Until) {
		return &domain.Error{
			Kind:       domain.Limited,
			RetryAfter: former[i].Until.Sub(at),
			Msg:        "You can change your handle three times in 30 days. Try again later.",
		}
	}
	return nil
}

func (s *service) handleState(v *shard.View, q *byID) (handleState, error) {
	a, err := find(v, q.ID)
	return handleState{a.User, a.FormerHandles}, err
}

// assignCommand stores a handle that the user has claimed.
type assignCommand struct {
	domain.SetHandle
	// Automatic marks a change that the user did not request. It takes effect only if the handle is still Old.
	Automatic bool   `cbor:"100,keyasint,omitempty"`
	Old       string `cbor:"101,keyasint,omitempty"`
}

func (s *service) assignHandle(tx *shard.Tx, c *assignCommand) (domain.User, error) {
	a, err := find(&tx.View, c.User)
	if err != nil || a.User.Removed || a.User.Handle == c.Handle || (c.Automatic && a.User.Handle != c.Old) {
		return a.User, err
	}
	if err := checkHandleChanges(a.FormerHandles, tx.At()); err != nil && !c.Automatic {
		return domain.User{}, err
	}
	if a.User.Handle != "" {
		former := append(a.FormerHandles, formerHandle{a.User.Handle, tx.At().Add(domain.HandleHold)})
		a.FormerHandles = former[max(0, len(former)-maxFormerHandles):]
	}
	a.User.Handle = c.Handle
	save(tx, &a)
	return a.User, nil
}

func (c Client) handleState(ctx context.Context, user domain.ID) (handleState, error) {
	return system.Query[handleState](ctx, c.sys, Name, user.Slot(), opHandleState, &byID{user})
}

func (c Client) claimant(id domain.ID) claimant { return claimant{id: id, at: c.now().UTC()} }

// claimChosen claims a handle that a user has typed.
func (c Client) claimChosen(ctx context.Context, who claimant, handle string) error {
	if err := domain.CheckHandle(handle); err != nil {
		return err
	}
	ok, err := c.claimExact(ctx, who, handle)
	if err == nil && !ok {
		return domain.CodeTaken.Field("handle", "This handle, or one that looks like it, is already taken.")
	}
	return err
}

func (c Client) claimForSignUp(ctx context.Context, cmd *domain.SignUp) (string, error) {
	who := c.claimant(cmd.ID)
	who.discreet = cmd.Discreet
	if cmd.Handle != "" {
		return cmd.Handle, c.claimChosen(ctx, who, cmd.Handle)
	}
	return c.claimDerived(ctx, who, cmd.Name, cmd.Roles)
}

// SetHandle implements domain.ProfileService.
func (c Client) SetHandle(ctx context.Context, cmd domain.SetHandle) (domain.User, domain.Position, error) {
	who := c.claimant(cmd.User)
	state, err := c.handleState(ctx, cmd.User)
	if err == nil && state.User.Handle != cmd.Handle { // before claiming, so that refused changes block no handles
		err = checkHandleChanges(state.Former, who.at)
	}
	if err == nil {
		err = c.claimChosen(ctx, who, cmd.Handle)
	}
	if err != nil {
		return domain.User{}, domain.Position{}, err
	}
	return system.Command[domain.User](ctx, c.sys, Name, cmd.User.Slot(), opAssignHandle, &assignCommand{SetHandle: cmd})
}

// deriveHandle gives an existing account a handle that is derived from its name.
func (c Client) deriveHandle(ctx context.Context, u domain.User) (domain.User, error) {
	who := c.claimant(u.ID)
	handle, err := c.claimDerived(ctx, who, u.Name, u.Roles)
	if err != nil {
		return u, err
	}
	cmd := assignCommand{domain.SetHandle{Meta: domain.Meta{At: who.at}, User: u.ID, Handle: handle}, true, u.Handle}
	u, _, err = system.Command[domain.User](ctx, c.sys, Name, u.ID.Slot(), opAssignHandle, &cmd)
	return u, err
}

// replaceModeratedHandle derives a new handle after a moderator has replaced the name, which the old one may repeat.
func (c Client) replaceModeratedHandle(ctx context.Context, u domain.User) (domain.User, error) {
	if u.Handle == "" || !u.Renamed ||
		slices.Contains(slices.Collect(handleCandidates(u.ID, u.Name, u.Roles)), strings.ToLower(u.Handle)) {
		return u, nil
	}
	return c.deriveHandle(ctx, u)
}

// needsHandle reports whether a new account must wait until its client has claimed a handle.
func needsHandle(claimed string) bool {
	return claimed == ""
}

// nextStep returns the metadata of a further command of a request. The command is remembered as long as the first.
func nextStep(first domain.Meta, step string) domain.Meta {
	if first.ID.Derived() {
		return followUp(first, domain.ID{}, step)
	}
	first.ID = domain.NewCommandID(first.ID.Time(), domain.Hash64(first.ID[:], []byte(step)))
	return first
}
