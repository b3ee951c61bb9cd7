package users

import (
	"slices"
	"time"

	"ticketing/domain"
	"ticketing/runtime/shard"
)

// Limits on immediate emails in any floodWindow. Notifications over a limit go to the recipient's digest.
const (
	floodWindow     = time.Hour
	maxPerRecipient = 20
	urgentReserve   = 10 // further emails to one recipient, which only urgent tickets can use
	maxPerPair      = 5  // from one author to one recipient
	maxPerAuthor    = 50 // to all recipients; emails that followers asked for do not count
)

// A digest is sent digestDelay after its first notification. It lists a limited number of them, so that one thread or
// one author cannot crowd out the others.
const (
	digestDelay     = 24 * time.Hour
	maxDigest       = 50
	maxDigestThread = 5 // about one followed thread
	maxDigestAuthor = 10
	maxDigestSpam   = 20 // in addition to maxDigest
)

// emailHistory is what the queue remembers of a user.
type emailHistory struct {
	Received  []recentEmail `cbor:"1,keyasint,omitempty"`
	Caused    []recentEmail `cbor:"2,keyasint,omitempty"`
	Digest    domain.ID     `cbor:"3,keyasint,omitzero"` // the mail that collects notifications until DigestDue
	DigestDue time.Time     `cbor:"4,keyasint,omitzero"`
}

type recentEmail struct {
	At     time.Time `cbor:"1,keyasint"`
	Author domain.ID `cbor:"2,keyasint,omitzero"`
}

func emailHistoryKey(user domain.ID) shard.Key {
	return shard.KeyAt(tableEmailHistory, mailSlot, user[:])
}

// emailHistoryOf reads a user's history, without the emails that no longer count.
func emailHistoryOf(tx *shard.Tx, user domain.ID) (h emailHistory) {
	tx.Get(emailHistoryKey(user), &h)
	old := func(e recentEmail) bool { return tx.At().Sub(e.At).Abs() >= floodWindow }
	h.Received = slices.DeleteFunc(h.Received, old)
	h.Caused = slices.DeleteFunc(h.Caused, old)
	return h
}

func emailHistoryExpired(tx *shard.Tx, k shard.Key) bool {
	h := emailHistoryOf(tx, domain.ID(k[3:]))
	return len(h.Received)+len(h.Caused) == 0 && tx.At().After(h.DigestDue)
}

// chargeFloodLimits counts an immediate email, or reports false if it would exceed a limit.
func chargeFloodLimits(tx *shard.Tx, n *domain.AddressedNotification) bool {
	recipient := emailHistoryOf(tx, n.User)
	fromAuthor := count(recipient.Received, func(e recentEmail) bool { return e.Author == n.Author })
	limit := maxPerRecipient
	if n.Categories&domain.EmailTickets != 0 {
		limit += urgentReserve
	}
	if len(recipient.Received) >= limit || (!n.Author.IsZero() && fromAuthor >= maxPerPair) {
		return false
	}
	if !n.Author.IsZero() && n.Categories&^(domain.EmailThreads|domain.EmailSpaces) != 0 {
		author := emailHistoryOf(tx, n.Author)
		if len(author.Caused) >= maxPerAuthor {
			return false
		}
		author.Caused = append(author.Caused, recentEmail{At: tx.At()})
		tx.Put(emailHistoryKey(n.Author), author)
	}

	recipient.Received = append(recipient.Received, recentEmail{tx.At(), n.Author})
	tx.Put(emailHistoryKey(n.User), recipient)
	return true
}

// addToDigest reports whether the recipient's next digest has room for the notification.
func addToDigest(tx *shard.Tx, n *domain.AddressedNotification) bool {
	h := emailHistoryOf(tx, n.User)
	var digest domain.Mail
	// Next differs once a node has claimed the digest for sending.
	open := tx.At().Before(h.DigestDue) && tx.Get(notificationMailKey(h.Digest), &digest) &&
		digest.Next.Equal(h.DigestDue)
	if !open {
		first := newMail(tx, domain.DigestMail, n, tx.At().Add(digestDelay))
		putMail(tx, first)
		h.Digest = first.ID
		h.DigestDue = first.Next
		tx.Put(emailHistoryKey(n.User), h)
		return true
	}

	fits := n.SpamExpiry || fitsDigest(digest.Notifications, &n.EmailNotification)
	switch {
	case fits:
		digest.Notifications = append(digest.Notifications, n.EmailNotification)
	case digest.Truncated:
		return false
	default:
		digest.Truncated = true
	}

	digest.Change++
	tx.Put(notificationMailKey(digest.ID), digest)
	return fits
}

func fitsDigest(have []domain.EmailNotification, n *domain.EmailNotification) bool {
	spam := count(have, func(o domain.EmailNotification) bool { return o.AboutSpam() })
	if n.AboutSpam() {
		return spam < maxDigestSpam
	}

	ofThread := count(have, func(o domain.EmailNotification) bool { return o.Post == n.Post })
	ofAuthor := count(have, func(o domain.EmailNotification) bool { return o.Author == n.Author })
	return len(have)-spam < maxDigest && (n.Categories != domain.EmailThreads || ofThread < maxDigestThread) &&
		(n.Author.IsZero() || ofAuthor < maxDigestAuthor)
}

func count[T any](list []T, match func(T) bool) (n int) {
	for _, v := range list {
		if match(v) {
			n++
		}
	}
	return n
}
