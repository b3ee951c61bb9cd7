package users

import (
	"context"
	"encoding/binary"

	"golang.org/x/sync/errgroup"

	"ticketing/domain"
	"ticketing/runtime/shard"
	"ticketing/runtime/system"
)

// tableHandleSweep has one row, in slot 0: the handleSweep.
const tableHandleSweep = 'S'

// Bounds of one step of the sweep, so that it does not hold up other commands.
const (
	sweepKeys     = 2048
	sweepAccounts = 128
	sweepWorkers  = 32
)

// handleSweep is the progress of the sweep in one epoch of the event logs.
type handleSweep struct {
	domain.Meta `cbor:"1,keyasint,omitzero"`
	Epoch       uint64    `cbor:"2,keyasint,omitempty"`
	Next        shard.Key `cbor:"3,keyasint,omitempty"` // a slot, or a key in it; beyond the last slot when done
}

func (w *handleSweep) slot() domain.Slot { return domain.Slot(binary.BigEndian.Uint16(w.Next)) }

func slotStart(slot int) shard.Key { return binary.BigEndian.AppendUint16(nil, uint16(slot)) }

func (s *service) handleSweep(v *shard.View, _ *struct{}) (w handleSweep, _ error) {
	if !v.Get(shard.KeyAt(tableHandleSweep, 0), &w) || w.Epoch != v.Epoch() {
		w = handleSweep{Epoch: v.Epoch(), Next: slotStart(0)}
	}
	return w, nil
}

func (s *service) saveHandleSweep(tx *shard.Tx, c *handleSweep) (struct{}, error) {
	tx.Put(shard.KeyAt(tableHandleSweep, 0), handleSweep{Epoch: c.Epoch, Next: c.Next})
	return struct{}{}, nil
}

// listAccounts returns a page of the shard's accounts, without the deleted ones.
func (s *service) listAccounts(v *shard.View, q *shard.ListingQuery) (page shard.ListingPage[domain.User], _ error) {
	looked := 0
	v.ScanFrom(nil, q.From, func(k shard.Key, decode func(any)) bool {
		looked++
		if looked > sweepKeys || len(page.Items) == sweepAccounts {
			page.Next = k
		} else if k.Table() == tableAccount {
			var a account
			decode(&a)
			if !a.User.Removed && !a.User.Guest {
				page.Items = append(page.Items, a.User)
			}
		}
		return page.Next == nil
	})
	return page, nil
}

// SweepHandles gives every account a handle, and makes sure that every handle is claimed. It does its work once per
// epoch, so again after a restore or a recovery, whose shards may be from slightly different moments. It resumes where
// an earlier call stopped, and concurrent calls are harmless.
func (c Client) SweepHandles(ctx context.Context) error {
	w, err := system.Query[handleSweep](ctx, c.sys, Name, 0, opHandleSweep, &struct{}{})
	for err == nil && w.slot() < domain.Slots {
		w, err = c.sweepPage(ctx, w)
	}
	return err
}

func (c Client) sweepPage(ctx context.Context, w handleSweep) (handleSweep, error) {
	page, err := system.Query[shard.ListingPage[domain.User]](ctx, c.sys, Name, w.slot(), opListAccounts,
		&shard.ListingQuery{From: w.Next})
	if err != nil {
		return w, err
	}

	var workers errgroup.Group
	workers.SetLimit(sweepWorkers)
	for _, u := range page.Items {
		workers.Go(func() error { return c.ensureHandle(ctx, u) })
	}

	if err := workers.Wait(); err != nil {
		return w, err
	}

	next := handleSweep{Epoch: w.Epoch, Next: page.Next}
	shards := len(c.sys.Shards(Name))
	if len(next.Next) == 0 {
		next.Next = slotStart((w.slot().Shard(shards) + 1) * domain.Slots / shards)
	}
	if len(page.Items) > 0 || next.slot() == domain.Slots {
		_, _, err = system.Command[struct{}](ctx, c.sys, Name, 0, opSaveHandleSweep, &next)
	}
	return next, err
}

// ensureHandle leaves an account with a claimed handle. If another account holds the claim, this one gets a new handle.
func (c Client) ensureHandle(ctx context.Context, u domain.User) error {
	if u.Handle != "" {
		q := claimCommand{Hash: c.handleHash(u.Handle)}
		have, err := system.Query[handleClaim](ctx, c.sys, Name, q.Hash.slot(), opHandleClaim, &q)
		if err != nil || have.User == u.ID {
			return err
		}
		if ok, err := c.claimExact(ctx, c.claimant(u.ID), u.Handle); err != nil || ok {
			return err
		}
	}
	_, err := c.deriveHandle(ctx, u)
	return err
}
