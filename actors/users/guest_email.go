package users

import (
	"context"
	"time"

	"ticketing/domain"
	"ticketing/runtime/shard"
	"ticketing/runtime/system"
)

// tableGuestEmail maps user ID → GuestEmail. No command returns an address, so stored replies have none to erase.
const tableGuestEmail = 'g'

var errNoGuestEmail = &domain.Error{Kind: domain.NotFound, Op: "users.guestEmail"}

func guestEmailKey(user domain.ID) shard.Key { return shard.KeyOf(tableGuestEmail, user) }

func guestEmail(v *shard.View, q *byID) (e domain.GuestEmail, err error) {
	v.Get(guestEmailKey(q.ID), &e)
	return e, nil
}

// guestSearch selects an address in the slots from From up to, but not including, To.
type guestSearch struct {
	Address string      `cbor:"1,keyasint"`
	From    domain.Slot `cbor:"2,keyasint"`
	To      domain.Slot `cbor:"3,keyasint"`
	// Mailbox includes unconfirmed addresses and aliases.
	Mailbox bool `cbor:"4,keyasint,omitempty"`
}

func (q *guestSearch) matches(e *domain.GuestEmail) bool {
	if q.Mailbox {
		return domain.Mailbox(e.Address) == domain.Mailbox(q.Address)
	}
	return e.Confirmed && e.Address == q.Address
}

func guestsWithEmail(v *shard.View, q *guestSearch) (guests []domain.ID, err error) {
	for slot := q.From; slot < q.To; slot++ {
		v.Scan(shard.KeyAt(tableGuestEmail, slot), func(k shard.Key, decode func(any)) bool {
			var e domain.GuestEmail
			decode(&e)
			if q.matches(&e) {
				guests = append(guests, domain.ID(k[3:]))
			}
			return true
		})
	}
	return guests, nil
}

// currentGuestEmail returns the zero value if a guest has no address, or it has expired.
func currentGuestEmail(tx *shard.Tx, user domain.ID) domain.GuestEmail {
	var e domain.GuestEmail
	if !tx.Get(guestEmailKey(user), &e) || e.Expired(tx.At()) {
		return domain.GuestEmail{}
	}
	return e
}

func setGuestEmail(tx *shard.Tx, c *domain.SetGuestEmail) (done struct{}, _ error) {
	a, err := find(&tx.View, c.User)
	if err != nil {
		return done, err
	}
	if !a.User.Guest { // neither is a deleted account
		return done, domain.InvalidField("email", "Only guests can leave an email address with a comment.")
	}
	if currentGuestEmail(tx, c.User).Address == c.Address {
		return done, nil
	}

	e := domain.GuestEmail{ID: c.ID, Address: c.Address, Language: c.Language, Confirmed: c.Confirmed}
	if !e.Confirmed {
		e.Expires = tx.At().Add(domain.GuestEmailLife)
	}
	tx.Put(guestEmailKey(c.User), &e)
	return done, nil
}

// claimGuestConfirmation starts the address's week. So does each retry, because the request is not sent yet.
func claimGuestConfirmation(tx *shard.Tx, c *domain.ClaimGuestConfirmation) (done struct{}, _ error) {
	e := currentGuestEmail(tx, c.User)
	claimedByOther := !e.Mail.IsZero() && e.Mail != c.Mail
	if e.Address == "" || e.ID != c.ID || e.Confirmed || claimedByOther {
		return done, errNoGuestEmail
	}

	e.Mail = c.Mail
	e.Comment = c.Comment
	e.Expires = tx.At().Add(domain.GuestEmailLife)
	tx.Put(guestEmailKey(c.User), &e)
	return done, nil
}

func confirmGuestEmail(tx *shard.Tx, c *domain.ConfirmGuestEmail) (done struct{}, _ error) {
	e := currentGuestEmail(tx, c.User)
	if e.Address == "" || e.ID != c.ID {
		return done, errNoGuestEmail
	}

	e.Confirmed = true
	e.Expires = time.Time{}
	tx.Put(guestEmailKey(c.User), &e)
	return done, nil
}

func deleteGuestEmail(tx *shard.Tx, u *domain.User) {
	if u.Guest && tx.Has(guestEmailKey(u.ID)) {
		tx.Delete(guestEmailKey(u.ID))
	}
}

// GuestEmail implements domain.GuestEmailService.
func (c Client) GuestEmail(ctx context.Context, user domain.ID) (domain.GuestEmail, error) {
	e, err := system.Query[domain.GuestEmail](ctx, c.sys, Name, user.Slot(), opGuestEmail, &byID{user})
	if err != nil || e.Expired(c.now()) {
		return domain.GuestEmail{}, err
	}
	return e, nil
}

// GuestsWithEmail implements domain.GuestEmailService.
func (c Client) GuestsWithEmail(ctx context.Context, address string) ([]domain.ID, error) {
	return c.findGuests(ctx, guestSearch{Address: address})
}

// GuestsWithMailbox implements domain.GuestEmailService.
func (c Client) GuestsWithMailbox(ctx context.Context, address string) ([]domain.ID, error) {
	return c.findGuests(ctx, guestSearch{Address: address, Mailbox: true})
}

func (c Client) findGuests(ctx context.Context, q guestSearch) (all []domain.ID, _ error) {
	slots := domain.Slot(domain.Slots / len(c.sys.Shards(Name)))
	for from := domain.Slot(0); from < domain.Slots; from += slots {
		q.From = from
		q.To = from + slots
		guests, err := system.Query[[]domain.ID](ctx, c.sys, Name, from, opGuestsWithEmail, &q)
		if err != nil {
			return nil, err
		}
		all = append(all, guests...)
	}
	return all, nil
}

// SetGuestEmail implements domain.GuestEmailService.
func (c Client) SetGuestEmail(ctx context.Context, cmd domain.SetGuestEmail) error {
	_, _, err := system.Command[struct{}](ctx, c.sys, Name, cmd.User.Slot(), opSetGuestEmail, &cmd)
	return err
}

// ClaimGuestConfirmation implements domain.GuestEmailService.
func (c Client) ClaimGuestConfirmation(ctx context.Context, cmd domain.ClaimGuestConfirmation) error {
	_, _, err := system.Command[struct{}](ctx, c.sys, Name, cmd.User.Slot(), opClaimGuestConfirmation, &cmd)
	return err
}

// ConfirmGuestEmail implements domain.GuestEmailService.
func (c Client) ConfirmGuestEmail(ctx context.Context, cmd domain.ConfirmGuestEmail) error {
	_, _, err := system.Command[struct{}](ctx, c.sys, Name, cmd.User.Slot(), opConfirmGuestEmail, &cmd)
	return err
}
