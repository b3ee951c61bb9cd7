package investigations

import (
	"cmp"
	"net/http"
	"slices"

	"ticketing/api"
	"ticketing/domain"
	"ticketing/gateway/edge"
	"ticketing/gateway/web"
)

// blockView is the page that previews and confirms the block of an image.
type blockView struct {
	Action     string // the form's URL
	Everywhere bool
	// EverywhereURL and SpaceURL show the page for each scope. They are empty if the caller has no choice.
	EverywhereURL, SpaceURL string

	Exact    *copiesView
	Near     []copiesView
	More     bool
	Complete bool
	Policies []domain.Policy
	Form     *edge.Form // as it was sent, if it was refused
}

type copiesView struct {
	*api.ImageCopies
	Images  []web.StaffImage
	URL     string // of the example
	Checked bool
}

// imageInURL reads the image and the scope of a block. The links on images name their space, so here the default of
// server staff is everywhere even with a space.
func (g *Handlers) imageInURL(c *edge.Call) (in api.ImageToBlock, err error) {
	scope, scopeErr := c.Query("scope")
	if !slices.Contains([]string{"", "space", "everywhere"}, scope) {
		return in, domain.InvalidField("scope", "The scope must be space or everywhere.")
	}
	in.Everywhere = new(scope == "everywhere" || (scope == "" && moderatesServer(c)))
	in.Hashes, err = web.ImageHashesIn(c)
	return in, cmp.Or(scopeErr, err)
}

// blockURL reverses imageInURL.
func blockURL(space string, in *api.ImageToBlock) string {
	if *in.Everywhere {
		return web.BlockImageURL(space, in.Hashes) + "&scope=everywhere"
	}
	return web.BlockImageURL(space, in.Hashes) + "&scope=space"
}

func (g *Handlers) showBlock(c *edge.Call, status int, sent *edge.Form, faults *web.FormErrors) error {
	in, err := g.imageInURL(c)
	if err != nil {
		return err
	}
	p, err := g.previewBlock(c, &in, pageSearchKey)
	if err != nil {
		return err
	}
	space := c.Slug()
	if *in.Everywhere { // the policies and the audit entry are the server's
		space = domain.FirstSpace
	}
	v := &blockView{
		Action:     blockURL(space, &in),
		Everywhere: *in.Everywhere,
		More:       p.More,
		Complete:   p.Coverage.Complete,
		Policies:   g.Policies(space).Policies,
		Form:       sent,
	}
	if moderatesServer(c) && g.AnySpace() {
		v.EverywhereURL = blockURL(c.Slug(), &api.ImageToBlock{Hashes: in.Hashes, Everywhere: new(true)})
		v.SpaceURL = blockURL(c.Slug(), &api.ImageToBlock{Hashes: in.Hashes, Everywhere: new(false)})
	}
	for i := range p.Copies {
		group := &p.Copies[i]
		one := copiesView{group, []web.StaffImage{{ReviewImage: group.Image}},
			g.linkTo(c, &group.Example),
			faults == nil || slices.Contains(sent.Values["near"], group.Fingerprint)}
		if group.Exact {
			v.Exact = &one
		} else {
			v.Near = append(v.Near, one)
		}
	}
	return g.render(c, status, "image_block.html", web.View{Title: "Block this image", Errors: faults, Data: v})
}

// BlockImagePage shows the stored copies of the image whose hashes are in the URL.
func (g *Handlers) BlockImagePage(c *edge.Call) error {
	return g.showBlock(c, http.StatusOK, &edge.Form{}, nil)
}

// BlockImageForm blocks the image, and removes the near matches that are still selected.
func (g *Handlers) BlockImageForm(c *edge.Call, form *edge.Form) (err error) {
	in := api.NewImageBlock{Near: form.Values["near"], Policy: form.Get("policy"), Reason: form.Get("reason")}
	if in.ImageToBlock, err = g.imageInURL(c); err != nil {
		return err
	}
	started, err := g.startBlock(c, &in)
	if err != nil {
		return g.RedisplayForm(c, err, func(status int,
			f *web.FormErrors) error {
			return g.showBlock(c, status, form, f)
		})
	}
	return seeBulk(c, &started)
}
