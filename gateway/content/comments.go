package content

import (
	"cmp"
	"context"

	"ticketing/api"
	"ticketing/domain"
	"ticketing/gateway/edge"
	"ticketing/gateway/web"
	"ticketing/internal/text/markdown"
)

// commentInput is a submitted comment, from JSON or from a form.
type commentInput struct {
	Text   string              `json:"text"`
	Parent domain.ID           `json:"parentId"`
	Locale string              `json:"locale"`
	Format domain.TextFormat   `json:"format"`
	Images *api.AttachmentRefs `json:"images"`
	// Preview is the rendered text, or nil if no preview was requested.
	Preview *web.Written `json:"-"`

	page     *domain.ReportedPage
	post     domain.ID          // that stores the comment; set by reply
	attached *domain.Images     // set by reply
	notes    []domain.DraftNote // for a form that is returned instead of being sent
}

func (g *Handlers) CreateComment(c *edge.Call) error {
	post, err := c.ID("post")
	if err != nil {
		return err
	}
	var in commentInput
	if err := c.JSON(&in); err != nil {
		return err
	}
	_, err = g.createComment(c, post, &in)
	return err
}

func (g *Handlers) createComment(c *edge.Call, post domain.ID, in *commentInput) (domain.ID, error) {
	made, err := g.reply(c, post, in)
	if err != nil {
		return domain.ID{}, err
	}
	post = in.post
	out := domain.Comment{
		ID:     made.ID,
		Post:   post,
		Parent: in.Parent,
		Author: c.Byline(),
		Text:   in.Text,
		Content: domain.Content{
			Rev:       1,
			Moved:     1,
			Status:    made.Status,
			CreatedAt: made.CreatedAt,
			Locale:    in.Locale,
			Format:    in.Format,
			Space:     c.Slug(),
			Images:    in.attached,
		},
	}
	c.SetPosition(made.Position)
	c.SetLocation("/api/posts/"+post.String()+"/comments/", made.ID)
	c.SetETag(out.Moved)
	c.SendLine(201, edge.AppendComment(make([]byte, 0, 384+len(in.Text)), &out))
	return made.ID, nil
}

// reply creates the caller's comment. It fills in the input's locale, post and attached images.
func (g *Handlers) reply(c *edge.Call, post domain.ID, in *commentInput) (domain.Created, error) {
	if err := domain.CheckCommentWithImages(in.Text, in.Images.Images()); err != nil {
		return domain.Created{}, err
	}
	var err error
	if in.Locale, err = c.Locale(in.Locale); err != nil {
		return domain.Created{}, err
	}
	meta, err := c.Meta()
	if err != nil {
		return domain.Created{}, err
	}
	if err := c.ChargeSpace(1); err != nil {
		return domain.Created{}, err
	}
	if post, err = g.postOfComment(c, post, in.Parent); err != nil {
		return domain.Created{}, err
	}
	in.post = post
	cmd := domain.CreateComment{
		Meta:        meta,
		ID:          c.NewID(post.Slot(), meta),
		Post:        post,
		Parent:      in.Parent,
		Author:      c.Author(),
		Text:        in.Text,
		Locale:      in.Locale,
		Roles:       c.Caller.Principal().Roles,
		Format:      in.Format,
		Email:       authorEmail(c),
		OnTopicLink: g.onTopicLink(c, post, in.Text),
		Page:        in.page,
	}
	cmd.Quotes, cmd.Attributions = g.verifyQuotes(c, &domain.Comment{
		Post:    post,
		Parent:  in.Parent,
		Author:  cmd.Author,
		Content: domain.Content{Format: in.Format},
	}, in.Text, earlierQuotes{})
	if cmd.AutoLockAt, cmd.Merged, err = g.admit(c, post); err != nil {
		return domain.Created{}, err
	}
	item, err := g.attachNew(c, domain.ImageUse{
		Kind:    domain.KindComment,
		Subject: cmd.ID,
		Post:    post,
	}, in.Images.Images())
	if err != nil {
		return domain.Created{}, err
	}
	cmd.Meta = item.meta(meta)
	cmd.ID = item.use.Subject
	cmd.Images = item.images
	in.attached = item.images
	made, err := g.sendComment(c.Context(), cmd)
	return made, domain.Wrap("gateway.reply", item.explain(err))
}

