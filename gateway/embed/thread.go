package embed

import (
	"cmp"
	"strings"
	"time"

	"ticketing/api"
	"ticketing/domain"
	"ticketing/gateway/content"
	"ticketing/gateway/edge"
	"ticketing/gateway/translation"
	"ticketing/gateway/web"
	"ticketing/gateway/widget"
)

// GetThread responds with everything that the widget needs to show a page of comments. It never writes.
func (g *Handlers) GetThread(c *edge.Call) error {
	p, err := g.requestedPage(c)
	if err != nil {
		return err
	}
	language, err := g.language(c)
	if err != nil {
		return err
	}
	tree, post, err := g.tree(c, p)
	if err != nil {
		return err
	}
	out := api.EmbedThread{
		Sort:        tree.Order.String(),
		BranchID:    tree.Branch,
		Previous:    tree.Previous,
		Next:        tree.Next,
		SiteName:    cmp.Or(g.Site().Name, web.Product),
		Guests:      g.GuestPolicy(c.Space),
		Palette:     g.PaletteOf(c.Space),
		Language:    language.Code(),
		AskEmail:    g.account.AsksGuestForEmail(c),
		CheckDrafts: g.HasMarkedRules(c.Space),
		MergedPosts: g.mergedPosts(c, tree.MergedPosts),
	}
	if post != nil {
		out.Thread, out.Closed = g.describe(post, language)
	}
	if c.Caller != nil {
		out.Viewer = &api.EmbedViewer{
			Author:    c.Byline(),
			Suspended: c.Suspended(),
			CanUpload: c.OffersImageUploads(c.Space),
			CanLike:   c.MayLike(),
		}
		g.Byline(c, &out.Viewer.Author, c.Slug()) // a widget's token does not carry the user's roles
		out.Viewer.Avatar = g.avatar(c, out.Viewer.Author)
		g.addWaiting(c, out.Viewer)
		if u, _ := g.Services.Query.User(c.Context(), c.Caller.User); g.Services.Mail != nil && !u.Verified &&
			u.Emails.Enabled()&domain.EmailReplies != 0 && !strings.HasSuffix(u.Email, ".invalid") {
			out.Viewer.ConfirmURL = g.Home() + "/account"
		}
	}
	if s := c.Sanction(); s != nil && s.Kind >= domain.SanctionMute {
		out.Closed, out.Viewer.Suspended = language.Reason(s.Explanation()), false // the widget shows Closed instead
		out.Viewer.SanctionURL = g.Home() + "/sanctions/" + s.ID.String()
	}
	if err := c.CheckApproval(); err != nil {
		out.Closed = language.Reason(edge.Sentence(err))
	}
	if out.Rows, err = g.rows(c, tree.Rows, language); err != nil {
		return err
	}
	if !tree.PageReadUpTo.IsZero() && !c.Caller.Guest {
		setReadUpTo(out.Rows, &tree, c.Caller.User)
	}
	if err := g.addStrings(c, &out, language); err != nil {
		return err
	}
	return c.Reply(200, &out)
}

// language returns the language that ?lang= names, or else the browser's. nil is English.
func (g *Handlers) language(c *edge.Call) (*translation.Language, error) {
	tag, err := c.Query("lang")
	return g.WidgetLanguage(c, tag), err
}

// tree reads the requested page of comments. The post is nil if the page has no thread. A thread that is not published
// has no rows.
func (g *Handlers) tree(c *edge.Call, p page) (tree domain.TreePage, post *domain.FeedPost, err error) {
	request, err := content.TreeRequest(c)
	if err == nil {
		post, err = g.threadOf(c, p)
	}
	if err != nil || post == nil || !post.Post.Visible() {
		return domain.TreePage{Order: request.Order}, post, err
	}
	tree, err = g.content.Tree(c, post.Post.ID, request)
	return tree, &tree.Post, err
}

// describe returns a thread's summary, and the reason why members cannot comment.
func (g *Handlers) describe(post *domain.FeedPost, language *translation.Language) (*api.EmbedThreadInfo, string) {
	if !post.Post.Visible() {
		return nil, language.Say(edge.Sentence(errClosed()))
	}
	info := &api.EmbedThreadInfo{
		ID:           post.Post.ID,
		URL:          g.Home() + threadPath(post.Post.ID),
		CommentCount: int(post.Comments),
		Locked:       post.Post.Locked(),
	}
	if err := post.Post.Lock.Err(); err != nil {
		if g.IsPage(post.Post.ID) {
			err = errClosed()
		}
		return info, language.Say(edge.Sentence(err))
	}
	return info, ""
}

