package content

import (
	"cmp"
	"net/http"
	"slices"
	"strings"

	"ticketing/api"
	"ticketing/domain"
	"ticketing/gateway/edge"
	"ticketing/gateway/legalnotices"
	"ticketing/gateway/web"
)

// editorView is the data of the pages for writing or editing a post or comment.
type editorView struct {
	Action  string // the form's target URL
	Back    string // the target of the Cancel link
	Comment bool
	New     bool
	Title   string
	Text    string
	Version uint64 // of the item being edited
	Author  string // the item's author, if a moderator edits another user's content
	Reason  string // the moderator's reason for the edit
	Format  domain.TextFormat
	Preview *web.Written // nil unless a preview was requested

	Images   imageFields
	Mentions string       // see mentionsURL
	HasTags  bool         // the form has the field
	Tags     string       // as typed
	Spaces   *spacePicker // nil unless the author has a choice

	Check *web.DraftCheck
	notes []domain.DraftNote // about an edit that is returned instead of being sent

	// These are for a moderator who edits somebody else's content.
	Unpublished   bool // the revision is not approved
	CanRetag      bool // changing only the tags makes no revision
	CanErase      bool // the form offers EraseOriginal
	EraseOriginal bool
	Corrected     bool // a moderator wrote the comment's text, so erasing its original needs no reason
	Notices       []domain.Ticket
	Placeholder   bool // the post has only a title and tags, and no author to tell
}

// addNotices gives a moderator whose edit can publish an item the legal notices about it.
func (g *Handlers) addNotices(c *edge.Call, w *editorView, item domain.ID) (err error) {
	if w.Author != "" && w.Unpublished {
		w.Notices, err = legalnotices.AboutItems(g.Web, c, domain.ID{}, item)
	}
	return err
}

// showWriting shows the form for a new post, or for an edit.
func (g *Handlers) showWriting(c *edge.Call, status int, title string, w *editorView, f *web.FormErrors) error {
	w.Images.CanUpload = w.Images.CanUpload && w.Author == ""
	w.Images.Blurred = w.Author != ""
	w.Mentions = g.mentionsURL(c)
	w.HasTags = !w.Comment
	w.CanRetag = w.HasTags && w.Author != ""
	w.CanErase = w.Author != "" && g.HasFormat(domain.Format12)
	return g.Render(c, status, "write.html",
		web.View{
			Title:  title,
			Tab:    "feed",
			Errors: f,
			Assets: w.Check.Assets(w.Images.assets([]string{"forum.css", "composer.js"})),
			Data:   w,
		})
}

// preview renders the text if the form requests a preview, and otherwise returns nil. After a preview, the browser
// keeps its saved draft.
func (g *Handlers) preview(c *edge.Call, f *edge.Form, format domain.TextFormat, text string) *web.Written {
	if f.Get("preview") == "" {
		return nil
	}
	c.Sent = nil
	return new(g.rendered(c, format, text))
}

// rendered returns a draft as its author would see it after sending it.
func (g *Handlers) rendered(c *edge.Call, format domain.TextFormat, text string) web.Written {
	return web.NewWritten(format, text).Titled(g.TopicLinks(c).TitlesIn(text))
}

// checkReason requires a reason when a moderator edits another user's content.
func (w *editorView) checkReason() error {
	if w.Author == "" || w.Placeholder {
		return nil
	}
	return domain.CheckTicketText("reason", w.Reason)
}

// otherAuthor returns the name of an item's author, or "" if the author is the viewer.
func otherAuthor(c *edge.Call, a domain.Author) string {
	if isMine(c.Viewer(), a.ID) {
		return ""
	}
	return a.Name
}

func (g *Handlers) NewPostPage(c *edge.Call) error {
	category, err := c.CategoryInQuery()
	if err = cmp.Or(err, c.CheckStaffCategory(category.Slug)); err != nil {
		return err
	}
	return g.showNewPost(c, http.StatusOK, postInput{Category: category.Slug}, nil, nil)
}

