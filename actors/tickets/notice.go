package tickets

import (
	"cmp"
	"encoding/binary"
	"slices"
	"time"

	"ticketing/domain"
	"ticketing/runtime/shard"
)

const (
	tableSubmission    = 'R' // reference → the IDs of its notices
	tableNotice        = 'G' // notice id → LegalNotice
	tableTicketNotice  = 'M' // ticket id, notice id → notice id
	tableSubjectNotice = 'B' // author id, subject id, notice id → notice id
)

// maxTicketNotices limits the notices in one ticket. Further ones get tickets of their own.
const maxTicketNotices = 200

const (
	noticeText    = "A notice of illegal content was received."
	objectionText = "The sender of a notice asks for a second review."
)

func noticeKey(id domain.ID) shard.Key { return shard.KeyOf(tableNotice, id) }

// putNotice is the only function that writes a notice.
func putNotice(tx *shard.Tx, n *domain.LegalNotice) {
	var before domain.LegalNotice
	tx.Get(noticeKey(n.ID), &before)
	recount(tx, n.ID.Slot(), noticeTally(&before), noticeTally(n))
	tx.Put(noticeKey(n.ID), n)
}

// listNotices returns the notices under a prefix of an index, oldest first, except those that were replaced.
func listNotices(v *shard.View, prefix shard.Key) (all []domain.LegalNotice) {
	v.Scan(prefix, func(_ shard.Key, decode func(any)) bool {
		var id domain.ID
		var n domain.LegalNotice
		decode(&id)
		if v.Get(noticeKey(id), &n) && n.MovedTo.IsZero() {
			all = append(all, n)
		}
		return true
	})
	return all
}

func noticesOf(v *shard.View, ticket domain.ID) []domain.LegalNotice {
	return listNotices(v, shard.KeyOf(tableTicketNotice, ticket))
}

func registerNotice(tx *shard.Tx, c *domain.RegisterNotice) (domain.RegisterNotice, error) {
	tx.Put(shard.KeyOf(tableSubmission, c.Reference), c.Notices)
	return domain.RegisterNotice{Reference: c.Reference, Notices: c.Notices}, nil
}

func (s *service) fileNotice(tx *shard.Tx, c *domain.FileNotice) (out domain.TicketChange, err error) {
	n := c.Notice
	if known := new(domain.LegalNotice); tx.Get(noticeKey(n.ID), known) {
		tx.Get(key(known.Ticket), &out.Ticket)
		return out, nil
	}
	return domain.TicketChange{Ticket: s.queueNotice(tx, &n, c.Target, domain.ID{})}, nil
}

// queueNotice puts a notice into the open report about its target, or into a new one. objectedTo is the moderator whose
// decision needs a second review. A notice is no reporter, so it counts toward no threshold and runs no rule.
func (s *service) queueNotice(tx *shard.Tx, n *domain.LegalNotice, to domain.NoticeTarget,
	objectedTo domain.ID) domain.Ticket {
	if to.Author.Slot() != n.ID.Slot() { // the URL has changed its meaning since the ID was chosen
		to = domain.NoticeTarget{}
	}
	t, joined := findOpenTicket(tx, to.Author, domain.TicketReport, to.Subject)
	joined = joined && to.Found && (!to.Subject.IsZero() || t.Author == to.Author)
	if joined && t.Notices >= maxTicketNotices {
		joined = false
		to.Found = false
	}
	text := noticeText
	if !n.ObjectedAt.IsZero() {
		text = objectionText
	}
	if !joined {
		t = noticeTicket(tx, n, &to, text)
	}
	if to.Found {
		keepReport(tx, &t, to.Rev, to.Reported)
		addContext(tx, &t, to.Rev, to.Context.All())
	}
	t.OriginBy = cmp.Or(objectedTo, t.OriginBy)
	n.Rev = t.Rev
	if to.Found { // the content may have been edited since the ticket opened
		n.Rev = loadHistory(tx, t.Author, t.Subject).seenRevision(&t, to.Rev)
	}
	s.rankNotice(tx, &t, n, to.Policy)
	addNotice(tx, &t, n)
	put(tx, &t)
	if joined {
		tx.Emit(&domain.TicketChanged{Ticket: t})
	} else {
		tx.Emit(&domain.TicketOpened{Ticket: t})
	}
	return t
}

func noticeTicket(tx *shard.Tx, n *domain.LegalNotice, to *domain.NoticeTarget, text string) domain.Ticket {
	entropy := domain.Hash64([]byte("notice"), n.ID[:], binary.BigEndian.AppendUint32(nil, n.Version))
	t := domain.Ticket{
		ID:         domain.NewID(n.ID.Slot(), tx.At(), entropy),
		Kind:       domain.TicketReport,
		State:      domain.TicketOpen,
		Text:       text,
		CreatedAt:  tx.At(),
		Author:     to.Author,
		Space:      to.Space,
		Unattached: !to.Found,
	}
	if to.Found {
		t.Item = to.Item
		t.Subject = to.Subject
		t.Rev = to.Rev
		t.Post = to.Post
		t.Outside = to.Outside
		tx.Put(aboutKey(tx, &t), t.ID)
	}
	appendEntry(tx, &t, domain.TicketEntry{Kind: domain.EntryOpened, Text: text})
	return t
}