// mergedPosts shows authors and moderators the published revision too, because the widget cannot manage a post.
func (g *Handlers) mergedPosts(c *edge.Call, posts []domain.Post) (out []api.EmbedPost) {
	for i := range posts {
		if p, published := posts[i].Public(); published {
			post := edge.PostOf(&p, 0)
			g.linkImages(c, post.Images, &p.Content)
			out = append(out, api.EmbedPost{Post: post, HTML: g.render(c.Context(), &p.Content, p.Body)})
		}
	}
	return out
}

func threadPath(thread domain.ID) string { return "/posts/" + thread.String() }

// avatar returns the URL of an author's picture. In a private forum it is signed, because the widget sends no cookies.
func (g *Handlers) avatar(c *edge.Call, a domain.Author) string {
	picture := api.Attachment{ID: a.Picture, URL: g.Home() + web.PictureURL(a)}
	if g.Private() && !a.Picture.IsZero() {
		c.SignImage(&picture, domain.FirstSpace, edge.ImageReaders)
	}
	return picture.URL
}

func (g *Handlers) rows(c *edge.Call, rows []domain.TreeRow, language *translation.Language) ([]api.EmbedRow, error) {
	muted, err := c.Mutes()
	if err != nil {
		return nil, err
	}
	out := make([]api.EmbedRow, len(rows))
	var helpline content.HelplineSearch
	for i := range rows {
		out[i].TreeRow = content.TreeRowOf(&rows[i])
		m := &rows[i].Comment
		shown := out[i].Comment
		if shown != nil {
			out[i].HTML = web.TranslateHiddenQuotes(language, g.render(c.Context(), &m.Content, m.Text))
			out[i].Avatar, out[i].Muted = g.avatar(c, m.Author), muted.Has(m.Author.ID)
			out[i].ByOwner = m.Author.Moderator && g.isOwner(c, m.Author.ID)
			g.linkImages(c, shown.Images, &m.Content)
			shown.Reason = language.Reason(shown.Reason)
			helpline.Add(c, m.ID, m.Author.ID, &m.Content, &out[i].Helpline)
			if viewer := c.Viewer().ID; !viewer.IsZero() && m.Author.ID == viewer {
				g.addRuleMessages(c, &out[i], m, language)
			}
			if m.Author.Name == domain.RemovedName {
				shown.Author.Name = language.Say(m.Author.Name)
			}
		}
	}
	g.content.OfferHelpline(c, helpline)
	return out, g.addAppeals(c, out, rows)
}

// isOwner reports whether readers know a user as the owner of the site that shows the comments.
func (g *Handlers) isOwner(c *edge.Call, user domain.ID) bool {
	if g.ServerPurpose() != domain.PurposeComments {
		return false
	}
	u, err := g.Services.Query.User(c.Context(), user)
	return err == nil && u.Roles.Has(domain.RoleOperator)
}

// setReadUpTo gives the viewer's first unread comment, and later comments by others, a time before all of them.
func setReadUpTo(out []api.EmbedRow, tree *domain.TreePage, viewer domain.ID) {
	upTo := tree.PageReadUpTo // already early enough if the first unread comment is on another page
	for i := range tree.Rows {
		if m := &tree.Rows[i].Comment; m.ID == tree.Unread.First && m.Visible() {
			upTo = time.UnixMilli(min(upTo.UnixMilli(), m.AppearedAt().UnixMilli()-1)).UTC()
		}
	}
	for i := range tree.Rows {
		if m := &tree.Rows[i].Comment; m.Visible() && m.Author.ID != viewer && m.AppearedAt().After(upTo) {
			out[i].ReadUpTo = upTo
		}
	}
}

// addAppeals sets the appeal state of the viewer's own rejected comments.
func (g *Handlers) addAppeals(c *edge.Call, out []api.EmbedRow, rows []domain.TreeRow) (err error) {
	var appeals content.Appeals
	for i := range rows {
		m := &rows[i].Comment
		if m.Status != domain.Rejected || m.Author.ID != c.Viewer().ID {
			continue
		}
		if appeals == nil {
			if appeals, err = content.OwnAppeals(c); err != nil {
				return err
			}
		}
		switch state := appeals.Against(m.ID, &m.Content).State; {
		case m.AppealDenied() || state == domain.TicketClosed:
			out[i].Appeal = "closed"
		case state == domain.TicketOpen:
			out[i].Appeal = "open"
		default:
			out[i].Appeal = "available"
		}
	}
	return nil
}

// addStrings adds the translated texts, unless the request has ?strings=0.
func (g *Handlers) addStrings(c *edge.Call, out *api.EmbedThread, language *translation.Language) error {
	if wanted, err := c.Query("strings"); err != nil || wanted == "0" {
		return err
	}
	out.Strings = widget.Strings(language)
	for _, reason := range g.Policies(c.Slug()).Reasons() {
		out.ReportReasons = append(out.ReportReasons, language.Say(reason))
	}
	return nil
}
