package tickets

import (
	"encoding/binary"
	"slices"

	"ticketing/domain"
	"ticketing/internal/raid"
	"ticketing/runtime/shard"
)

type service struct {
	raids    *raid.Detector
	nextSlot domain.Slot // of tidy
}

type byID struct {
	ID domain.ID `cbor:"1,keyasint"`
}

// maxReporters limits the reporters that a ticket lists. Further reports join the ticket without being listed.
const maxReporters = 100

// open opens a ticket for a report, an appeal or a support request.
func (s *service) open(tx *shard.Tx, c *domain.OpenTicket) (domain.TicketChange, error) {
	const op = "tickets.open"
	if err := domain.CheckTicketText("text", c.Text); err != nil {
		return domain.TicketChange{}, domain.Wrap(op, err)
	}

	t := domain.Ticket{
		ID:        c.ID,
		Kind:      c.Kind,
		State:     domain.TicketOpen,
		Opener:    c.By.ID,
		Text:      c.Text,
		CreatedAt: tx.At(),
		Space:     c.Space,
	}
	switch c.Kind {
	case domain.TicketSupport:
	case domain.TicketReport:
		if isLate(tx, c) {
			return answerLateReport(tx, c), nil
		}
		if c.Reconsider && c.Removal != nil && tx.Format() < domain.Format12 {
			return domain.TicketChange{}, domain.NeedsFormat(tx.Format(), domain.Format12)
		}
		if joined, ok := s.join(tx, c); ok {
			keepReport(tx, &joined, c.Rev, c.Reported)
			addContext(tx, &joined, c.Rev, c.Context.All())
			return domain.TicketChange{Ticket: joined}, nil
		}
		setSubject(tx, &t, c)
		keepReport(tx, &t, c.Rev, c.Reported)
		addContext(tx, &t, c.Rev, c.Context.All())
		t.Reporters = []domain.ID{c.By.ID}
		reconsider(&t, c)
		s.rankFirstReport(tx, &t, c)
	case domain.TicketAppeal:
		if err := appeal(tx, &t, c); err != nil {
			return domain.TicketChange{}, domain.Wrap(op, err)
		}
	default:
		return domain.TicketChange{}, domain.InvalidField("kind", "The ticket kind must be report, appeal or support.")
	}

	appendEntry(tx, &t, domain.TicketEntry{Kind: domain.EntryOpened, By: author(c.By), Text: c.Text})
	put(tx, &t)
	tx.Emit(&domain.TicketOpened{Ticket: t})
	return domain.TicketChange{Ticket: t}, nil
}

// setSubject sets the item that a ticket is about, and indexes the ticket as the item's open ticket of its kind.
func setSubject(tx *shard.Tx, t *domain.Ticket, c *domain.OpenTicket) {
	t.Item = c.Item
	t.Subject = c.Subject
	t.Rev = c.Rev
	t.Author = c.Author
	t.Post = c.Post
	t.Outside = c.Outside
	tx.Put(subjectKey(tx, t.Author, t.Kind, t.Subject), t.ID)
}

// appeal makes the ticket an appeal. Only the author can appeal, and once for each decision.
func appeal(tx *shard.Tx, t *domain.Ticket, c *domain.OpenTicket) error {
	if c.By.ID != c.Author {
		return domain.CodeNotAuthor.Errorf("Only the author can appeal.")
	}
	if !c.Sanction.IsZero() {
		return appealSanction(tx, t, c)
	}

	var origin domain.Ticket
	if !c.Origin.IsZero() && tx.Get(key(c.Origin), &origin) && origin.State == domain.TicketOpen {
		return domain.Errorf(domain.Conflict, "This decision was just undone. A moderator will review it again.")
	}

	once := appealKey(c.Author, c.Subject, c.Rev)
	if anyAppeal(tx, once, func(a *domain.Ticket) bool { return a.Erased || a.Contests(c.Origin) }) {
		return domain.CodeAppealed.Errorf("You have already appealed this decision.")
	}
	if tx.Has(once) {
		once = append(once, t.ID[:]...)
	}
	if older, ok := findOpenTicket(tx, c.Author, domain.TicketAppeal, c.Subject); ok {
		if older.Rev > c.Rev { // every external revision has an appeal link
			return domain.CodeAppealed.Errorf("You have already appealed this decision.")
		}
		closeObsolete(tx, &older, domain.OutcomeSuperseded, "The author has appealed about a newer version.")
	}
	// The origin is no ticket in this slot if it is a raid, a ban or a bulk action.
	t.Origin = c.Origin
	if !c.Origin.IsZero() && (origin.ID.IsZero() || c.Origin.Slot() != c.Author.Slot()) {
		t.OriginBy = c.OriginBy
	}
	tx.Put(once, t.ID)
	setSubject(tx, t, c)
	return nil
}

