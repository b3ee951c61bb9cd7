package investigations

import (
	"encoding/hex"
	"strings"

	"ticketing/api"
	"ticketing/domain"
	"ticketing/gateway/edge"
)

// maxVariants is the largest number of hashes besides the main one. A transparent image with a palette has eight
// orientations on white, on black and without the alpha channel, and the hash of its indexes. An animated PNG can have
// those of its first frame and of its default image.
const maxVariants = 2*(3*8+1) - 1

func parseDigest(f *domain.Fields, field, digits string) (d domain.Digest) {
	if digits != "" && d.UnmarshalText([]byte("sha256:"+digits)) != nil {
		f.Add(field, "A hash must be 64 hexadecimal digits.")
	}
	return d
}

func parseHashes(in *api.ImageHashes) (domain.ImageHashes, error) {
	var f domain.Fields
	h := domain.ImageHashes{
		SHA256:     parseDigest(&f, "hashes.sha256", in.SHA256),
		PDQ:        in.PDQ,
		Variants:   in.Variants,
		CopySHA256: parseDigest(&f, "hashes.copySha256", in.CopySHA256),
		Quality:    uint8(in.Quality),
	}
	switch image := h.Image(); {
	case in.Quality < 0 || in.Quality > 100:
		f.Add("hashes.quality", "The quality must be from 0 to 100.")
	case len(in.Variants) > maxVariants:
		f.Add("hashes.variants", "An image can have at most %d variants.", maxVariants)
	case f.Err() == nil && len(image.Hashes()) == 0:
		f.Add("hashes", "Provide a SHA-256 hash, or a PDQ hash with a quality of at least %d.", domain.PDQMinQuality)
	}
	return h, f.Err()
}

// moderatesServer reports whether the caller moderates all spaces.
func moderatesServer(c *edge.Call) bool {
	reach, err := c.AccessibleSpaces(edge.Moderator)
	return err == nil && reach.All
}

// imageSearch returns the search for an image's exact copies, in the request's space or in all spaces.
func (g *Handlers) imageSearch(c *edge.Call, in *api.ImageToBlock) (q domain.Investigation, err error) {
	q = domain.Investigation{Space: c.Slug(), Image: new(domain.ImageSearch)}
	if in.Everywhere != nil {
		q.AllSpaces = *in.Everywhere
	} else {
		q.AllSpaces = len(c.QueryArgs().Peek("space")) == 0 && moderatesServer(c)
	}
	if q.AllSpaces {
		q.Space = domain.FirstSpace
	}
	switch {
	case q.AllSpaces && !moderatesServer(c):
		err = domain.Errorf(domain.Forbidden, "Only a moderator of the whole server can block an image everywhere.")
	case in.ID.IsZero() == (in.Hashes == nil):
		err = domain.InvalidField("id", "Provide either the ID of a stored image or its hashes.")
	case in.Hashes != nil:
		q.Image.ImageHashes, err = parseHashes(in.Hashes)
	default:
		q.Image.ImageHashes, err = g.storedHashes(c, in.ID)
	}
	return q, err
}

// storedHashes returns NotFound for an image that was not posted in a space that the caller moderates.
func (g *Handlers) storedHashes(c *edge.Call, id domain.ID) (h domain.ImageHashes, err error) {
	const op = "investigations.storedHashes"
	upload, err := g.Services.Images.ImageUpload(c.Context(), id)
	if domain.KindOf(err) == domain.NotFound {
		return h, edge.NotFound()
	}
	if err != nil {
		return h, domain.Wrap(op, err)
	}

	reach, err := c.AccessibleSpaces(edge.Moderator)
	if err != nil {
		return h, domain.Wrap(op, err)
	}
	if upload.Use == (domain.ImageUse{}) || !reach.Has(upload.Space) {
		return h, edge.NotFound()
	}
	return domain.HashesOf(&upload.Image), nil
}

func (g *Handlers) previewBlock(c *edge.Call, in *api.ImageToBlock, key string) (p api.ImageBlockPreview, err error) {
	q, err := g.imageSearch(c, in)
	if err != nil {
		return p, err
	}
	q.Image.AnyNear = true
	r, err := g.Services.Investigations.Investigate(c.Context(),
		domain.InvestigationSearch{Investigation: q, Limit: 1, Key: searchKey(c, key)})
	p = api.ImageBlockPreview{Copies: []api.ImageCopies{}, More: r.MoreCopies, Coverage: r.Coverage}
	for _, group := range r.Copies {
		out := api.ImageCopies{
			Exact:    group.Exact,
			Distance: group.Distance,
			Items:    group.Items,
			Example:  group.Example,
			Image:    api.ReviewImagesOf([]domain.Image{group.Image})[0],
		}
		fingerprint := group.Image.Fingerprint()
		if !group.Exact {
			out.Fingerprint = hex.EncodeToString(fingerprint[:])
		}
		p.Copies = append(p.Copies, out)
	}
	return p, domain.Wrap("investigations.previewBlock", err)
}

// startBlock also removes copies that a moderator has approved, because the block is the later decision.
func (g *Handlers) startBlock(c *edge.Call, in *api.NewImageBlock) (a domain.BulkAction, err error) {
	a = domain.BulkAction{
		Action:          domain.BulkRemove,
		BlocksImage:     true,
		IncludeReviewed: true,
		Reason:          strings.TrimSpace(in.Reason),
	}
	if len(in.Near) > domain.MaxImageCopies {
		return a, domain.InvalidField("near", "Confirm at most %d near matches.", domain.MaxImageCopies)
	}
	if a.Search, err = g.imageSearch(c, &in.ImageToBlock); err != nil {
		return a, err
	}
	var f domain.Fields
	for _, digits := range in.Near {
		a.Search.Image.Near = append(a.Search.Image.Near, parseDigest(&f, "near", digits))
	}
	if err := f.Err(); err != nil {
		return a, err
	}
	return g.submitBulk(c, a, in.Policy)
}

// PreviewImageBlock lists the stored copies of an image.
func (g *Handlers) PreviewImageBlock(c *edge.Call) error {
	var in api.ImageToBlock
	if err := c.JSON(&in); err != nil {
		return err
	}
	p, err := g.previewBlock(c, &in, "")
	return c.Respond(&p, err)
}

// BlockImage removes the copies of an image and lists its hashes.
func (g *Handlers) BlockImage(c *edge.Call) error {
	var in api.NewImageBlock
	if err := c.JSON(&in); err != nil {
		return err
	}
	a, err := g.startBlock(c, &in)
	return respondStarted(c, &a, err)
}
