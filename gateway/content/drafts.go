package content

import (
	"cmp"
	"context"
	"slices"
	"strings"

	"ticketing/api"
	"ticketing/domain"
	"ticketing/gateway/edge"
)

// placeholder stands for a part of a draft that is still empty, when the rest is validated.
const placeholder = "…"

// CheckDraft returns what the marked rules say about a draft. The caller needs the same rights as for sending it. A
// draft for a page has in.Post set, unless the page has no thread yet.
//
// It writes nothing, so it must not call what the handlers that send content use to attach images or record networks.
func (g *Handlers) CheckDraft(c *edge.Call, in *api.Draft) ([]domain.DraftNote, error) {
	return g.checkDraft(c.Context(), c, in)
}

// checkDraft is [Handlers.CheckDraft] with a context that limits the wait for the rules.
func (g *Handlers) checkDraft(ctx context.Context, c *edge.Call, in *api.Draft) ([]domain.DraftNote, error) {
	if err := c.ChargeDraftCheck(); err != nil {
		return nil, err
	}

	cmd := domain.CheckDraft{Meta: c.FreshMeta()}
	var err error
	switch {
	case !in.Edit.IsZero():
		err = g.draftEdit(c, in, &cmd)
	case in.Title != nil && in.Post.IsZero():
		err = g.draftPost(c, in, &cmd)
	case in.Title == nil && (!in.Post.IsZero() || in.EmbedPage != api.EmbedPage{}):
		err = g.draftComment(c, in, &cmd)
	default:
		err = domain.Errorf(domain.BadRequest, "Provide either a post or a title.")
	}
	if err != nil || (cmd.Post == nil && cmd.Comment == nil) {
		return nil, err
	}

	if c.Caller == nil {
		cmd.Email.HoldGuest = g.GuestPolicy(c.Space) != domain.GuestsAllowed
	} else {
		cmd.Email = accountFacts(c, c.SightingOf(c.Caller.User))
	}
	notes, err := g.Services.Drafts.CheckDraft(ctx, cmd)
	return distinctNotes(notes), err
}

// distinctNotes drops repeated notes, as when the server and a space have the same rule.
func distinctNotes(notes []domain.DraftNote) (distinct []domain.DraftNote) {
	for _, note := range notes {
		same := func(n domain.DraftNote) bool { return n.Message == note.Message && n.Action == note.Action }
		if !slices.ContainsFunc(distinct, same) {
			distinct = append(distinct, note)
		}
	}
	return distinct
}

// draftPost describes a new post, as [Handlers.publish] would create it.
func (g *Handlers) draftPost(c *edge.Call, in *api.Draft, cmd *domain.CheckDraft) error {
	if c.Caller == nil || c.Self().InWidget() {
		return cmp.Or(requireAccount(c), domain.Errorf(domain.Forbidden, ""))
	}
	category := *cmp.Or(in.Category, new(""))
	if err := checkNewPostIn(c, in.Space, category); err != nil {
		return err
	}

	content, err := newDraftContent(c, in)
	if err != nil {
		return err
	}
	cmd.Post = &domain.Post{
		ID:       c.NewID(c.Caller.User.Slot(), cmd.Meta),
		Author:   c.Author(),
		Category: category,
		Content:  content,
	}
	return g.setDraftFields(c, cmd.Post, in)
}

// setDraftFields gives a post the fields that a draft has.
func (g *Handlers) setDraftFields(c *edge.Call, p *domain.Post, in *api.Draft) (err error) {
	fields := p.PublicFields()
	fields.Title = *cmp.Or(in.Title, &fields.Title)
	fields.Text = in.Text
	if in.Tags != nil {
		if fields.Tags, err = parseTags(*in.Tags); err != nil {
			return err
		}
	}

	err = domain.CheckPostWithImages(orPlaceholder(fields.Title), orPlaceholder(fields.Text), in.Images.Images())
	if err != nil {
		return err
	}
	if fields.Images, err = g.draftImages(c, fields.Images, in.Images); err != nil {
		return err
	}
	p.SetPublicFields(fields)
	return nil
}

