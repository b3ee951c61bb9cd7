package investigations

import (
	"net/http"
	"slices"

	"ticketing/api"
	"ticketing/domain"
	"ticketing/gateway/edge"
	"ticketing/gateway/web"
)

// blockView is the page that previews and confirms the block of an image.
type blockView struct {
	Action   string // the page's own URL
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

func (g *Handlers) showBlock(c *edge.Call, status int, sent *edge.Form, faults *web.Faults) error {
	hashes, err := web.ImageHashesIn(c)
	if err != nil {
		return err
	}
	p, err := g.previewBlock(c, &api.ImageToBlock{Hashes: hashes}, pageSearchKey)
	if err != nil {
		return err
	}
	v := &blockView{Action: web.BlockImageURL(c.Slug(), hashes), More: p.More, Complete: p.Coverage.Complete,
		Policies: g.Policies(c.Slug()).Policies, Form: sent}
	for i := range p.Copies {
		group := &p.Copies[i]
		one := copiesView{group, []web.StaffImage{{ReviewImage: group.Image}},
			matchView{InvestigationMatch: &group.Example}.URL(),
			faults == nil || slices.Contains(sent.Values["near"], group.Fingerprint)}
		if group.Exact {
			v.Exact = &one
		} else {
			v.Near = append(v.Near, one)
		}
	}
	return g.render(c, status, "image_block.html", web.View{Title: "Block this image", Faults: faults, Data: v})
}

// BlockImagePage shows the stored copies of the image whose hashes are in the URL.
func (g *Handlers) BlockImagePage(c *edge.Call) error {
	return g.showBlock(c, http.StatusOK, &edge.Form{}, nil)
}

// BlockImageForm blocks the image, and removes the near matches that are still selected.
func (g *Handlers) BlockImageForm(c *edge.Call) error {
	form, err := c.Form()
	if err != nil {
		return err
	}
	in := api.NewImageBlock{Near: form.Values["near"], Policy: form.Get("policy"), Reason: form.Get("reason")}
	if in.Hashes, err = web.ImageHashesIn(c); err != nil {
		return err
	}
	started, err := g.startBlock(c, &in)
	if err != nil {
		return g.ShowAgain(c, err, func(status int, f *web.Faults) error { return g.showBlock(c, status, form, f) })
	}
	return seeBulk(c, &started)
}