func (g *Handlers) showNewPost(c *edge.Call, status int, in postInput, f *web.FormErrors, seen *web.Written) error {
	w := editorView{
		Action:  "/new" + web.InSpace(c.Slug()),
		Back:    web.LinkToSpace(c.Slug()),
		New:     true,
		Title:   in.Title,
		Text:    in.Body,
		Tags:    joinTags(in.Tags),
		Format:  domain.Markdown,
		Preview: seen,
		Images:  newImageFields(c, in.Images),
	}
	w.Check = NewDraftCheck(c, api.Draft{Format: w.Format}, in.notes)
	if len(c.QueryArgs().Peek("space")) == 0 {
		picker, err := spacesForNewPost(c)
		if err != nil {
			return err
		}
		if slices.ContainsFunc(picker.Options, func(s spaceLabel) bool { return s.Slug != domain.FirstSpace }) {
			picker.Chosen = placeKey(cmp.Or(in.Space, c.Slug()), in.Category)
			w.Action = "/new"
			w.Back = "/"
			w.Spaces = picker
			if w.Images.CanUpload, err = anyOffersUploads(c); err != nil {
				return err
			}
			if w.Check, err = pickerDraftCheck(c, in.notes); err != nil {
				return err
			}
		}
	}
	if w.Spaces == nil && f == nil { // a refused post is shown again, so that its text is not lost
		if err := c.CheckNewThread(); err != nil {
			return err
		}
	}
	return g.showWriting(c, status, "Start a topic", &w, f)
}

func (g *Handlers) NewPost(c *edge.Call, f *edge.Form) (err error) {
	in := postInput{
		Title:  f.Get("title"),
		Body:   f.Get("body"),
		Format: domain.Markdown,
		Tags:   api.SplitTags(f.Get("tags")),
	}
	in.Space, in.Category = parsePlaceKey(f.Get("space"))
	if len(f.Images) > 0 && c.SelectSpace(in.Space) != nil { // publish reports why
		f.Images = nil
	}
	var made domain.Created
	if in.Images, err = formImages(c, f); err == nil {
		if seen := g.preview(c, f, in.Format, in.Body); seen != nil || onlyUploads(c, f) {
			return g.showNewPost(c, http.StatusOK, in, nil, seen)
		}
		if in.notes = g.FormNotes(c, f, in.draft()); in.notes != nil {
			return g.showNewPost(c, http.StatusOK, in, nil, nil)
		}
		made, err = g.publish(c, &in)
	}
	if err != nil {
		return g.RedisplayForm(c, err, func(status int,
			f *web.FormErrors) error {
			return g.showNewPost(c, status, in, f, nil)
		})
	}
	c.SetPosition(made.Position)
	return web.RedirectWithFlash(c, "/posts/"+made.ID.String(), "posted")
}

func (g *Handlers) NewComment(c *edge.Call) error {
	post, err := c.ID("post")
	if err != nil {
		return err
	}
	f, err := c.Form()
	if err != nil {
		return err
	}
	in := commentInput{Text: f.Get("text"), Format: domain.Markdown}
	if in.Parent, err = f.ID("parent"); err != nil {
		return err
	}
	var made domain.Created
	if in.Images, err = formImages(c, f); err == nil {
		if in.Preview = g.preview(c, f, in.Format, in.Text); in.Preview != nil || onlyUploads(c, f) {
			return g.showPost(c, http.StatusOK, &in, nil)
		}
		if in.notes = g.FormNotes(c, f, in.draft(post)); in.notes != nil {
			return g.showPost(c, http.StatusOK, &in, nil)
		}
		made, err = g.reply(c, post, &in)
	}
	if err != nil {
		return g.RedisplayForm(c, err, func(status int,
			f *web.FormErrors) error {
			return g.showPost(c, status, &in, f)
		})
	}
	c.SetPosition(made.Position)
	id := made.ID.String()
	return web.RedirectWithFlash(c, "/posts/"+post.String()+"?comment="+id+"#c-"+id, "commented")
}

// editablePost returns the post in the request's path. It returns Forbidden unless the caller is its author or a
// moderator.
func (g *Handlers) editablePost(c *edge.Call) (domain.Post, error) {
	id, err := c.ID("post")
	if err != nil {
		return domain.Post{}, err
	}
	p, err := g.Post(c, id)
	if err == nil && !c.Viewer().Sees(p.Author.ID) {
		err = domain.Errorf(domain.Forbidden, "You can only edit your own posts.")
	}
	return p, err
}

// editableComment returns the comment in the request's path. It returns Forbidden unless the caller is its author or a
// moderator.
func (g *Handlers) editableComment(c *edge.Call) (domain.Comment, error) {
	m, err := g.comment(c)
	if err == nil && !c.Viewer().Sees(m.Author.ID) {
		err = domain.Errorf(domain.Forbidden, "You can only edit your own comments.")
	}
	return m, err
}

