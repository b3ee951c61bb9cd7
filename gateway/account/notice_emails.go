package account

import (
	"context"
	"slices"
	"strconv"
	"strings"
	"time"

	"ticketing/domain"
	"ticketing/gateway/edge"
	"ticketing/gateway/translation"
	"ticketing/gateway/web"
)

// An email about a legal notice has none of the sender's words, so it is of no use to a spammer. While it waits, it has
// only the notice's ID, so erasing the notice also erases the address.

// Kinds of emails about notices.
const (
	receiptMail = "legal notice receipt"
	answerMail  = "legal notice answer"
)

// Emails per day to a mailbox whose owner has not confirmed the notice.
const (
	receiptsPerDay = 3
	answersPerDay  = domain.MaxNoticeURLs
)

// SendReceipt emails a receipt for a submission, unless its address or this node has reached a limit. After an
// error, a retry of the request completes the receipt.
func (g *Handlers) SendReceipt(c *edge.Call, n *domain.LegalNotice, challenge domain.Answer) error {
	if n.Details.Email == "" || !g.CanMail() || (challenge != domain.Yes && !c.LimitUnsolvedEmail()) {
		return nil
	}
	// A retry of the request has the same reference, and so takes no second use.
	spent, err := g.Services.SignUps.Spend(c.Context(), domain.Spend{
		Key:    "receipt " + domain.Mailbox(n.Details.Email),
		Limit:  receiptsPerDay,
		Until:  c.At.Add(24 * time.Hour),
		Holder: domain.Hash64(n.Reference[:]),
	})
	if spent == domain.SpendRefused && err == nil {
		return nil
	}

	// The reference also identifies the email, so that every receipt takes a use.
	cause := domain.DerivedCommandID("receipt", n.Reference[:])
	return queueFailure(c, g.Outbox.add(noticeMail(receiptMail, n, c.At.Add(domain.MailLife)), cause))
}

func noticeMail(kind string, n *domain.LegalNotice, until time.Time) domain.Mail {
	version := strconv.FormatUint(uint64(n.Version), 10)
	return domain.Mail{
		ID:       domain.NewID(0, n.CreatedAt, domain.Hash64(n.ID[:], []byte(kind+version))),
		Kind:     kind,
		Words:    []string{"REFERENCE", n.Reference.String(), "NOTICE", n.ID.String(), "VERSION", version},
		Until:    until,
		Language: n.Language,
	}
}

// QueueNoticeEmails queues an email for each of a ticket's notices that has changed since its last one. Every node
// calls it, and the email's ID makes all calls but one a conflict.
func (g *Handlers) QueueNoticeEmails(ctx context.Context, ticket domain.ID) error {
	if !g.CanMail() {
		return nil
	}
	notices, err := g.Services.Notices.TicketNotices(ctx, ticket)
	for i := 0; i < len(notices) && err == nil; i++ {
		n := &notices[i]
		m := noticeMail(answerMail, n, n.ChangedAt.Add(domain.MailLife))
		if n.NeedsEmail() && g.Now().Before(m.Until) {
			m.Change = 1
			m.Next = n.ChangedAt
			err = ignoreObsolete(g.Services.Users.KeepMail(ctx, domain.KeepMail{Mail: m}))
			defer g.Outbox.wake()
		}
	}
	return err
}