// anyAppeal reports whether one of the appeals under a prefix of tableAppeal satisfies match.
func anyAppeal(tx *shard.Tx, prefix shard.Key, match func(*domain.Ticket) bool) (found bool) {
	tx.Scan(prefix, func(_ shard.Key, decode func(any)) bool {
		var id domain.ID
		var a domain.Ticket
		decode(&id)
		found = tx.Get(key(id), &a) && match(&a)
		return !found
	})
	return found
}

// join adds a report to the open ticket about the same item, if there is one.
func (s *service) join(tx *shard.Tx, c *domain.OpenTicket) (domain.Ticket, bool) {
	t, ok := findOpenTicket(tx, c.Author, c.Kind, c.Subject)
	if !ok {
		return t, false
	}

	if c.Reconsider && c.Removal != nil {
		reconsider(&t, c)
		saveAndEmit(tx, &t) // a repeated report may save nothing
	}
	if slices.Contains(t.Reporters, c.By.ID) {
		s.reportAgain(tx, &t, c)
		return t, true
	}

	s.rankReport(tx, &t, c)
	if hasRoomFor(&t, c) {
		s.countReporter(tx, &t, c)
		t.Reporters = append(t.Reporters, c.By.ID)
		appendEntry(tx, &t, domain.TicketEntry{Kind: domain.EntryJoined, By: author(c.By), Text: c.Text})
	}
	put(tx, &t)
	tx.Emit(&domain.TicketChanged{Ticket: t, Reported: true})
	return t, true
}

// findOpenTicket finds the open or expired ticket of a kind about an item.
func findOpenTicket(tx *shard.Tx, author domain.ID, kind domain.TicketKind,
	subject domain.ID) (t domain.Ticket, ok bool) {
	var id domain.ID
	ok = tx.Get(subjectKey(tx, author, kind, subject), &id) && tx.Get(key(id), &t) && t.Undecided()
	return t, ok
}

// find returns a ticket after checking that the caller may handle it. what names the action in the error message.
func find(tx *shard.Tx, id domain.ID, by domain.Principal, what string) (t domain.Ticket, err error) {
	if !by.Roles.Moderates() {
		return t, domain.Errorf(domain.Forbidden, "Only a moderator can %s a ticket.", what)
	}
	if !tx.Get(key(id), &t) {
		return t, domain.Errorf(domain.NotFound, "Ticket not found.")
	}
	return t, t.CheckHandler(by)
}

// findForUpdate is like find, but also requires that the ticket is open and not claimed by another moderator.
func findForUpdate(tx *shard.Tx, id domain.ID, by domain.Principal, what string) (domain.Ticket, error) {
	t, err := find(tx, id, by, what)
	if err != nil {
		return t, err
	}
	if t.State != domain.TicketOpen {
		return t, domain.CodeTicketClosed.Errorf("This ticket is already closed.")
	}
	if t.Claimed(tx.At()) && t.ClaimedBy.ID != by.ID {
		return t, domain.CodeTicketClaimed.Errorf("%s is working on this ticket until %s.",
			domain.Isolated(t.ClaimedBy.Name), t.ClaimedUntil.UTC().Format("15:04:05 UTC"))
	}
	return t, nil
}