func (g *Handlers) EditPostPage(c *edge.Call) error {
	p, err := g.editablePost(c)
	if err != nil {
		return err
	}
	return g.showEditPost(c, http.StatusOK, &editorView{
		Title:       p.Title,
		Text:        p.Body,
		Version:     p.Moved,
		Tags:        joinTags(p.Tags.List()),
		Spaces:      g.categoryPicker(c, &p),
		Author:      otherAuthor(c, p.Author),
		Format:      p.Format,
		Images:      newImageFields(c, refsOf(p.Images)),
		Placeholder: p.Placeholder,
		Unpublished: p.Status != domain.Approved,
	}, nil)
}

func (g *Handlers) showEditPost(c *edge.Call, status int, w *editorView, f *web.FormErrors) error {
	id, err := c.ID("post")
	if err != nil {
		return err
	}
	w.Back = "/posts/" + id.String()
	w.Action = w.Back + "/edit"
	w.setEditCheck(c, id)
	if err := g.addNotices(c, w, id); err != nil {
		return err
	}
	return g.showWriting(c, status, w.title("Edit your post", "Edit this post"), w, f)
}

// title returns own if the author is editing, and other if a moderator is.
func (w *editorView) title(own, other string) string {
	if w.Author != "" {
		return other
	}
	return own
}

func (g *Handlers) ChangePost(c *edge.Call) error {
	p, err := g.editablePost(c)
	if err != nil {
		return err
	}
	f, err := c.Form()
	if err != nil {
		return err
	}
	w := editorView{
		Title:       f.Get("title"),
		Text:        f.Get("body"),
		Author:      otherAuthor(c, p.Author),
		Reason:      f.Get("reason"),
		Format:      p.Format,
		Tags:        f.Get("tags"),
		Spaces:      g.submittedCategoryPicker(c, &p, f),
		Placeholder: p.Placeholder,
		Unpublished: p.Status != domain.Approved,
	}
	meta, images, err := g.readEdit(c, f, &w, p.Images)
	if err == nil && (w.Preview != nil || onlyUploads(c, f)) {
		return g.showEditPost(c, http.StatusOK, &w, nil)
	}
	var changed domain.PostChange
	if err == nil {
		if w.notes = g.FormNotes(c, f, g.editedPostDraft(&p, &w, images)); w.notes != nil {
			return g.showEditPost(c, http.StatusOK, &w, nil)
		}
		changed, err = g.revisePost(c, &p, &w, meta, images)
	}
	if err != nil {
		return g.RedisplayForm(c, err, func(status int,
			f *web.FormErrors) error {
			return g.showEditPost(c, status, &w, f)
		})
	}
	c.SetPosition(changed.Position)
	return web.RedirectWithFlash(c, "/posts/"+p.ID.String(), "edited")
}

// revisePost checks the form for editing a post, and sends the edit.
func (g *Handlers) revisePost(c *edge.Call, p *domain.Post, w *editorView, meta domain.Meta,
	images *api.AttachmentRefs) (changed domain.PostChange, err error) {
	tags, err := parseTags(api.SplitTags(w.Tags))
	if w.Text == strings.ReplaceAll(p.Body, "\r\n", "\n") { // a form cannot keep the line endings
		w.Text = p.Body
	}
	edit := domain.PublicFields{Title: w.Title, Text: w.Text, Tags: tags, Images: images.Images()}
	retags := edit.OnlyTagsChanged(p.PublicFields())
	onlyErases := w.EraseOriginal && len(edit.Changed(p.PublicFields())) == 0
	if !retags && !onlyErases {
		err = cmp.Or(w.checkReason(), err)
	}
	if err = cmp.Or(p.CheckEdit(edit.Title, edit.Text, edit.Images), err); err != nil {
		return changed, err
	}
	cmd := domain.EditPost{
		Meta:     meta,
		By:       c.Caller.Principal(),
		ID:       p.ID,
		Title:    w.Title,
		Body:     w.Text,
		IfMatch:  w.Version,
		Reason:   w.Reason,
		Email:    authorEmail(c),
		Tags:     &tags,
		Category: g.changedCategory(p, w.Spaces),

		EraseOriginal: w.EraseOriginal,
	}
	if cmd.Images, err = g.attachEdited(c, editedPost(p), images); err == nil {
		changed, err = g.editPost(c, cmd)
	}
	return changed, domain.Wrap("gateway.changePost", err)
}

// readEdit sets the version, the preview, the images and the choice to erase the original from an edit form. A form
// without fields for images keeps the current ones.
func (g *Handlers) readEdit(c *edge.Call, f *edge.Form, w *editorView, current *domain.Images) (meta domain.Meta,
	images *api.AttachmentRefs, err error) {
	meta, w.Version, err = readChangeForm(c, f)
	w.EraseOriginal = f.Get("eraseOriginal") != ""

	// Store the uploads even after an error, because the form is shown again and must keep its images.
	images, uploadErr := formImages(c, f)
	if images == nil {
		images = refsOf(current)
	}
	w.Images = newImageFields(c, images)
	w.Preview = g.preview(c, f, w.Format, w.Text)
	return meta, images, cmp.Or(err, uploadErr)
}

