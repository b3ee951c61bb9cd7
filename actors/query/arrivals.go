package query

import (
	"context"
	"errors"

	"github.com/cockroachdb/pebble/v2"

	"ticketing/domain"
	"ticketing/runtime/wire"
)

// An Arrival is an unpublished item or an unconfirmed account that the spam retention job has yet to schedule. A
// rebuild lists them all again, which is harmless.
type Arrival struct {
	ID   domain.ID       `cbor:"1,keyasint"`
	Kind domain.ItemKind `cbor:"2,keyasint,omitempty"` // 0 for an account
	Rev  uint32          `cbor:"3,keyasint,omitempty"`
}

// arrivalsComplete names the meta key that exists once the list also covers what earlier releases have stored.
const arrivalsComplete = "arrivals"

func arrivalKey(id domain.ID) []byte { return ticketList(arrivals, id[:]...) }

// listItemArrival updates an item's entry. mayBeListed saves the write for the many items that are never stopped.
func listItemArrival(b *pebble.Batch, kind domain.ItemKind, id domain.ID, c *domain.Content, mayBeListed bool) error {
	if !c.Withheld() {
		if mayBeListed {
			return b.Delete(arrivalKey(id), nil)
		}
		return nil
	}

	return b.Set(arrivalKey(id), wire.Marshal(&Arrival{ID: id, Kind: kind, Rev: c.Rev}), nil)
}

func listAccountArrival(b *pebble.Batch, u *domain.User) error {
	return setOrDelete(b, arrivalKey(u.ID), wire.Marshal(&Arrival{ID: u.ID}), !u.Verified && !u.Removed)
}

// Arrivals returns up to limit of the arrivals for which [Projection.ArrivalsScheduled] has not been called, in the
// order of their IDs. Starting at from saves stepping over the deleted entries of earlier batches. The first call for a
// database reads all accounts and all held and rejected items.
func (p *Projection) Arrivals(ctx context.Context, from domain.ID, limit int) (list []Arrival, _ error) {
	const op = "query.Arrivals"
	if err := p.backfillArrivals(ctx); err != nil {
		return nil, domain.Wrap(op, err)
	}

	it, err := p.iterate(ticketList(arrivals))
	if err != nil {
		return nil, domain.Wrap(op, err)
	}
	for ok := it.SeekGE(arrivalKey(from)); ok && err == nil && len(list) < limit; ok = it.Next() {
		var a Arrival
		err = wire.Unmarshal(it.Value(), &a)
		list = append(list, a)
	}
	return list, domain.Wrap(op, errors.Join(err, it.Close()))
}

// ArrivalsScheduled removes arrivals from the list.
func (p *Projection) ArrivalsScheduled(list []Arrival) error {
	for _, a := range list {
		if err := p.db.Delete(arrivalKey(a.ID), pebble.NoSync); err != nil {
			return domain.Wrap("query.ArrivalsScheduled", err)
		}
	}
	return nil
}

// backfillArrivals does not block the writer. It may list an outdated entry, which the job discards later.
func (p *Projection) backfillArrivals(ctx context.Context) error {
	if _, complete, err := p.get(metaKey(arrivalsComplete)); complete || err != nil {
		return err
	}

	for _, kind := range []byte{kindStopped, kindUser} {
		err := p.scan([]byte{kind}, func(k, v []byte) error {
			if err := ctx.Err(); err != nil {
				return err
			}

			b := p.db.NewBatch()
			defer b.Close()
			if err := p.listStoredArrival(b, k, v); err != nil {
				return err
			}
			return b.Commit(pebble.NoSync)
		})
		if err != nil {
			return err
		}
	}
	return p.db.Set(metaKey(arrivalsComplete), nil, pebble.NoSync)
}

// listStoredArrival lists the account or item behind a key of kindUser or kindStopped.
func (p *Projection) listStoredArrival(b *pebble.Batch, k, v []byte) error {
	if k[0] == kindUser {
		var u domain.User
		if err := wire.Unmarshal(v, &u); err != nil {
			return err
		}
		return listAccountArrival(b, &u)
	}

	if len(v) > 0 { // the post of a comment
		m, ok, err := p.commentAt(readID(v), lastPlace(k))
		if err != nil || !ok {
			return err
		}
		return listItemArrival(b, domain.KindComment, m.ID, &m.Content, false)
	}

	post, err := p.post(lastPlace(k).id)
	if err != nil || post == nil {
		return err
	}
	return listItemArrival(b, domain.KindPost, post.ID, &post.Content, false)
}
