package content

import (
	"slices"

	"ticketing/api"
	"ticketing/domain"
	"ticketing/gateway/edge"
	"ticketing/gateway/web"
)

var (
	errImageGone = domain.InvalidField("images", "An image has expired or does not exist. Remove it and upload it again.")
	errImageUsed = domain.InvalidField("images",
		"An image already belongs to another post or comment. Remove it and upload it again.")
)

// A newItem is a post or comment that is about to be created with its images.
type newItem struct {
	use     domain.ImageUse
	images  *domain.Images
	resumed bool // use.Subject comes from an earlier attempt
}

// attachNew attaches the caller's uploads to an item before it is created, so that the cleanup of unattached uploads
// cannot delete them. An earlier attempt may have done so and then failed. The item then gets that attempt's ID.
func (g *Handlers) attachNew(c *edge.Call, use domain.ImageUse, wanted *domain.Images) (item newItem, err error) {
	item.use = use
	if wanted == nil {
		return item, nil
	}
	if err := checkAttaching(c); err != nil {
		return item, err
	}
	for i := range wanted.List {
		upload, err := g.ownUpload(c, wanted.List[i].Upload)
		switch earlier := upload.Use; {
		case err != nil:
			return item, err
		case earlier == domain.ImageUse{}:
		case earlier.Kind != use.Kind || earlier.Post != use.Post || (item.resumed && earlier != item.use):
			return item, errImageUsed
		default:
			item.use = earlier
			item.resumed = true
		}
	}
	item.images, err = g.attach(c, item.use, wanted, nil)
	return item, err
}

// meta makes the shard check whether the earlier attempt has created the item.
func (n *newItem) meta(m domain.Meta) domain.Meta {
	m.Fresh = m.Fresh && !n.resumed
	return m
}

// explain replaces the shard's error about an ID that exists, which the author never chose.
func (n *newItem) explain(err error) error {
	if !n.resumed {
		return err
	}
	if e, ok := web.AsError(err); ok && e.Kind == domain.Conflict && e.Code != domain.CodeThreadLocked {
		return errImageUsed
	}
	return err
}

func checkAttaching(c *edge.Call) error {
	return edge.ImageFault("images", c.CheckImageUploads(c.Space))
}

func (g *Handlers) ownUpload(c *edge.Call, id domain.ID) (domain.ImageUpload, error) {
	if id.IsZero() {
		return domain.ImageUpload{}, errImageGone
	}
	upload, err := g.Services.Images.ImageUpload(c.Context(), id)
	if domain.KindOf(err) == domain.NotFound || (err == nil && upload.Owner != c.Caller.User) {
		return upload, errImageGone
	}
	return upload, domain.Wrap("gateway.ownUpload", err)
}

// attach returns the facts about the wanted images, with their current matches. It attaches those that are not known.
func (g *Handlers) attach(c *edge.Call, use domain.ImageUse, wanted *domain.Images,
	known []domain.Image) (*domain.Images, error) {
	const op = "gateway.attach"
	cmd := domain.AttachImages{
		Meta:    c.FreshMeta(),
		Owner:   c.Caller.User,
		Space:   c.Slug(),
		Use:     use,
		Uploads: uploadsBesides(wanted, known),
	}
	if len(cmd.Uploads) > 0 {
		uploads, err := g.Services.Images.AttachImages(domain.WithoutAudit(c.Context()), cmd)
		if err != nil {
			return nil, domain.Wrap(op, edge.ImageFault("images", err))
		}
		for i := range uploads {
			known = append(known, uploads[i].Image)
		}
	}
	images := slices.Clone(wanted.List)
	for i, want := range wanted.List {
		images[i] = known[slices.IndexFunc(known, func(k domain.Image) bool { return k.Upload == want.Upload })]
		images[i].Alt = want.Alt
	}
	err := g.Services.ImageMatcher.MatchImages(c.Context(), c.Slug(), images)
	return &domain.Images{List: images}, domain.Wrap(op, err)
}

func uploadsBesides(wanted *domain.Images, known []domain.Image) (uploads []domain.ID) {
	for i := range wanted.List {
		if id := wanted.List[i].Upload; !domain.NewImages(known).Has(id) {
			uploads = append(uploads, id)
		}
	}
	return uploads
}

// An editedItem is a post or comment as it is before an edit.
type editedItem struct {
	*domain.Content
	author domain.ID
	use    domain.ImageUse
}

func editedPost(p *domain.Post) editedItem {
	return editedItem{&p.Content, p.Author.ID, domain.ImageUse{Kind: domain.KindPost, Subject: p.ID}}
}

func editedComment(m *domain.Comment) editedItem {
	return editedItem{&m.Content, m.Author.ID, domain.ImageUse{Kind: domain.KindComment, Subject: m.ID, Post: m.Post}}
}

// imagesAfterEdit returns the uploads and alt texts that the item has after an edit.
func (e editedItem) imagesAfterEdit(refs *api.AttachmentRefs) *domain.Images {
	if refs == nil {
		return e.Images
	}
	return refs.Images()
}

// attachEdited returns the Images of an edit command. Only the author can add images. Keeping, describing and removing
// them also works after the space has turned uploads off.
func (g *Handlers) attachEdited(c *edge.Call, item editedItem, refs *api.AttachmentRefs) (*domain.Images, error) {
	wanted := item.imagesAfterEdit(refs)
	switch {
	case wanted == nil && item.Images == nil, !c.Viewer().Sees(item.author): // the shard refuses a stranger's edit
		return nil, nil
	case wanted == nil:
		return &domain.Images{}, nil
	}
	known := slices.Concat(item.Images.All(), item.ShownImages.All())
	if item.Amendment != nil {
		known = append(known, item.Amendment.Images.All()...)
	}
	for _, id := range uploadsBesides(wanted, known) {
		if item.author != c.Caller.User {
			return nil, domain.InvalidField("images", "Only the author can add images.")
		}
		if err := checkAttaching(c); err != nil {
			return nil, err
		}
		if _, err := g.ownUpload(c, id); err != nil {
			return nil, err
		}
	}
	return g.attach(c, item.use, wanted, known)
}

// A ViewerIn returns who asks in a space, or NotFound if the space is closed to them.
type ViewerIn func(space string) (domain.Viewer, error)

// CheckImage returns NotFound unless the viewer may see an upload of a post or comment. Readers see the images of the
// published revision. The author and moderators see those of every revision. It returns the item, and exists is
// false if the item's creation has failed.
func (g *Handlers) CheckImage(c *edge.Call, upload *domain.ImageUpload, in ViewerIn) (_ *domain.Content, exists bool,
	err error) {
	var item editedItem
	if upload.Use.Kind == domain.KindPost {
		var p domain.Post
		p, err = g.postFor(c, upload.Use.Subject, in)
		item = editedPost(&p)
	} else {
		var m domain.Comment
		m, err = g.commentFor(c, upload.Use.Subject, in)
		item = editedComment(&m)
	}
	if err != nil {
		return nil, !item.use.Subject.IsZero() || domain.KindOf(err) != domain.NotFound, err
	}
	viewer, err := in(item.Space)
	if err == nil && !viewer.Sees(item.author) && !item.Images.Has(upload.Image.Upload) {
		err = edge.NotFound()
	}
	return item.Content, true, err
}
