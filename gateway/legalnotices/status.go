package legalnotices

import (
	"cmp"
	"crypto/hmac"
	"net/http"
	"slices"
	"strconv"
	"strings"

	"ticketing/api"
	"ticketing/domain"
	"ticketing/gateway/account"
	"ticketing/gateway/edge"
	"ticketing/gateway/web"
)

// statusView is a sender's page. It has nothing about the content, its author or other reports.
type statusView struct {
	domain.LegalNotice // the first one
	Path               string
	Links              []linkView
	Redress            string
	Emails             bool   // the sender will be emailed
	Confirmation       string // the token from an email, while the address is unconfirmed
	Objection          string // the form's current value
	// CanShare does not depend on whether the staff see the sender already, which would reveal what a link leads to.
	CanShare bool
}

type linkView struct {
	domain.LegalNotice
	Status, Automation string
	Citation           string           // translated
	Thread             api.ThreadStatus // set if a comment is gone with its thread
}

func (g *Handlers) submission(c *edge.Call) ([]domain.LegalNotice, error) {
	signed, _ := c.UserValue("signed").(string)
	reference, ok := domain.SignedNotice(g.Keys.Secret(), signed)
	if !ok {
		return nil, edge.NotFound()
	}
	all, err := g.Services.Notices.Submission(c.Context(), reference)
	return all, domain.Wrap("legalnotices.submission", err)
}

func (g *Handlers) confirms(reference domain.ID, token string) bool {
	return hmac.Equal([]byte(token), []byte(domain.NoticeConfirmation(g.Keys.Secret(), reference)))
}

// StatusPage shows the sender what has become of their notice.
func (g *Handlers) StatusPage(c *edge.Call) error {
	all, err := g.submission(c)
	if err != nil {
		return err
	}
	return g.showStatus(c, http.StatusOK, all, "", nil)
}

func (g *Handlers) showStatus(c *edge.Call, status int, all []domain.LegalNotice, objection string,
	f *web.FormErrors) error {
	v := statusView{
		LegalNotice: all[0],
		Path:        domain.NoticePath(g.Keys.Secret(), all[0].Reference),
		Objection:   objection,
	}
	for i := range all {
		n := &all[i]
		link := linkView{LegalNotice: *n, Status: web.ResultText(n.Result()), Thread: g.threadStatus(c, n)}
		if !n.Policy.IsZero() {
			link.Citation = web.CitationText(g.Language(g.LanguageOf(c)), &n.Policy)
		}
		if n.Outcome != "" {
			link.Automation = account.LegalAutomationText(n)
			v.Redress = web.OtherRedress
		}
		v.Links = append(v.Links, link)
		v.CanShare = v.CanShare || n.CanShareSender()
		if v.Erased && !n.Erased { // links expire separately
			v.LegalNotice = *n
		}
	}
	v.Emails = v.Details.Email != "" && g.Services.Mail != nil
	// Each notice is confirmed by a command of its own, so an interrupted confirmation must be offered again.
	unconfirmed := slices.ContainsFunc(all, func(n domain.LegalNotice) bool { return !n.Confirmed && !n.Erased })
	if token := string(c.QueryArgs().Peek("confirm")); unconfirmed && g.confirms(v.Reference, token) {
		v.Confirmation = token // mail scanners open links, so confirming takes a POST
	}
	c.Response.Header.Set("X-Robots-Tag", "noindex")
	return g.Render(c, status, "legal_notice_status.html", web.View{Title: "Your notice", Errors: f, Data: &v})
}

// threadStatus says why readers cannot see a comment that was public when its notice arrived, and has not been removed
// itself. The page can do without it, so it is empty after an error.
func (g *Handlers) threadStatus(c *edge.Call, n *domain.LegalNotice) api.ThreadStatus {
	gone := n.Outcome == domain.LegalDeleted || (n.Outcome == domain.LegalRemoved && n.Detail == "")
	if n.Private || g.Private() || gone {
		return ""
	}

	t, err := g.Services.Tickets.Ticket(c.Context(), n.Ticket)
	if err != nil || t.Item != domain.KindComment {
		return ""
	}
	return c.ThreadStatus(t.Post)
}

// StatusForm confirms the sender's address, shares it with the staff, answers a moderator, or asks for a second review.
func (g *Handlers) StatusForm(c *edge.Call, f *edge.Form) error {
	all, err := g.submission(c)
	if err != nil {
		return err
	}
	done := "verified"
	text := strings.TrimSpace(f.Get("text"))
	if i, notNumber := strconv.Atoi(f.Get("link")); notNumber == nil && i >= 0 && i < len(all) {
		if f.Get("do") == "answer" {
			done = "notice-replied"
			err = g.write(c, &all[i], domain.AnswerNotice, text)
		} else {
			done = "notice-objected"
			err = g.object(c, &all[i], text)
		}
	} else if f.Get("do") == "share" {
		done = "edited"
		err = g.changeAll(c, all, domain.ShareSender)
	} else if g.confirms(all[0].Reference, f.Get("confirm")) {
		err = g.changeAll(c, all, domain.ConfirmNotice)
	} else {
		return edge.NotFound()
	}
	if err != nil {
		return g.RedisplayForm(c, err, func(status int,
			fs *web.FormErrors) error {
			return g.showStatus(c, status, all, text, fs)
		})
	}
	return web.RedirectWithFlash(c, domain.NoticePath(g.Keys.Secret(), all[0].Reference), done)
}

// changeAll applies an action to all notices of a submission, with one entry in the audit log.
func (g *Handlers) changeAll(c *edge.Call, all []domain.LegalNotice, action domain.NoticeAction) (err error) {
	ctx := c.Context()
	for i := 0; i < len(all) && err == nil; i++ {
		_, err = g.Services.Notices.ChangeNotice(ctx,
			domain.ChangeNotice{Meta: c.FreshMeta(), ID: all[i].ID, Reference: all[i].Reference, Action: action})
		ctx = domain.WithoutAudit(ctx)
	}
	return domain.Wrap("legalnotices.changeAll", err)
}

func (g *Handlers) object(c *edge.Call, n *domain.LegalNotice, text string) (err error) {
	cmd := domain.ChangeNotice{ID: n.ID, Action: domain.ObjectNotice, Text: text}
	cmd.Meta, err = c.Meta()
	if err = cmp.Or(err, domain.CheckTicketText("text", text)); err != nil {
		return err
	}
	t, err := g.Services.Tickets.Ticket(c.Context(), n.Ticket)
	if err == nil && !t.Unattached {
		cmd.Target, err = g.itemTarget(c, t.Item, cmp.Or(t.Subject, t.Author))
	}
	if err = unlessMissing(err); err != nil {
		return err
	}
	cmd.Target.Author = t.Author
	cmd.Target.Policy = t.Policy
	cmd.Target.Space = cmp.Or(cmd.Target.Space, t.Space)
	_, err = g.Services.Notices.ChangeNotice(c.Context(), cmd)
	return domain.Wrap("legalnotices.object", err)
}
