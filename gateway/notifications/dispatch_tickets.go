package notifications

import "ticketing/domain"

// urgency returns the headline of the email about a ticket in the urgent band, or "" for other tickets. The exceptions
// are a legal notice, a learned policy, and a raid: its copies are hidden and can wait, but moderators may want to
// start a lockdown.
func urgency(t *domain.Ticket) string {
	switch {
	case t.State != domain.TicketOpen:
	case !t.EscalatedAt.IsZero():
		return "A moderator escalated a ticket"
	case t.Crisis():
		return "Member may be in crisis"
	case t.Notices > 0:
		return "A notice of illegal content needs a review"
	case t.AboutTrial():
		return "An API key started a trial"
	case t.LearnedPolicy() != "":
		return "A learned policy needs your decision"
	case t.Raid != nil:
		return "A spam wave was detected"
	case t.Rank().Priority != domain.PriorityUrgent:
	case t.Kind == domain.TicketRule:
		return "A rule needs attention"
	case t.Rank().Cause == domain.CauseRule:
		return "A rule marked content as urgent"
	default:
		return "A report is urgent"
	}
	return ""
}

// heldVersion differs from every urgentVersion, so that a ticket which becomes urgent later notifies again.
func heldVersion(t *domain.Ticket) int64 {
	if plugin, _ := t.HoldCause().Rule(); plugin == "spam" {
		return domain.HeldSpamVersion
	}
	return 1
}

// awaitsReview reports whether a ticket is about content that is still held and was not imported.
func awaitsReview(t *domain.Ticket) bool {
	return t.Kind == domain.TicketHeld && t.State == domain.TicketOpen &&
		(!t.Subject.Timeless() || t.Item.OfAccount())
}

// cameFromExport reports whether a ticket's post or comment was held on another server, which has emailed about it.
// Such content keeps its ID, so the ticket does not tell. The read model may not have the content yet.
func (d *dispatcher) cameFromExport(t *domain.Ticket) (bool, error) {
	switch t.Item {
	case domain.KindPost:
		post, err := d.Services.Posts.Post(d.ctx, t.Subject)
		return post.LastChangedByImport(), ignoreNotFound(err)
	case domain.KindComment:
		comment, err := d.Services.Comments.Comment(d.ctx, t.Subject)
		return comment.LastChangedByImport(), ignoreNotFound(err)
	}
	return false, nil
}

// informsOperators reports whether a ticket is a message from the server to the operators of its space.
func informsOperators(t *domain.Ticket) bool { return t.AboutTrial() || t.LearnedPolicy() != "" }

// handles reports whether a ticket is for someone. Escalated tickets are for operators.
func handles(who domain.Principal, t *domain.Ticket) bool {
	if !t.EscalatedAt.IsZero() || informsOperators(t) {
		return who.Operates(t.Space)
	}
	return t.HandledBy(who) && who.ID != t.Author
}

// urgentVersion lets a ticket notify once more when it is escalated. It is negative, to differ from every decision.
func urgentVersion(t *domain.Ticket) int64 {
	if t.EscalatedAt.IsZero() {
		return 0
	}
	return -t.EscalatedAt.UnixMilli()
}

// ticket notifies the people who wait for a ticket of its outcome, and the staff of urgent tickets and held content.
func (d *dispatcher) ticket(ev *domain.Event, t *domain.Ticket) error {
	n := domain.EmailNotification{Kind: domain.KindTicket, Subject: t.ID}
	if kind, at := t.Notice(); kind != 0 && fresh(at, ev) {
		n.Categories, n.Version = domain.EmailDecisions, at.UnixMilli()
		for user := range t.NoticeRecipients() {
			if err := d.notify(user, n, t.Space); err != nil {
				return err
			}
		}
	}
	changed, _ := ev.Data.(*domain.TicketChanged)
	news := ev.Type == domain.EvTicketOpened || (changed != nil && changed.Reported) || (t.Notices > 0 &&
		fresh(t.NoticedAt, ev)) ||
		((t.Ranked.Cause == domain.CauseRule || t.Crisis()) && fresh(t.Ranked.Since, ev))
	n.Categories, n.Version, n.Author = domain.EmailTickets, urgentVersion(t), t.Opener
	if !t.EscalatedAt.IsZero() {
		news = fresh(t.EscalatedAt, ev)
		n.Author = domain.ID{}
	}
	held := ev.Type == domain.EvTicketOpened && awaitsReview(t)
	if held {
		if restored, err := d.cameFromExport(t); err != nil || restored {
			return err
		}
	}
	switch urgent := news && urgency(t) != ""; {
	case urgent && held:
		n.Categories |= domain.EmailHeld
	case held:
		n.Categories = domain.EmailHeld
		n.Version = heldVersion(t)
		n.Author = t.Author
	case !urgent:
		return nil
	}
	staff, err := d.StaffOf(d.ctx, t.Space)
	for user, roles := range staff {
		if err == nil && handles(domain.Principal{ID: user, Roles: roles}, t) {
			err = d.notify(user, n, t.Space)
		}
	}
	if err != nil {
		return err
	}

	return d.lastResort(t)
}
