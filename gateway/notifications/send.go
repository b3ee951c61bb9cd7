package notifications

import (
	"cmp"
	"context"
	"slices"

	"ticketing/api"
	"ticketing/domain"
	"ticketing/gateway/edge"
	"ticketing/gateway/web"
	"ticketing/internal/text/markdown"
)

// noticesPath lists a user's notifications. Emails link to it in place of content that the user cannot read.
const noticesPath = "/dashboard/notices"

// entry is a notification as an email shows it.
type entry struct {
	headline string    // in English, until it is translated
	title    string    // of the thread, if the recipient may read it
	space    string    // its name, likewise
	slug     string    // of that space
	author   string    // unless the headline has the name
	text     string    // of the post or comment
	reason   string    // of a moderation decision
	page     string    // for staff: the URL of a comment's page on another site
	pagePath string    // that page's path, if page is a redirect to it
	path     string    // or the absolute URL of a comment on the page that embeds it
	thread   domain.ID // zero unless the entry is part of a conversation

	statement *api.Statement // of reasons, for a rejection, a removal or a sanction
}

// send composes a queued email from the current state, and sends it unless nothing is left to say. It reads accounts
// and content from their owners, because the read model may not have heard of a removal or an unsubscription yet.
func (g *Handlers) send(ctx context.Context, m *domain.Mail, begin func() error) error {
	u, err := g.Services.Users.User(ctx, m.User)
	if err != nil {
		return ignoreNotFound(err)
	}
	if err := g.addGuestEmail(ctx, &u); err != nil {
		return err
	}
	if !u.Verified && len(m.Notifications) > 0 && m.Notifications[0].Confirmation {
		return ignoreNotFound(g.sendConfirmation(ctx, &u, m, begin))
	}

	var entries, spam []*entry
	var categories domain.EmailCategories
	for _, n := range m.Notifications {
		n.Categories &= wanted(&u, &n)
		if n.Categories == 0 {
			continue
		}
		e, err := g.entry(ctx, &u, &n)
		if err := ignoreNotFound(err); err != nil {
			return err
		}
		switch {
		case e == nil:
			continue
		case n.AboutSpam():
			spam = append(spam, e)
		default:
			entries = append(entries, e)
		}
		categories |= n.Categories
	}
	entries = append(entries, spam...)
	if len(entries) == 0 {
		return nil
	}

	space := entries[0].space
	if m.Kind == domain.DigestMail {
		categories |= u.Emails.Daily // unsubscribing must also stop the next digest
		space = ""
	}
	unsubscribe := g.unsubscribePath(subscription{u.ID, categories})
	if u.Guest {
		unsubscribe = g.guestUnsubscribePath(mailboxSubscription{space: entries[0].slug, address: u.Email})
	}
	message := g.composerFor(ctx, &u, unsubscribe, space).compose(m, entries)
	message.To = u.Email
	return g.mailer.SendMessage(ctx, message, begin)
}

// composerFor begins an email with the path of its unsubscribe link. space is a name, and may be empty.
func (g *Handlers) composerFor(ctx context.Context, u *domain.User, unsubscribe, space string) *composer {
	language := g.Language(u.Emails.Language)
	return &composer{
		language:    language,
		home:        g.Home(),
		site:        g.SenderName(),
		tag:         cmp.Or(g.Site().Name, space),
		unsubscribe: g.Home() + unsubscribe,
		guest:       u.Guest,
		html:        g.NewEmailHTML(ctx, language),
	}
}

// entry returns nil if the notification no longer applies, or the user may no longer see its subject.
func (g *Handlers) entry(ctx context.Context, u *domain.User, n *domain.EmailNotification) (*entry, error) {
	switch {
	case n.SpamExpiry:
		return g.spamExpiryEntry(ctx, u, n)
	case n.Kind == 0:
		return g.sanctionEntry(ctx, u, n)
	case n.Kind == domain.KindTicket:
		return g.ticketEntry(ctx, u, n)
	case n.Move:
		return g.moveEntry(ctx, u, n)
	case n.Kind == domain.KindPost && n.Post != n.Subject:
		return g.mergeEntry(ctx, u, n)
	}
	s, err := g.subjectOf(ctx, u, n)
	switch {
	case err == nil && n.Message:
		return g.messageEntry(ctx, u, n, s)
	case err != nil || s.root.Deleted || s.decision.By == u.ID || (s.decision.Editor != nil && s.decision.Editor.ID == u.ID):
		return nil, err // nobody is emailed about their own action
	case n.Categories == domain.EmailDecisions:
		return g.decisionEntry(ctx, u, n, s)
	}
	return g.conversationEntry(ctx, u, n, s)
}

