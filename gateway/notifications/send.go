package notifications

import (
	"cmp"
	"context"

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
	text     string    // of another user's post or comment
	reason   string    // of a moderation decision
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
	var entries []*entry
	var categories domain.EmailCategories
	for _, n := range m.Notifications {
		if n.Categories &= wanted(&u); n.Categories == 0 {
			continue
		}
		e, err := g.entry(ctx, &u, &n)
		if err := ignoreNotFound(err); err != nil {
			return err
		}
		if e != nil {
			entries, categories = append(entries, e), categories|n.Categories
		}
	}
	if len(entries) == 0 {
		return nil
	}
	if m.Kind == domain.DigestMail { // unsubscribing must also stop the next digest
		categories |= u.Emails.Daily
	}
	c := composer{language: g.Speech(u.Emails.Language), home: g.Home(), site: g.Site().Name,
		unsubscribe: g.Home() + g.unsubscribePath(subscription{u.ID, categories})}
	message := c.compose(m, entries)
	message.To = u.Email
	return g.mailer.SendMessage(ctx, message, begin)
}

// entry returns nil if the notification no longer applies, or the user may no longer see its subject.
func (g *Handlers) entry(ctx context.Context, u *domain.User, n *domain.EmailNotification) (*entry, error) {
	if n.Kind == 0 {
		return g.sanctionEntry(ctx, u, n)
	}
	if n.Kind == domain.KindTicket {
		return g.ticketEntry(ctx, u, n)
	}
	if n.Move {
		return g.moveEntry(ctx, u, n)
	}
	if n.Kind == domain.KindPost && n.Post != n.Subject {
		return g.mergeEntry(ctx, u, n)
	}
	return g.contentEntry(ctx, u, n)
}

func (g *Handlers) contentEntry(ctx context.Context, u *domain.User, n *domain.EmailNotification) (*entry, error) {
	var post domain.Post
	notice, path := domain.Notice{Post: &post}, "/posts/"+n.Post.String()
	if n.Kind == domain.KindComment {
		comment, err := g.Services.Comments.Comment(ctx, n.Subject)
		if err != nil {
			return nil, err
		}
		n.Post = g.ThreadOf(comment.Post).Root // it may have been merged or separated since
		notice = domain.Notice{Comment: &comment}
		path = cmp.Or(g.HostPageURL(ctx, &comment), web.LinkToComment(n.Post, n.Subject))
	}
	post, err := g.Services.Posts.Post(ctx, n.Post)
	if err != nil || post.Deleted {
		return nil, err
	}
	if n.Categories == domain.EmailDecisions {
		view := web.NoticeView{Notice: notice}
		if notice.Comment != nil {
			view.ThreadStatus = edge.ThreadStatusOf(&post)
		}
		if _, reads, err := g.PrincipalIn(ctx, u, post.Space); err != nil {
			return nil, err
		} else if !reads || view.ThreadStatus != "" {
			path = noticesPath
		}
		e := decisionEntry(view, n.Version, path)
		return e, g.addStatement(ctx, u, n.Subject, e)
	}
	if ok, err := g.admits(ctx, u, n, post.Space); !ok {
		return nil, err
	}
	if n.Categories&^followCategories == 0 {
		followed, err := g.followed(ctx, u.ID, n.Post, post.Space)
		if n.Categories &= followed; n.Categories == 0 {
			return nil, err
		}
	}
	return g.conversationEntry(ctx, n, notice, &post, path)
}

// decisionEntry quotes nothing, because the content may be one that must not be published.
func decisionEntry(notice web.NoticeView, version int64, path string) *entry {
	var c *domain.Content
	if notice.Comment != nil {
		c = &notice.Comment.Content
	} else {
		c = &notice.Post.Content
	}
	notice.Kind = c.Outcome()
	routineEdit := notice.Kind == domain.NoticeApproved && c.Told.IsZero() && !c.PublishedAt.Equal(c.ReviewedAt)
	if notice.Kind == 0 || c.ReviewedAt.UnixMilli() != version || routineEdit {
		return nil
	}
	e := &entry{headline: notice.Headline(), reason: c.Reason, path: path}
	if notice.Kind == domain.NoticeEdited {
		e.reason = c.Amendment.Reason
	}
	return e
}

// addStatement adds the statement of reasons to an entry, if the item's last decision is a rejection. e may be nil.
func (g *Handlers) addStatement(ctx context.Context, u *domain.User, item domain.ID, e *entry) error {
	if e == nil || g.Services.Strikes == nil {
		return nil
	}
	all, err := g.Services.Moderation.Decisions(ctx, u.ID, item)
	if n := len(all); n > 0 && all[n-1].Status == domain.Rejected {
		e.statement = g.StatementIn(all[n-1].Statement(), u.Emails.Language)
	}
	return err
}

// conversationEntry quotes the published revision of another user's post or comment.
func (g *Handlers) conversationEntry(ctx context.Context, n *domain.EmailNotification, notice domain.Notice,
	post *domain.Post, path string) (*entry, error) {
	public, visible := post.Public()
	author, text := &post.Author, markdown.Readable(public.Format, public.Body)
	if notice.Comment != nil {
		m, published := notice.Comment.Public()
		author, text, visible = &notice.Comment.Author, markdown.Readable(m.Format, m.Text), visible && published
	}
	if !visible {
		return nil, nil
	}
	current, err := g.Services.Query.User(ctx, n.Author)
	if err == nil {
		author.Name = current.Name
	} else if domain.KindOf(err) != domain.NotFound {
		return nil, err
	}
	switch {
	case n.Categories&domain.EmailReplies != 0:
		notice.Kind = domain.NoticeReply
	case n.Categories&domain.EmailMentions != 0:
		notice.Kind = domain.NoticeMention
	case n.Categories == domain.EmailSpaces:
		notice.Kind = domain.NoticeSpace
	default:
		notice.Kind = domain.NoticeThread
	}
	return &entry{headline: web.NoticeText(notice), title: public.Title, text: text, path: path, thread: n.Post}, nil
}

// ticketEntry links to a ticket, without the content that the ticket is about.
func (g *Handlers) ticketEntry(ctx context.Context, u *domain.User, n *domain.EmailNotification) (*entry, error) {
	t, err := g.Services.Tickets.Ticket(ctx, n.Subject)
	if err != nil {
		return nil, err
	}
	if n.Categories == domain.EmailDecisions {
		kind, at := t.Notice()
		if kind == 0 || at.UnixMilli() != n.Version {
			return nil, nil
		}
		return &entry{headline: web.NoticeText(domain.Notice{Kind: kind, Ticket: &t}),
			path: "/tickets/" + t.ID.String()}, nil
	}
	who, reads, err := g.PrincipalIn(ctx, u, t.Space)
	e := &entry{path: "/queue/" + t.ID.String()}
	switch {
	case !reads || !handles(who, &t):
		return nil, err
	case n.Categories&domain.EmailTickets != 0 && urgency(&t) != "" && urgentVersion(&t) == n.Version:
		if e.headline = urgency(&t); t.AboutTrial() {
			e.reason = t.Text
		}
	case n.Categories&domain.EmailHeld == 0 || !awaitsReview(&t):
		return nil, nil
	default:
		e.headline = web.NoticeText(domain.Notice{Kind: domain.NoticeReview, Ticket: &t})
	}
	return e, nil
}