// decide closes a ticket with a moderator's decision. The moderation service applies the decision to the item when it
// receives TicketDecided.
func (s *service) decide(tx *shard.Tx, c *domain.DecideTicket) (domain.TicketChange, error) {
	t, err := findForDecision(tx, c)
	if err != nil {
		return domain.TicketChange{}, err
	}
	if c.Note != "" {
		if err := domain.CheckTicketText("note", c.Note); err != nil {
			return domain.TicketChange{}, domain.Wrap("tickets.decide", err)
		}
	}
	if c.IfMatch != domain.AnyMatch && c.IfMatch != t.Moved {
		return domain.TicketChange{}, domain.Errorf(domain.Precondition, "The ticket has changed since you loaded it.")
	}

	var origin domain.Ticket
	if !t.Origin.IsZero() {
		tx.Get(key(t.Origin), &origin)
	}
	exempt := c.OnlyOperator
	if err := t.Impartial(c.By, origin); err != nil && !exempt {
		return domain.TicketChange{}, err
	}

	switch {
	case (t.AboutTrial() || t.LearnedPolicy() != "") && !c.By.Operates(t.Space):
		return domain.TicketChange{}, domain.Errorf(domain.Forbidden, "Only an operator can close this ticket.")
	case c.Outcome == domain.OutcomeAnswered &&
		(t.Kind == domain.TicketReport || t.Kind == domain.TicketSupport || t.Kind == domain.TicketRule):
	case (c.Outcome == domain.OutcomeApprove || c.Outcome == domain.OutcomeReject) &&
		(t.Item != 0 || t.Raid != nil || !t.Sanction.IsZero()):
	default:
		return domain.TicketChange{}, domain.InvalidField("outcome",
			"A ticket of kind %s cannot be closed with the outcome %q.", t.Kind, c.Outcome)
	}

	outcome := c.Outcome
	t.Note = c.Note
	if c.Removal != nil && !t.Applies(outcome, c.Removal) {
		outcome = domain.OutcomeAnswered
		trackRemoval(tx, &t, c.Removal)
	}
	if outcome != c.Outcome && t.Notices > 0 { // the message is for the author, but the senders would get it
		t.Note = ""
	}

	t.DecidedBy = c.By.ID
	if outcome == domain.OutcomeReject {
		t.DecidedPolicy = c.Policy
	}
	appendEntry(tx, &t, domain.TicketEntry{
		Kind:    domain.EntryDecided,
		By:      author(c.By),
		Staff:   true,
		Text:    t.Note,
		Outcome: outcome,
	})
	markClosed(tx, &t, outcome)
	tx.Emit(&domain.TicketDecided{Ticket: t})
	s.raidDecided(tx, &t)
	return domain.TicketChange{Ticket: t}, nil
}

// markClosed stores a ticket as closed. The caller emits the event.
func markClosed(tx *shard.Tx, t *domain.Ticket, outcome string) {
	t.State = domain.TicketClosed
	t.Outcome = outcome
	t.ClosedAt = tx.At()
	unclaim(t)
	put(tx, t)
	if about := aboutKey(tx, t); about != nil && !t.Expired() {
		tx.Delete(about)
	}
}

// closeObsolete closes a ticket that no longer needs a decision.
func closeObsolete(tx *shard.Tx, t *domain.Ticket, outcome, why string) {
	appendEntry(tx, t, domain.TicketEntry{Kind: domain.EntryClosed, Text: why, Outcome: outcome})
	markClosed(tx, t, outcome)
	tx.Emit(&domain.TicketChanged{Ticket: *t})
}

// put writes a new or changed ticket, and emits an alert if the change calls for one.
func put(tx *shard.Tx, t *domain.Ticket) {
	alertOnChange(tx, t)
	putWithoutAlert(tx, t)
}

// putWithoutAlert writes a ticket, and updates its result, the monthly totals and the answers to its notices.
func putWithoutAlert(tx *shard.Tx, t *domain.Ticket) {
	if t.Kind != domain.TicketHeld {
		var before domain.Ticket
		tx.Get(key(t.ID), &before)
		history := settleReport(tx, &before, t)
		countTicket(tx, &before, t)
		answerNotices(tx, &before, t, history)
	}
	t.Moved++
	if t.Moved == 1 && t.Outside != nil {
		tx.Put(outsideTicketKey(t), t.ID)
	}
	tx.Put(key(t.ID), t)
}