// subject is the post or comment that a notification is about.
type subject struct {
	web.NoticeView
	entry    // with the published title and text only
	root     domain.Post
	content  *domain.Content
	by       *domain.Author
	decision domain.Decision // the latest; zero if the content was published at once
}

func (g *Handlers) subjectOf(ctx context.Context, u *domain.User, n *domain.EmailNotification) (s *subject, err error) {
	s = &subject{entry: entry{path: "/posts/" + n.Post.String()}}
	s.Post, s.content, s.by = &s.root, &s.root.Content, &s.root.Author
	if n.Kind == domain.KindComment {
		m, err := g.Services.Comments.Comment(ctx, n.Subject)
		if err != nil {
			return nil, err
		}
		n.Post = g.ThreadOf(m.Post).Root // it may have been merged or separated since
		s.Post = nil
		s.Comment = &m
		s.content = &m.Content
		s.by = &m.Author
		s.path = cmp.Or(g.HostPageURL(ctx, &m, u.ID), web.LinkToComment(n.Post, n.Subject))
	}
	if s.root, err = g.Services.Posts.Post(ctx, n.Post); err != nil {
		return nil, err
	}
	public, _ := s.root.Public()
	s.title = public.Title
	s.slug = s.root.Space
	s.space = g.NameOfSpace(ctx, s.root.Space)
	s.text = markdown.ForEmail(public.Format, public.Body, g.Home())
	if s.Comment != nil {
		m, _ := s.Comment.Public()
		s.text, s.ThreadStatus = markdown.ForEmail(m.Format, m.Text, g.Home()), edge.ThreadStatusOf(&s.root)
	}
	g.addUnapprovedPage(ctx, u, s)
	if s.content.ReviewedAt.IsZero() {
		return s, nil
	}
	all, err := g.Services.Moderation.Decisions(ctx, s.by.ID, n.Subject)
	if len(all) > 0 {
		s.decision = all[len(all)-1]
	}
	return s, err
}

// addUnapprovedPage tells staff where a comment was written, if its topic does not say so. The recipient of a reply gets
// the title that their own browser has reported.
func (g *Handlers) addUnapprovedPage(ctx context.Context, u *domain.User, s *subject) {
	if s.Comment == nil || !edge.IsPathWithheld(&s.root) {
		return
	}
	if s.Comment.Answers == u.ID && !s.Comment.Parent.IsZero() && edge.IsUntitled(&s.root) &&
		!edge.IsTitleCleared(&s.root) {
		if own, err := g.Services.Comments.Comment(ctx, s.Comment.Parent); err == nil && own.Page != nil {
			s.title = titleWithoutLinks(own.Page.Title)
		}
	}
	if who, reads, _ := g.PrincipalIn(ctx, u, s.root.Space); !reads || !who.Moderates(s.root.Space) {
		return
	}
	if page := g.HostPageForStaff(ctx, s.Comment.Post, s.Comment.ID); page != nil {
		g.setPage(&s.entry, page, s.Comment.Post, s.Comment.ID)
	} else {
		s.path = g.StaffLink(ctx, domain.KindComment, s.Comment.ID, s.Comment.Post)
	}
}

// decisionEntry tells an author the outcome. It never quotes rejected content, which may be abusive.
func (g *Handlers) decisionEntry(ctx context.Context, u *domain.User, n *domain.EmailNotification,
	s *subject) (*entry, error) {
	c := s.content
	s.Kind = c.Outcome()
	routineEdit := s.Kind == domain.NoticeApproved && c.Told.IsZero() && !c.PublishedAt.Equal(c.ReviewedAt)
	if s.Kind == 0 || c.ReviewedAt.UnixMilli() != n.Version || routineEdit {
		return nil, nil
	}
	_, reads, err := g.PrincipalIn(ctx, u, s.root.Space)
	if !reads || s.ThreadStatus != "" {
		s.entry = entry{path: noticesPath}
	}
	s.headline = s.Headline()
	s.reason = web.FindBuilderMessages(ctx, g.Edge, s.by.ID, n.Subject, c).ForEmail(c.Reason, g.Home())
	if s.Kind == domain.NoticeEdited {
		s.reason = c.Amendment.Reason
	} else if s.Kind != domain.NoticeApproved {
		s.text = ""
	}
	if s.decision.Status == domain.Rejected {
		s.statement = g.StatementIn(s.decision.Statement(), u.Emails.Language)
	}
	return &s.entry, err
}