// draftComment describes a new comment, as [Handlers.reply] would create it.
func (g *Handlers) draftComment(c *edge.Call, in *api.Draft, cmd *domain.CheckDraft) error {
	post := in.Post
	if !post.IsZero() {
		if err := g.enterThread(c, post); err != nil {
			return err
		}
	}
	author, err := draftAuthor(c, in, cmd.Meta)
	if err != nil {
		return err
	}
	content, err := newDraftContent(c, in)
	if err != nil {
		return err
	}

	if post.IsZero() { // the first comment would create the page's thread
		post = domain.NewID(0, c.At, edge.Entropy())
	} else if post, err = g.postOfComment(c, post, in.ParentID); err != nil {
		return err
	}
	cmd.Comment = &domain.Comment{
		ID:      c.NewID(post.Slot(), cmd.Meta),
		Post:    post,
		Parent:  in.ParentID,
		Author:  author,
		Content: content,
	}
	cmd.Quotes, cmd.Attributions = g.verifyQuotes(c, cmd.Comment, in.Text, earlierQuotes{})
	return g.setDraftText(c, cmd, in.Text, in.Images)
}

// setDraftText gives a command's comment its text and images, and adds the facts about its topic.
func (g *Handlers) setDraftText(c *edge.Call, cmd *domain.CheckDraft, text string, images *api.AttachmentRefs) error {
	m := cmd.Comment
	err := domain.CheckCommentWithImages(orPlaceholder(text), images.Images())
	if err != nil {
		return err
	}
	m.Text = text
	if m.Images, err = g.draftImages(c, m.Images, images); err != nil {
		return err
	}

	cmd.OnTopicLink = g.onTopicLink(c, m.Post, text)
	topic, err := g.topicFacts(c.Context(), m.Post, m.Author.ID)
	cmd.Topic = cmp.Or(topic, &domain.TopicFacts{})
	return err
}

// draftEdit describes the next revision of a post or comment. It leaves the command empty if no rule would answer the
// caller: the edit changes nothing, or a moderator edits somebody else's text.
func (g *Handlers) draftEdit(c *edge.Call, in *api.Draft, cmd *domain.CheckDraft) error {
	if err := requireAccount(c); err != nil {
		return err
	}
	hit, err := g.item(c, in.Edit)
	if err != nil {
		return err
	}

	var post, author domain.ID
	if hit.Post != nil {
		post, author = hit.Post.ID, hit.Post.Author.ID
	} else {
		post, author = hit.Comment.Post, hit.Comment.Author.ID
	}
	if err := g.enterThread(c, post); err != nil {
		return err
	}

	switch {
	case author != c.Caller.User && c.Viewer().Moderates:
		return nil
	case author != c.Caller.User || (hit.Post != nil && c.Self().InWidget()):
		return domain.Errorf(domain.Forbidden, "")
	case hit.Post != nil:
		return g.draftPostEdit(c, *hit.Post, in, cmd)
	}
	return g.draftCommentEdit(c, *hit.Comment, in, cmd)
}

func (g *Handlers) draftPostEdit(c *edge.Call, p domain.Post, in *api.Draft, cmd *domain.CheckDraft) (err error) {
	before := p.PublicFields()
	filedIn := p.CategoryAt(p.Rev)
	category := refusedRequest(c, &p)
	if in.Category != nil && edge.SlugOf(*in.Category) != filedIn {
		category = new(edge.SlugOf(*in.Category))
		if err := g.checkCategoryEdit(c, p.ID, *category); err != nil {
			return err
		}
	}
	if cmd.Topic, err = g.editedPostTopic(c.Context(), p.ID, category); err != nil {
		return err
	}

	p.Category = *cmp.Or(category, &filedIn)
	reviseDraft(c, &p.Content)
	if err := g.setDraftFields(c, &p, in); err != nil {
		return err
	}
	if category != nil || len(p.PublicFields().Changed(before)) > 0 {
		cmd.Post = &p
	}
	return nil
}