// moderated opens a ticket for held content, and closes the tickets that a decision supersedes. It avoids looking up
// tickets where it can: nearly all decisions are about a first revision, which cannot have a ticket yet.
func (s *service) moderated(tx *shard.Tx, _ *domain.Event, e *domain.Moderated) error {
	if decidedBeforeImport(tx, e) {
		return nil
	}

	if e.Decision.Kind == domain.KindText {
		defer addDecisionContext(tx, e) // after the ticket is open
	}

	countDecision(tx, e)
	correct := followDecision(tx, e)
	defer correct() // after the tickets that the decision closes or reopens
	d, done := byBan(tx, e)
	if !e.BulkAction.IsZero() {
		d, done = byBulkAction(tx, e)
	}
	s.rankByRules(tx, d)
	queueForReview(tx, e)
	if done || recalled(tx, e) || joinsReport(tx, d) {
		return nil
	}

	mergeIntoRaid(tx, d)
	waits := d.Status == domain.Held && (d.Ticket.IsZero() || d.Late() || restored(tx, d))
	human := !d.Ticket.IsZero() && !waits // a moderator made or undid a decision
	stays := false
	// External content may count its revisions from 0.
	edit := d.Rev > 1 || (d.Rev == 1 && d.Kind == domain.KindText)
	first := e.First && tx.InOrder() // the item has no held ticket yet
	// Most decisions cannot supersede a ticket, and skip the lookup.
	if !first && (human || edit || d.Status == domain.Held) {
		stays = closeSuperseded(tx, d, human)
	}
	if e.Removal != nil {
		removed(tx, e)
	}
	if stays {
		return nil
	}
	if human || d.Status != domain.Held || d.Raid {
		return nil
	}

	rev := binary.BigEndian.AppendUint32(nil, d.Rev)
	t := domain.Ticket{
		ID:        domain.NewID(d.Author.Slot(), tx.At(), domain.Hash64([]byte("held"), d.Subject[:], rev)),
		Kind:      domain.TicketHeld,
		State:     domain.TicketOpen,
		Item:      d.Kind,
		Subject:   d.Subject,
		Rev:       d.Rev,
		Author:    d.Author,
		Text:      d.Reason,
		CreatedAt: tx.At(),
		Post:      d.Post,
		Outside:   e.Text,
		Space:     d.Space,
	}
	t.StoredCause = d.HoldCause()
	rankDecision(tx, &t, d)
	tx.Put(openKey(d.Author, t.Kind, t.Subject), t.ID)
	appendEntry(tx, &t, domain.TicketEntry{Kind: domain.EntryOpened, Text: d.Reason})
	if e.Imported {
		putWithoutAlert(tx, &t)
	} else {
		put(tx, &t)
	}
	tx.Emit(&domain.TicketOpened{Ticket: t})
	return nil
}

// closeSuperseded closes the held and appeal tickets that a decision makes obsolete: those about an older revision, and
// those about the same revision if a moderator decided it in another ticket. In the latter case, an appeal is closed
// only by an approval. A late automatic verdict also closes the held ticket. The result reports whether a held ticket
// for this or a later revision stays open.
func closeSuperseded(tx *shard.Tx, d *domain.Decision, human bool) (stays bool) {
	for _, kind := range []domain.TicketKind{domain.TicketHeld, domain.TicketAppeal} {
		t, ok := findOpenTicket(tx, d.Author, kind, d.Subject)
		switch {
		case !ok || t.ID == d.Ticket:
		case t.Rev < d.Rev:
			closeObsolete(tx, &t, domain.OutcomeSuperseded, "A newer version took its place.")
			if d.Editor == nil && !inCrisis(d) {
				followUpCrisis(tx, &t, d.Rev, crisisEditedText)
			}
		case t.Rev == d.Rev && d.Late() && d.Status != domain.Held && kind == domain.TicketHeld:
			closeObsolete(tx, &t, domain.OutcomeSuperseded, "It could be checked automatically after all.")
		case t.Rev == d.Rev && human && (kind == domain.TicketHeld || d.Status == domain.Approved):
			closeObsolete(tx, &t, domain.OutcomeSuperseded, "This was settled in another ticket.")
		case kind == domain.TicketHeld:
			stays = true
		}
	}
	return stays
}

// withdrawn closes the tickets about an item that is gone. Reports go first, because the follow-up of a crisis is one.
func (s *service) withdrawn(tx *shard.Tx, _ *domain.Event, e *domain.Withdrawn) error {
	forgetBanned(tx, e.Author, e.Subject)
	if e.Kind == domain.KindText {
		eraseExternalContent(tx, e)
		return nil
	}

	for _, kind := range []domain.TicketKind{domain.TicketReport, domain.TicketHeld, domain.TicketAppeal} {
		if t, ok := findOpenTicket(tx, e.Author, kind, e.Subject); ok {
			closeObsolete(tx, &t, domain.OutcomeWithdrawn, "It was deleted.")
			followUpCrisis(tx, &t, t.Rev, crisisDeletedText)
		}
	}

	eraseReportedVersions(tx, e)
	forgetHistory(tx, e.Author, e.Subject)
	if e.HadReasons {
		scanAbout(tx, e.Author, e.Subject, func(t *domain.Ticket) { eraseReasons(tx, t) })
	}
	return nil
}
