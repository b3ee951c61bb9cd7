package legalnotices

import (
	"cmp"
	"net/http"
	"slices"
	"strings"

	"ticketing/api"
	"ticketing/domain"
	"ticketing/gateway/edge"
	"ticketing/gateway/web"
)

// Create receives a notice. The response is the same whatever its URLs lead to.
func (g *Handlers) Create(c *edge.Call) error {
	var in api.NewLegalNotice
	if err := c.JSON(&in); err != nil {
		return err
	}
	reference, err := g.send(c, &in)
	if err != nil {
		return err
	}
	return c.Reply(http.StatusAccepted,
		&api.NoticeReceipt{Reference: reference, URL: g.Home() + domain.NoticePath(g.Keys.Secret(), reference)})
}

func (g *Handlers) send(c *edge.Call, in *api.NewLegalNotice) (reference domain.ID, err error) {
	var f domain.Fields
	urls := distinctURLs(in.URLs)
	domain.CheckNoticeURLs(&f, urls)
	n := edge.NoticeOf(&f, api.NoticeSender{
		Category:  in.Category,
		Name:      in.Name,
		Email:     in.Email,
		GoodFaith: in.GoodFaith,
	}, in.Explanation, "", "explanation")
	n.Language = g.LanguageOf(c)
	if in.Language != "" {
		base, _, _ := strings.Cut(strings.ToLower(in.Language), "-")
		n.Language = g.Language(base).Code()
	}
	meta, err := c.Meta()
	if err = cmp.Or(f.Err(), err); err != nil {
		return reference, err
	}
	if in.ShareSender && n.CanShareSender() {
		n.Details.Shared = true
	}

	spending := edge.Spending{Call: c, Meta: meta}
	defer func() { spending.RefundAfter(err) }()
	solved, err := spending.Solve(edge.ChallengeNotice, in.Solution)
	if err == nil {
		err = c.LimitNotice(domain.AnswerOf(solved))
	}
	notices := make([]domain.LegalNotice, len(urls))
	targets := make([]domain.NoticeTarget, len(urls))
	for i := 0; i < len(urls) && err == nil; i++ {
		targets[i], err = g.resolve(c, urls[i])
		n.Details.URL, n.Private = urls[i], g.isPrivate(c, &targets[i])
		notices[i] = n
		if !g.knowsAuthor(c, &targets[i]) {
			notices[i].Concerns = []domain.ID{edge.UnknownAuthor()}
		}
	}
	if err == nil {
		_, err = c.FileNotices(meta, notices, targets)
	}
	if err != nil {
		return reference, err
	}
	return notices[0].Reference, g.account.SendReceipt(c, &notices[0], domain.AnswerOf(solved))
}

// distinctURLs drops blank and repeated URLs. It stops after one more than is allowed.
func distinctURLs(all []string) (urls []string) {
	for _, u := range all {
		if u = strings.TrimSpace(u); u != "" && !slices.Contains(urls, u) && len(urls) <= domain.MaxNoticeURLs {
			urls = append(urls, u)
		}
	}
	return urls
}

type formView struct {
	api.NewLegalNotice
	Links      string
	Categories []web.Category
	Report     string // the form for a breach of the rules, if the link names a post or comment
}

// FormPage shows the form. The query can name a post and a comment, or any URL.
func (g *Handlers) FormPage(c *edge.Call) error {
	link, err := c.Query("url")
	if err != nil {
		return err
	}
	v := formView{Links: link}
	if post, err := domain.ParseID(string(c.QueryArgs().Peek("post"))); err == nil {
		v.Links, v.Report = g.Home()+domain.ItemPath(domain.KindPost, post, post), "/report?post="+post.String()
		if comment, err := domain.ParseID(string(c.QueryArgs().Peek("comment"))); err == nil {
			v.Links = g.Home() + domain.ItemPath(domain.KindComment, comment, post)
			v.Report += "&comment=" + comment.String()
		}
	}
	return g.showForm(c, http.StatusOK, &v, nil)
}

func (g *Handlers) showForm(c *edge.Call, status int, v *formView, f *web.FormErrors) error {
	v.Categories = web.NoticeCategories()
	return g.Render(c, status, "legal_notice.html",
		web.View{Title: "Report illegal content", Errors: f, Data: v, Assets: []string{"challenge.js"}})
}

// SendForm receives the form, and leads to the sender's page.
func (g *Handlers) SendForm(c *edge.Call, f *edge.Form) error {
	v := formView{
		Links: f.Get("urls"),
		NewLegalNotice: api.NewLegalNotice{
			URLs:        strings.Split(f.Get("urls"), "\n"),
			Explanation: f.Get("explanation"),
			Category:    f.Get("category"),
			Name:        f.Get("name"),
			Email:       f.Get("email"),
			GoodFaith:   f.Get("goodFaith") != "",
			ShareSender: f.Get("shareSender") != "",
			Solution:    f.Get("altcha"),
		},
	}
	reference, err := g.send(c, &v.NewLegalNotice)
	if err != nil {
		return g.RedisplayForm(c, err, func(status int,
			fs *web.FormErrors) error {
			return g.showForm(c, status, &v, fs)
		})
	}
	return web.RedirectWithFlash(c, domain.NoticePath(g.Keys.Secret(), reference), "notice-sent")
}
