package users

import (
	"context"
	"slices"
	"time"

	"ticketing/domain"
	"ticketing/runtime/shard"
	"ticketing/runtime/system"
)

// tableQuota maps slot, keyed hash → quota.
const tableQuota = 'q'

// A quota has the uses of something that the cluster allows only a few times.
type quota struct {
	Holders []uint64  `cbor:"1,keyasint,omitempty"`
	Until   time.Time `cbor:"2,keyasint"`
	// Invitation is set in tableInvitation.
	Invitation *domain.Invitation `cbor:"3,keyasint,omitempty"`
	// ProvisionalUntil is when the cleanup deletes an invitation if its creation is still in the future.
	ProvisionalUntil time.Time `cbor:"4,keyasint,omitzero"`
	// Lasting is as in [domain.Spend].
	Lasting bool `cbor:"5,keyasint,omitempty"`
}

type spendCommand struct {
	domain.Meta `cbor:"1,keyasint"`
	Spend       domain.Spend `cbor:"2,keyasint"` // without Key
	Hash        addressHash  `cbor:"3,keyasint,omitempty"`
}

func (c *spendCommand) key() shard.Key {
	if c.Hash == nil {
		return invitationKey(c.Spend.Invitation)
	}
	return shard.KeyAt(tableQuota, c.Hash.slot(), c.Hash[:16])
}

func spend(tx *shard.Tx, c *spendCommand) (domain.Spent, error) {
	var q quota
	limit := c.Spend.Limit
	tx.Get(c.key(), &q)
	futureDated := q.Invitation == nil && domain.FutureDated(q.Until, c.Spend.Until)
	if futureDated || !tx.At().Before(q.Until) {
		q = quota{Until: c.Spend.Until, Lasting: c.Spend.Lasting}
	} else if q.Invitation != nil {
		limit = q.Invitation.MaxUses
	}

	switch i := slices.Index(q.Holders, c.Spend.Holder); {
	case c.Spend.Refund && i >= 0:
		q.Holders = slices.Delete(q.Holders, i, i+1)
	case i >= 0:
		return domain.SpentBefore, nil
	case c.Spend.Refund || len(q.Holders) >= limit:
		return domain.SpendRefused, nil
	default:
		q.Holders = append(q.Holders, c.Spend.Holder)
	}

	tx.Put(c.key(), &q)
	return domain.SpentNow, nil
}

// Spend implements domain.SignUpService.
func (c Client) Spend(ctx context.Context, s domain.Spend) (domain.Spent, error) {
	cmd := &spendCommand{Meta: domain.Meta{At: c.commandTime()}, Spend: s}
	slot := invitationSlot
	if s.Invitation.IsZero() {
		cmd.Hash = c.hash("quota\x00" + s.Key)
		cmd.Spend.Key = ""
		slot = cmd.Hash.slot()
	}
	spent, _, err := system.Command[domain.Spent](ctx, c.sys, Name, slot, opSpend, cmd)
	return spent, err
}