// readChangeForm reads the fields of every form that changes an item: the idempotency key and the expected version.
func readChangeForm(c *edge.Call, f *edge.Form) (domain.Meta, uint64, error) {
	match, err := edge.FormVersion(f)
	if err != nil {
		return domain.Meta{}, 0, err
	}
	meta, err := c.Meta()
	return meta, match, err
}

func (g *Handlers) EditCommentPage(c *edge.Call) error {
	m, err := g.editableComment(c)
	if err != nil {
		return err
	}
	return g.showEditComment(c, http.StatusOK, &editorView{
		Text:        m.Text,
		Version:     m.Moved,
		Author:      otherAuthor(c, m.Author),
		Format:      m.Format,
		Images:      newImageFields(c, refsOf(m.Images)),
		Unpublished: m.Status != domain.Approved,
		Corrected:   m.Amendment != nil,
	}, nil)
}

func (g *Handlers) showEditComment(c *edge.Call, status int, w *editorView, f *web.FormErrors) error {
	post, err := c.ID("post")
	if err != nil {
		return err
	}
	id, err := c.ID("comment")
	if err != nil {
		return err
	}
	w.Comment = true
	w.Back = web.LinkToComment(post, id)
	w.Action = "/posts/" + post.String() + "/comments/" + id.String() + "/edit"
	w.setEditCheck(c, id)
	if err := g.addNotices(c, w, id); err != nil {
		return err
	}
	return g.showWriting(c, status, w.title("Edit your comment", "Edit this comment"), w, f)
}

func (g *Handlers) ChangeComment(c *edge.Call) error {
	m, err := g.editableComment(c)
	if err != nil {
		return err
	}
	f, err := c.Form()
	if err != nil {
		return err
	}
	w := editorView{
		Text:        f.Get("text"),
		Author:      otherAuthor(c, m.Author),
		Reason:      f.Get("reason"),
		Format:      m.Format,
		Unpublished: m.Status != domain.Approved,
		Corrected:   m.Amendment != nil,
	}
	meta, images, err := g.readEdit(c, f, &w, m.Images)
	if err == nil && (w.Preview != nil || onlyUploads(c, f)) {
		return g.showEditComment(c, http.StatusOK, &w, nil)
	}
	if err == nil {
		err = w.checkComment(&m, images)
	}
	var changed domain.CommentChange
	if err == nil {
		if w.notes = g.FormNotes(c, f, &api.Draft{Edit: m.ID, Text: w.Text, Images: images}); w.notes != nil {
			return g.showEditComment(c, http.StatusOK, &w, nil)
		}
		changed, err = g.reviseComment(c, &m, images, domain.EditComment{
			Meta:          meta,
			Text:          w.Text,
			IfMatch:       w.Version,
			Reason:        w.Reason,
			EraseOriginal: w.EraseOriginal,
		})
	}
	if err != nil {
		return g.RedisplayForm(c, err, func(status int,
			f *web.FormErrors) error {
			return g.showEditComment(c, status, &w, f)
		})
	}
	c.SetPosition(changed.Position)
	return web.RedirectWithFlash(c, web.LinkToComment(m.Post, m.ID), "edited")
}

// checkComment checks the form for editing a comment. Erasing the original of an earlier correction needs no reason.
func (w *editorView) checkComment(m *domain.Comment, images *api.AttachmentRefs) error {
	if w.EraseOriginal && w.Text == strings.ReplaceAll(m.Text, "\r\n", "\n") { // a form cannot keep the line endings
		w.Text = m.Text
	}

	edit := domain.PublicFields{Text: w.Text, Images: images.Images()}
	err := domain.CheckCommentWithImages(edit.Text, edit.Images)
	if w.EraseOriginal && len(edit.Changed(m.PublicFields())) == 0 {
		return err
	}
	return cmp.Or(err, w.checkReason())
}

// mentionsURL returns the URL that suggests members to mention, to which a composer appends the typed prefix.
func (g *Handlers) mentionsURL(c *edge.Call) string {
	if post, err := c.ID("post"); err == nil {
		return "/api/posts/" + post.String() + "/mentions?q="
	}
	return "/api/mentions?space=" + cmp.Or(c.Slug(), edge.FirstSpaceName) + "&q="
}
