package moderation

import (
	"ticketing/api"
	"ticketing/domain"
	"ticketing/gateway/edge"
)

// Authorship is what a protocol knows about the authors of its items.
type Authorship int

const (
	// Anonymous authors are placeholders, about which the server remembers nothing.
	Anonymous Authorship = iota
	// AgeUnknown authors count as new accounts until they are established.
	AgeUnknown
)

// Evaluate is a batch request of the Moderation API, for handlers that speak another protocol. The caller must be
// authorized in the call's space. It takes up to [MaxBatch] items, and returns one verdict for each.
func (g *Handlers) Evaluate(c *edge.Call, items []api.Judged, authors Authorship) ([]api.Verdict, error) {
	if err := c.Needs(domain.Format7); err != nil || len(items) == 0 {
		return nil, err
	}
	r := &request{batch: true, items: make([]item, len(items))}
	for i := range items {
		r.items[i] = item{Judged: items[i], Author: writer{Writer: items[i].Author}}
		for _, image := range items[i].Images {
			file := EncodedFile{File: image.Data, Size: len(image.Data)}
			r.items[i].Images = append(r.items[i].Images, sentImage{image, file})
		}
	}
	c.SetUserValue("space", c.Slug()) // as in the path of the Moderation API
	r.validate(c)
	for i := range r.items {
		if err := r.items[i].err; err != nil {
			return nil, err
		}
		r.texts[i].Anonymous, r.texts[i].NewUntilEstablished = authors == Anonymous, authors == AgeUnknown
	}
	r.enterTrial(c.Space)
	return g.verdicts(c, c.FreshMeta(), r)
}