// sendComment adds the facts about a comment's topic, and creates the comment. The shard returns NotFound if its copy
// of the post is missing or does not show that the post is open. The copy may be stale, so the command is then retried
// with the post's current state.
func (g *Handlers) sendComment(ctx context.Context, cmd domain.CreateComment) (_ domain.Created, err error) {
	if cmd.Topic, err = g.topicFacts(ctx, cmd.Post, cmd.Author.ID); err != nil {
		return domain.Created{}, err
	}

	made, err := g.Services.Comments.CreateComment(ctx, cmd)
	if domain.KindOf(err) != domain.NotFound {
		return made, err
	}
	p, perr := g.Services.Posts.Post(ctx, cmd.Post)
	if domain.KindOf(perr) == domain.NotFound {
		return made, err
	} else if perr != nil {
		return made, perr
	}
	ref := p.Ref()
	if !cmd.OpenTo(ref) {
		return made, err
	}
	cmd.Known = &ref
	return g.Services.Comments.CreateComment(ctx, cmd)
}

// comment reads a path's comment as the viewer may see it. A comment in another thread is NotFound.
func (g *Handlers) comment(c *edge.Call) (domain.Comment, error) {
	post, err := c.ID("post")
	if err != nil {
		return domain.Comment{}, err
	}
	id, err := c.ID("comment")
	if err != nil {
		return domain.Comment{}, err
	}
	return g.commentOf(c, post, id)
}

// commentOf reads a comment in a post's thread as the viewer may see it.
func (g *Handlers) commentOf(c *edge.Call, post, id domain.ID) (domain.Comment, error) {
	m, err := g.Comment(c, id)
	if !g.ThreadOf(post).Has(m.Post) && domain.KindOf(err) != domain.Unavailable {
		return domain.Comment{}, edge.NotFound()
	}
	return m, err
}

// Comment reads a comment as the viewer may see it. It is deleted with the root of its thread, and hidden with that
// root from everyone but its author and moderators. It may be returned with NotFound, so that its author can delete it.
func (g *Handlers) Comment(c *edge.Call, id domain.ID) (domain.Comment, error) {
	m, err := g.commentFor(c, id, c.ViewerIn)
	if err == nil {
		g.Byline(c, &m.Author, m.Space)
	}
	return m, err
}

func (g *Handlers) commentFor(c *edge.Call, id domain.ID, in ViewerIn) (domain.Comment, error) {
	const op = "gateway.comment"
	m, err := g.Services.Comments.Comment(c.Context(), id)
	if err != nil {
		return m, domain.Wrap(op, err)
	}
	v, err := in(m.Space)
	if err != nil {
		return m, err
	}
	switch post, err := g.Services.Posts.Post(c.Context(), g.ThreadOf(m.Post).Root); {
	case domain.KindOf(err) == domain.NotFound: // the post's data was lost, so only the author and staff see the comment
		if !v.Sees(m.Author.ID) {
			return m, edge.NotFound()
		}
	case err != nil:
		return m, domain.Wrap(op, err)
	case post.Deleted || (!post.Visible() && !v.Sees(post.Author.ID) && !v.Sees(m.Author.ID)):
		return m, edge.NotFound()
	case !v.Sees(m.Author.ID):
		if err := g.checkPlaceholder(v, &post); err != nil {
			return m, err
		}
	}
	return ShowComment(m, v)
}

// ShowComment returns a comment as the viewer may see it, or NotFound.
func ShowComment(m domain.Comment, v domain.Viewer) (domain.Comment, error) {
	if m.Deleted {
		return m, edge.NotFound()
	}
	if v.Sees(m.Author.ID) {
		return m, nil
	}
	if shown, ok := m.Public(); ok {
		return shown, nil
	}
	return m, edge.NotFound()
}