// addNotice makes a notice wait for a ticket, which the caller then writes.
func addNotice(tx *shard.Tx, t *domain.Ticket, n *domain.LegalNotice) {
	t.Notices++
	t.NoticedAt = tx.At()
	t.NoticeCategory = n.Category
	n.Ticket = t.ID
	tx.Put(shard.KeyOf(tableTicketNotice, t.ID, n.ID[:]), n.ID)
	if !t.Subject.IsZero() {
		tx.Put(shard.KeyOf(tableSubjectNotice, t.Author, t.Subject[:], n.ID[:]), n.ID)
	}
	putNotice(tx, n)
}

// rankNotice ranks a notice like the report of a new account, and makes it due within [domain.NoticeDue].
func (s *service) rankNotice(tx *shard.Tx, t *domain.Ticket, n *domain.LegalNotice, policy domain.PolicyRef) {
	if policy.Severity > t.Policy.Severity {
		t.Policy = policy
	}
	severity := policy.Severity
	if slices.Contains([]string{domain.NoticeCategoryMinors, "risk_for_public_security", "self_harm"}, n.Category) {
		severity = domain.PolicyHigh // no stock policy has these categories
	}
	r := domain.ReportFacts{}.Rank(severity, n.Details.Explanation, tx.At())
	if t.Moved == 0 {
		setRank(tx, t, r)
	} else if !s.raise(tx, t, r) {
		t.Ranked = t.Rank()
	}

	due := cmp.Or(n.ObjectedAt, n.CreatedAt).Add(domain.NoticeDue)
	if late := s.settings().Due(t.Ranked).Sub(due); late > 0 {
		t.Ranked.Since = t.Ranked.Since.Add(-late)
	}
}

func errNoticeChanged() error {
	return domain.Errorf(domain.Conflict, "This notice has just changed. Reload the page.")
}

func (s *service) changeNotice(tx *shard.Tx, c *domain.ChangeNotice) (done struct{}, err error) {
	var n domain.LegalNotice
	var t domain.Ticket
	if !tx.Get(noticeKey(c.ID), &n) || (!n.MovedTo.IsZero() && n.MovedTo != c.MovedTo) {
		return done, errNoticeChanged()
	}

	tx.Get(key(n.Ticket), &t)
	switch c.Action {
	case domain.ConfirmNotice:
		n.Confirmed = true
	case domain.ShareSender:
		if !n.CanShareSender() {
			return done, nil
		}
		n.Details.Shared = true
		if t.State == domain.TicketOpen {
			defer saveAndEmit(tx, &t)
		}
	case domain.NoticeEmailed:
		n.Emailed = max(n.Emailed, c.Version)
	case domain.EraseNotice:
		eraseDetails(&n)
	case domain.ObjectNotice:
		return done, s.object(tx, &n, &t, c)
	case domain.ReplyNotice:
		if n.Erased || n.External || len(n.Details.Replies) >= domain.MaxNoticeReplies {
			return done, domain.Errorf(domain.Conflict, "This sender cannot get further replies.")
		}
		n.Details.Replies = append(n.Details.Replies, domain.LegalReply{
			At:           tx.At(),
			Text:         c.Text,
			SenderHidden: c.SenderHidden,
		})
		n.Version++
		n.ChangedAt = tx.At()
		defer saveAndEmit(tx, &t) // which starts the email
	case domain.AnswerNotice:
		if !n.CanAnswer() {
			return done, errNoticeChanged()
		}
		n.Details.Replies = append(n.Details.Replies, domain.LegalReply{At: tx.At(), Text: c.Text, FromSender: true})
		defer saveAndEmit(tx, &t)
	case domain.AttachNotice:
		n.MovedTo = c.MovedTo
		eraseDetails(&n)
		defer noticeLeft(tx, &t)
	}

	putNotice(tx, &n)
	return done, nil
}

func (s *service) object(tx *shard.Tx, n *domain.LegalNotice, decided *domain.Ticket, c *domain.ChangeNotice) error {
	if !n.CanObject() {
		return domain.Errorf(domain.Conflict, "You can ask for a second review once, after a decision.")
	}
	n.ObjectedAt = tx.At()
	n.FirstOutcome = n.Outcome
	n.FirstDecidedAt = n.DecidedAt
	n.Details.Objection = c.Text
	n.Outcome = ""
	n.Detail = ""
	n.DecidedAt = time.Time{}
	n.Policy = domain.PolicyRef{}
	n.Indirect = false
	n.Version++
	n.Emailed = n.Version
	s.queueNotice(tx, n, c.Target, decided.DecidedBy)
	return nil
}

// noticeLeft closes a ticket if its last notice was attached to other content, and nothing else asks for a review.
func noticeLeft(tx *shard.Tx, t *domain.Ticket) {
	if t.State == domain.TicketOpen && len(t.Reporters) == 0 && !t.Automatic && len(noticesOf(&tx.View, t.ID)) == 0 {
		closeObsolete(tx, t, domain.OutcomeSuperseded, "The notice was attached to other content.")
	}
}

func eraseDetails(n *domain.LegalNotice) {
	n.Details = domain.NoticeDetails{}
	n.Concerns = nil
	n.Erased = true
}

// expireNotices erases the details of a slot's old notices, and returns the number of rows that it has read.
func expireNotices(tx *shard.Tx, scanner shard.Scanner, slot domain.Slot) (rows int) {
	scanner.Scan(shard.KeyAt(tableNotice, slot), nil, func(k shard.Key, value []byte) bool {
		var n domain.LegalNotice
		scanner.Decode(k, value, &n)
		rows++
		if !n.Erased && n.Outcome != "" && tx.Now().Sub(n.ChangedAt) > domain.NoticeRetention {
			eraseDetails(&n)
			putNotice(tx, &n)
		}
		return true
	})
	return rows
}