func (g *Handlers) draftCommentEdit(c *edge.Call, m domain.Comment, in *api.Draft, cmd *domain.CheckDraft) error {
	before := m.PublicFields()
	edit := domain.EditComment{Text: in.Text}
	if err := g.verifyEditedQuotes(c, &m, &edit); err != nil {
		return err
	}

	reviseDraft(c, &m.Content)
	cmd.Comment = &m
	cmd.Quotes = edit.Quotes
	cmd.Attributions = edit.Attributions
	if err := g.setDraftText(c, cmd, edit.Text, in.Images); err != nil {
		return err
	}
	if len(m.PublicFields().Changed(before)) == 0 {
		cmd.Comment = nil
	}
	return nil
}

func reviseDraft(c *edge.Call, content *domain.Content) {
	content.Edit(c.At)
	content.Roles = c.Caller.Principal().Roles
}

// enterThread makes a post's space the request's, and checks that the caller may write in its thread.
func (g *Handlers) enterThread(c *edge.Call, post domain.ID) error {
	thread := g.ThreadOf(post)
	root, err := g.topicPost(c, thread.Root)
	if err != nil {
		return err
	}

	if root.Space != c.Slug() {
		if err := cmp.Or(requireAccount(c), c.SelectSpace(cmp.Or(root.Space, edge.FirstSpaceName))); err != nil {
			return err
		}
	}
	if err := c.CheckSanction(); err != nil || c.Viewer().Moderates {
		return err
	}
	return g.checkLock(c, thread)
}

// draftAuthor returns the author of a new comment. A visitor stands for the guest that sending would create.
func draftAuthor(c *edge.Call, in *api.Draft, meta domain.Meta) (domain.Author, error) {
	if c.Caller != nil {
		return c.Author(), c.CheckSanction()
	}
	if c.Edge.CheckGuests(c.Space) != nil {
		return domain.Author{}, requireAccount(c)
	}

	id := domain.NewID(domain.Slot(edge.Entropy()%domain.Slots), meta.At, edge.Entropy())
	return domain.Author{ID: id, Name: domain.ImportedName(cmp.Or(strings.TrimSpace(in.GuestName), "Guest"))}, nil
}

func newDraftContent(c *edge.Call, in *api.Draft) (domain.Content, error) {
	content := domain.Content{Rev: 1, CreatedAt: c.At, Format: in.Format, Space: c.Slug(), Roles: domain.RoleUser}
	if c.Caller != nil {
		content.Roles = c.Caller.Principal().Roles
	}

	var err error
	content.Locale, err = c.Locale(in.Locale)
	return content, err
}

// draftImages returns the facts about a draft's images, without their matches in hash lists. current are those that an
// edited item has.
func (g *Handlers) draftImages(c *edge.Call, current *domain.Images, refs *api.AttachmentRefs) (*domain.Images, error) {
	if refs == nil {
		return current, nil
	}

	known := slices.Clone(current.All())
	images := refs.Images().All()
	for i, wanted := range images {
		at := slices.IndexFunc(known, func(k domain.Image) bool { return k.Upload == wanted.Upload })
		if at < 0 {
			if err := checkAttaching(c); err != nil {
				return nil, err
			}
			upload, err := g.ownUpload(c, wanted.Upload)
			if err != nil {
				return nil, err
			}
			at = len(known)
			known = append(known, upload.Image)
		}
		images[i] = known[at]
		images[i].Alt = wanted.Alt
	}
	return domain.NewImages(images), nil
}

func requireAccount(c *edge.Call) error {
	if c.Caller == nil {
		return domain.Errorf(domain.Unauthorized, "")
	}
	return nil
}

func orPlaceholder(text string) string {
	if strings.TrimSpace(text) == "" {
		return placeholder
	}
	return text
}