func (g *Handlers) GetComment(c *edge.Call) error {
	m, err := g.comment(c)
	if err != nil {
		return err
	}
	touched, err := g.addLikes(c, &m)
	touched = touched || markdown.MayQuote(m.Format, m.Text) // quotes change without a new version
	if err != nil || (c.Item(m.Moved) && !touched) {
		return err
	}
	c.SendLine(200, edge.AppendComment(make([]byte, 0, 512+len(m.Text)), &m))
	return nil
}

// commentEdit is the body of a request to edit a comment. Omitted fields keep their values.
type commentEdit struct {
	Text   *string             `json:"text"`
	Images *api.AttachmentRefs `json:"images"`
	Reason string              `json:"reason"`

	EraseOriginal bool `json:"eraseOriginal"`
}

func (g *Handlers) EditComment(c *edge.Call) error {
	var in commentEdit
	if err := c.JSON(&in); err != nil {
		return err
	}
	if in.Text == nil && in.Images == nil && !in.EraseOriginal {
		return domain.CheckComment("")
	}
	match, err := c.IfMatch()
	if err != nil {
		return err
	}
	meta, err := c.Meta()
	if err != nil {
		return err
	}
	m, err := g.comment(c)
	if err == nil {
		_, err = g.addLikes(c, &m)
	}
	if err != nil {
		return err
	}
	changed, err := g.reviseComment(c, &m, in.Images, domain.EditComment{
		Meta:    meta,
		Text:    *cmp.Or(in.Text, &m.Text),
		IfMatch: match,
		Reason:  in.Reason,

		EraseOriginal: in.EraseOriginal,
	})
	if err != nil {
		return err
	}
	c.SetPosition(changed.Position)
	c.SetETag(changed.Comment.Moved)
	changed.Comment.Author = m.Author
	changed.Comment.Likes = m.Likes
	changed.Comment.Liked = m.Liked
	c.SendLine(200, edge.AppendComment(make([]byte, 0, 512+len(changed.Comment.Text)), &changed.Comment))
	return nil
}

// reviseComment completes the caller's edit of a comment with its images, checks it and sends it.
func (g *Handlers) reviseComment(c *edge.Call, m *domain.Comment, images *api.AttachmentRefs,
	cmd domain.EditComment) (changed domain.CommentChange, err error) {
	item := editedComment(m)
	if err := domain.CheckCommentWithImages(cmd.Text, item.imagesAfterEdit(images)); err != nil {
		return changed, err
	}
	cmd.By = c.Caller.Principal()
	cmd.ID = m.ID
	cmd.Email = authorEmail(c)
	cmd.OnTopicLink = g.onTopicLink(c, m.Post, cmd.Text)
	if cmd.Topic, err = g.topicFacts(c.Context(), m.Post, m.Author.ID); err != nil {
		return changed, domain.Wrap("gateway.editComment", err)
	}
	if err := g.verifyEditedQuotes(c, m, &cmd); err != nil {
		return changed, domain.Wrap("gateway.editComment", err)
	}
	if cmd.Images, err = g.attachEdited(c, item, images); err == nil {
		changed, err = g.editComment(c, m.Post, cmd)
	}
	return changed, domain.Wrap("gateway.editComment", err)
}

func (g *Handlers) DeleteComment(c *edge.Call) error {
	match, err := c.IfMatch()
	if err != nil {
		return err
	}
	meta, err := c.Meta()
	if err != nil {
		return err
	}
	m, err := g.comment(c)
	// Authors may delete their comments in a thread that is gone or closed to them, and a retry gets the same response.
	if err != nil && (m.Author.ID != c.Caller.User || (domain.KindOf(err) != domain.NotFound && !c.Outsider)) {
		return err
	}
	why, err := c.Query("reason")
	if err != nil {
		return err
	}
	changed, err := g.deleteComment(c, domain.DeleteItem{
		Meta:    meta,
		By:      c.Caller.Principal(),
		ID:      m.ID,
		IfMatch: match,
		Reason:  why,
	})
	if err != nil {
		return domain.Wrap("gateway.deleteComment", err)
	}
	c.SetPosition(changed.Position)
	c.SetStatusCode(204)
	return nil
}