// conversationEntry quotes the published revision of another user's post or comment, unless the user has read it.
func (g *Handlers) conversationEntry(ctx context.Context, u *domain.User, n *domain.EmailNotification,
	s *subject) (*entry, error) {
	if ok, err := g.admits(ctx, u, n, s.root.Space); !ok || !s.root.Visible() || !s.content.Visible() {
		return nil, err
	}
	if n.Categories&^followCategories == 0 {
		followed, err := g.followed(ctx, u, n.Post, &s.root)
		n.Categories &= followed
		if n.Categories == 0 {
			return nil, err
		}
	}
	markers, err := g.Services.Forum.ReadMarkers(ctx, u.ID)
	mentionedByEdit := n.Categories&domain.EmailMentions != 0 && s.content.ShownRev > 1 // markers ignore edits
	if err != nil || (!mentionedByEdit && slices.ContainsFunc(markers, s.coveredBy)) {
		return nil, err
	}
	current, err := g.Services.Query.User(ctx, n.Author)
	s.by.Name = cmp.Or(current.Name, s.by.Name)
	switch {
	case n.Categories&domain.EmailReplies != 0:
		s.Kind = domain.NoticeReply
	case n.Categories&domain.EmailMentions != 0:
		s.Kind = domain.NoticeMention
	case n.Categories == domain.EmailSpaces:
		s.Kind = domain.NoticeSpace
	default:
		s.Kind = domain.NoticeThread
	}
	s.headline = s.Headline()
	s.thread = n.Post
	return &s.entry, ignoreNotFound(err)
}

// coveredBy reports whether a read marker includes the subject. The posts of a merged thread keep their own markers.
func (s *subject) coveredBy(m domain.ThreadRead) bool {
	id := s.root.ID
	post := s.root.ID
	if s.Comment != nil {
		id = s.Comment.ID
		post = s.Comment.Post
	}
	return ((m.Post == post || m.Post.IsZero()) && m.UpTo.UnixMilli() >= s.content.AppearedAt().UnixMilli()) ||
		slices.ContainsFunc(m.Seen.All(), func(seen domain.SeenComment) bool { return seen.ID == id })
}

// ticketEntry links to a ticket. Only its handlers learn what it is about.
func (g *Handlers) ticketEntry(ctx context.Context, u *domain.User, n *domain.EmailNotification) (*entry, error) {
	found, err := g.Services.Tickets.Case(ctx, n.Subject)
	if err != nil {
		return nil, err
	}
	t := &found.Ticket
	if s := t.ProfileStatement(); s != nil {
		return g.profileRemovalEntry(u, s), nil
	}
	if n.Categories == domain.EmailDecisions {
		kind, at := t.Notice()
		if kind == 0 || at.UnixMilli() != n.Version {
			return nil, nil
		}

		e := &entry{headline: web.NoticeText(domain.Notice{Kind: kind, Ticket: t}), path: "/tickets/" + t.ID.String()}
		if t.Item.OfAccount() {
			e.reason = t.Note
		}
		return e, nil
	}
	who, reads, err := g.PrincipalIn(ctx, u, t.Space)
	addressed := handles(who, t) || (isComplaint(t) && who.Operates(t.Space)) // see lastResort
	if !reads || !addressed || slices.ContainsFunc(found.Timeline, func(e domain.TicketEntry) bool {
		return e.Kind == domain.EntryEscalated && e.By.ID == u.ID
	}) {
		return nil, err
	}
	about := web.Summarize(ctx, g.Edge, t)
	if t.Item != domain.KindComment { // the topic of a comment is published
		about.Title = titleWithoutLinks(about.Title)
	}
	e := &entry{
		title:  about.Title,
		space:  g.NameOfSpace(ctx, t.Space),
		author: withoutLinks(about.Author.Name),
		text:   withoutLinks(about.Excerpt),
		reason: withoutLinks(about.Reason),
		path:   "/queue/" + t.ID.String(),
	}
	if !(web.Cause{Text: about.Reason}).Warns() {
		e.reason = ""
	}
	if about.Page != nil {
		g.setPage(e, about.Page, t.Post, t.Subject)
	}
	switch {
	case n.Categories&domain.EmailTickets != 0 && urgency(t) != "" && urgentVersion(t) == n.Version:
		e.headline = urgency(t)
		if informsOperators(t) {
			e.reason = t.Text
		}
	case n.Categories&domain.EmailHeld == 0 || !awaitsReview(t):
		return nil, nil
	case n.AboutSpam():
		e.headline = "Held as likely spam"
	default:
		e.headline = web.NoticeText(domain.Notice{Kind: domain.NoticeReview, Ticket: t})
	}
	return e, nil
}