// sendNoticeMail sends a receipt, or an answer that is still current.
func (g *Handlers) sendNoticeMail(ctx context.Context, m *domain.Mail, begin func() error) error {
	reference, _ := domain.ParseID(m.Words[1])
	all, err := g.Services.Notices.Submission(ctx, reference)
	if err != nil {
		return ignoreObsolete(err)
	}
	if m.Kind == receiptMail {
		const template = "We received your notice of illegal content on SITE. A moderator will review it, and we " +
			"will email you the decision."
		receipt := g.Language(all[0].Language).Letter(template, []string{"SITE", g.SenderName()})
		return g.mailSender(ctx, &all[0], "We received your notice", begin, receipt)
	}
	i := slices.IndexFunc(all, func(n domain.LegalNotice) bool { return noticeMail(m.Kind, &n, m.Until).ID == m.ID })
	if i < 0 || (!all[i].NeedsEmail() && !hasClaimedAnswer(m)) {
		return nil
	}
	n := &all[i]
	begin = g.claimingAnswer(ctx, m, n, begin)
	spent := domain.SpentNow
	if !n.Confirmed {
		spent, err = g.Services.SignUps.Spend(ctx, domain.Spend{
			Key:    "answer " + domain.Mailbox(n.Details.Email),
			Limit:  answersPerDay,
			Until:  g.Now().Add(24 * time.Hour),
			Holder: domain.Hash64(m.ID[:]),
		})
	}
	if err == nil && spent != domain.SpendRefused {
		subject, paragraphs := answerText(g.Language(n.Language), n, i+1, len(all))
		err = g.mailSender(ctx, n, subject, begin, paragraphs...)
	}
	if err == nil && n.NeedsEmail() { // if this fails, the next change of the ticket repeats the email
		_ = g.markEmailed(ctx, n)
	}
	return err
}

// answerText returns an English subject and translated paragraphs.
func answerText(l *translation.Language, n *domain.LegalNotice, link, links int) (subject string, paragraphs []string) {
	say := func(sentence string) { paragraphs = append(paragraphs, l.Say(sentence)) }
	if links > 1 {
		paragraphs = append(paragraphs, l.Sayf("This email is about link %d of %d in your notice.", link, links))
	}

	subject = "Decision on your notice"
	replies := n.Details.Replies
	replied := len(replies) > 0 && replies[len(replies)-1].At.Equal(n.ChangedAt)
	if n.Outcome == "" {
		subject = "Update on your notice"
		if !replied {
			say("A moderator withdrew the earlier decision.")
		}
	}

	say(web.ResultText(n.Result()))
	if !n.Policy.IsZero() {
		paragraphs = append(paragraphs, web.CitationText(l, &n.Policy))
	}
	if replied {
		say("A moderator has written to you. You can read the message on your notice's page.")
	}
	if n.CanObject() {
		say("If you disagree, you can ask for a second review on your notice's page, free of charge.")
	}
	if n.Outcome != "" {
		say(LegalAutomationText(n))
		say(web.OtherRedress)
	}
	return subject, paragraphs
}

// LegalAutomationText tells a sender whether automation took part in the outcome.
func LegalAutomationText(n *domain.LegalNotice) string {
	switch outcome := n.Shown(); {
	case outcome == domain.LegalDeleted:
		return "The notice was closed automatically."
	case outcome == domain.LegalClosed:
		return "No automated system judged your notice."
	case n.Indirect:
		return "A moderator decided about the content in a separate action. Automated tools may have helped to find it."
	}
	return "A moderator made this decision. No automated system judged your notice."
}

// mailSender sends translated paragraphs as they are, followed by the link to the notice's page.
func (g *Handlers) mailSender(ctx context.Context, n *domain.LegalNotice, subject string, begin func() error,
	paragraphs ...string) error {
	if n.Details.Email == "" {
		return nil
	}
	l := g.Language(n.Language)
	secret := g.Keys.Secret()
	words := []string{"REFERENCE", n.Reference.String()}
	link := g.Home() + domain.NoticePath(secret, n.Reference) + "?confirm=" + domain.NoticeConfirmation(secret,
		n.Reference)
	body := strings.Join(paragraphs, "\n\n") +
		l.Letter("\n\nYour reference is REFERENCE. Keep this private link to your notice's page:\n\n", words) + link +
		l.Letter("\n\nIf you did not send this notice, you can ignore this email.\n", nil)
	return g.deliver(ctx, outgoing{
		language: l,
		to:       n.Details.Email,
		subject:  l.Say(subject),
		body:     body,
		link:     link,
		button:   l.Say("View details"),
	}, begin)
}
