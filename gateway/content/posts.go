package content

import (
	"cmp"
	"encoding/binary"
	"strings"

	"ticketing/api"
	"ticketing/domain"
	"ticketing/gateway/edge"
	"ticketing/internal/text/markdown"
)

// postInput is a submitted post, from JSON or from a form.
type postInput struct {
	Title    string              `json:"title"`
	Body     string              `json:"body"`
	Locale   string              `json:"locale"`
	Format   domain.TextFormat   `json:"format"`
	Space    string              `json:"space"`
	Category string              `json:"category"`
	Tags     []string            `json:"tags"`
	Images   *api.AttachmentRefs `json:"images"`

	attached *domain.Images     // set by publish
	notes    []domain.DraftNote // for a form that is returned instead of being sent
}

func (g *Handlers) CreatePost(c *edge.Call) error {
	var in postInput
	if err := c.JSON(&in); err != nil {
		return err
	}
	made, err := g.publish(c, &in)
	if err != nil {
		return err
	}
	p := domain.Post{
		ID:       made.ID,
		Author:   c.Byline(),
		Title:    in.Title,
		Body:     in.Body,
		Tags:     domain.Tags(strings.Join(in.Tags, " ")),
		Category: in.Category,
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
	c.SetLocation("/api/posts/", made.ID)
	c.SetETag(p.Moved)
	c.SendLine(201, edge.AppendPost(make([]byte, 0, 384+len(in.Title)+len(in.Body)), &p, 0))
	return nil
}

// publish creates the caller's post in the space that the input names. It normalizes the input's locale and tags.
func (g *Handlers) publish(c *edge.Call, in *postInput) (domain.Created, error) {
	if err := checkNewPostIn(c, in.Space, in.Category); err != nil {
		return domain.Created{}, err
	}
	if err := domain.CheckPostWithImages(in.Title, in.Body, in.Images.Images()); err != nil {
		return domain.Created{}, err
	}
	tags, err := parseTags(in.Tags)
	if err != nil {
		return domain.Created{}, err
	}
	in.Tags = tags.List()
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
	return g.sendNewPost(c, in, domain.CreatePost{
		Meta:     meta,
		Author:   c.Author(),
		Title:    in.Title,
		Body:     in.Body,
		Locale:   in.Locale,
		Roles:    c.Caller.Principal().Roles,
		Format:   in.Format,
		Space:    c.Slug(),
		Email:    authorEmail(c),
		Tags:     tags,
		Category: in.Category,
	})
}

// checkNewPostIn makes a space the request's, and checks that the caller may start a topic there.
func checkNewPostIn(c *edge.Call, space, category string) error {
	if err := c.SelectSpace(space); err != nil {
		return err
	}
	return cmp.Or(c.CheckSanction(), c.CheckNewThread(), c.CheckCategory(category), c.CheckStaffCategory(category))
}

// sendNewPost gives a command its ID and the input's images, and sends it.
func (g *Handlers) sendNewPost(c *edge.Call, in *postInput, cmd domain.CreatePost) (domain.Created, error) {
	key, _ := c.IdempotencyKey() // Meta has checked it
	slot := domain.PostSlot(cmd.Author.ID, key, binary.BigEndian.AppendUint64(nil, edge.Entropy()))
	item, err := g.attachNew(c, domain.ImageUse{Kind: domain.KindPost, Subject: c.NewID(slot, cmd.Meta)},
		in.Images.Images())
	if err != nil {
		return domain.Created{}, err
	}
	cmd.Meta = item.meta(cmd.Meta)
	cmd.ID = item.use.Subject
	cmd.Images = item.images
	in.attached = item.images
	made, err := g.Services.Posts.CreatePost(c.Context(), cmd)
	return made, domain.Wrap("gateway.publish", item.explain(err))
}

// Post reads a post as the caller may see it. The author and moderators get its latest revision, and others the
// published one.
func (g *Handlers) Post(c *edge.Call, id domain.ID) (domain.Post, error) {
	p, err := g.postFor(c, id, c.ViewerIn)
	if err == nil {
		g.Byline(c, &p.Author, p.Space)
	}
	return p, err
}

func (g *Handlers) postFor(c *edge.Call, id domain.ID, in ViewerIn) (domain.Post, error) {
	p, err := g.Services.Posts.Post(c.Context(), id)
	if domain.KindOf(err) == domain.NotFound {
		return p, edge.NotFound() // the same error as for a hidden post
	}
	if err != nil {
		return p, domain.Wrap("gateway.post", err)
	}
	viewer, err := in(p.Space)
	if err != nil {
		return p, err
	}
	if err := g.checkPlaceholder(viewer, &p); err != nil {
		return p, err
	}
	return showPost(p, viewer)
}

// checkPlaceholder returns NotFound for a placeholder that the viewer has no reason to see.
func (g *Handlers) checkPlaceholder(v domain.Viewer, p *domain.Post) error {
	if !p.Placeholder {
		return nil
	}
	hidden, err := g.Services.Pages.HidesPlaceholder(v, p)
	if hidden && err == nil {
		return edge.NotFound()
	}
	return err
}

// showPost returns a post as the viewer may see it, or NotFound.
func showPost(p domain.Post, v domain.Viewer) (domain.Post, error) {
	if p.Deleted {
		return p, edge.NotFound()
	}
	if v.Sees(p.Author.ID) {
		return p, nil
	}
	if shown, ok := p.Public(); ok {
		return shown, nil
	}
	return p, edge.NotFound()
}

// GetPost reads a post from the posts service, so that clients see their own writes. Derived values, such as the
// comment count, come from the read model.
func (g *Handlers) GetPost(c *edge.Call) error {
	id, err := c.ID("post")
	if err != nil {
		return err
	}
	p, err := g.Post(c, id)
	if err != nil {
		return err
	}
	return g.sendPost(c, &p)
}

func (g *Handlers) sendPost(c *edge.Call, p *domain.Post) error {
	var listed domain.FeedPost
	if t, err := g.Services.Query.Thread(c.Context(), c.Viewer(), p.ID, domain.Page{Limit: 1}); err == nil {
		listed = t.Post
	}
	touched := g.addThreadState(c, p, &listed.Post)
	touched = touched || markdown.MayQuote(p.Format, p.Body) // quotes change without a new version
	if c.Item(p.Moved) && c.IsGet() && !touched {
		return nil
	}
	out := domain.FeedPost{Post: *p, Comments: listed.Comments, MergedInto: listed.MergedInto}
	c.SendLine(200, edge.AppendFeedPost(make([]byte, 0, 512+len(p.Title)+len(p.Body)), &out))
	return nil
}

func (g *Handlers) EditPost(c *edge.Call) error {
	id, err := c.ID("post")
	if err != nil {
		return err
	}
	var in postEdit
	if err := c.JSON(&in); err != nil {
		return err
	}
	if in.Title == nil && in.Body == nil && in.Tags == nil && in.Images == nil && in.Category == nil && !in.EraseOriginal {
		return domain.Errorf(domain.BadRequest, "Provide a title, a body or tags.")
	}
	match, err := c.IfMatch()
	if err != nil {
		return err
	}
	meta, err := c.Meta()
	if err != nil {
		return err
	}
	cmd := domain.EditPost{
		Meta:    meta,
		By:      c.Caller.Principal(),
		ID:      id,
		IfMatch: match,
		Reason:  in.Reason,
		Email:   authorEmail(c),

		EraseOriginal: in.EraseOriginal,
	}
	if in.Category != nil {
		cmd.Category = new(edge.SlugOf(*in.Category))
	}
	if cmd.Tags, err = editedTags(in.Tags); err != nil {
		return err
	}
	if err := g.merge(c, &in, &cmd); err != nil {
		return err
	}
	changed, err := g.editPost(c, cmd)
	if err != nil {
		return domain.Wrap("gateway.editPost", err)
	}
	c.SetPosition(changed.Position)
	g.Byline(c, &changed.Post.Author, changed.Post.Space)
	return g.sendPost(c, &changed.Post)
}

// postEdit is the body of a request to edit a post. Omitted fields keep their values.
type postEdit struct {
	Title    *string             `json:"title"`
	Body     *string             `json:"body"`
	Tags     *[]string           `json:"tags"`
	Images   *api.AttachmentRefs `json:"images"`
	Category *string             `json:"category"`
	Reason   string              `json:"reason"`

	EraseOriginal bool `json:"eraseOriginal"`
}

// merge completes a command with the texts and images that the post has after an edit, and checks them.
func (g *Handlers) merge(c *edge.Call, in *postEdit, cmd *domain.EditPost) error {
	p, err := g.Post(c, cmd.ID)
	if err != nil && (in.Title == nil || in.Body == nil || in.Images != nil) {
		return err
	} else if err != nil { // the shard refuses the command, or recognizes it as a retry
		p = domain.Post{}
	}
	item := editedPost(&p)
	cmd.Title = *cmp.Or(in.Title, &p.Title)
	cmd.Body = *cmp.Or(in.Body, &p.Body)
	if err := p.CheckEdit(cmd.Title, cmd.Body, item.imagesAfterEdit(in.Images)); err != nil {
		return err
	}
	cmd.Images, err = g.attachEdited(c, item, in.Images)
	return err
}

func (g *Handlers) DeletePost(c *edge.Call) error {
	id, err := c.ID("post")
	if err != nil {
		return err
	}
	match, err := c.IfMatch()
	if err != nil {
		return err
	}
	meta, err := c.Meta()
	if err != nil {
		return err
	}
	why, err := c.Query("reason")
	if err != nil {
		return err
	}
	if c.Outsider {
		if p, err := g.Post(c, id); p.Author.ID != c.Caller.User {
			return cmp.Or(err, edge.NotFound())
		}
	}
	changed, err := g.deletePost(c, domain.DeleteItem{
		Meta:    meta,
		By:      c.Caller.Principal(),
		ID:      id,
		IfMatch: match,
		Reason:  why,
	})
	if err != nil {
		return domain.Wrap("gateway.deletePost", err)
	}
	c.SetPosition(changed.Position)
	c.SetStatusCode(204)
	return nil
}
