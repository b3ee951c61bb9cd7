package moderation

import (
	"encoding/json/jsontext"
	"encoding/json/v2"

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

// An Item is an item of the Moderation API, with what only adapters can say about it.
type Item struct {
	api.Judged
	Edit bool // it replaces earlier content, so rules do not take it for a repetition
	Chat *domain.ChatEvent
}

// Evaluate is a batch request of the Moderation API, for handlers that speak another protocol. The caller must be
// authorized in the call's space. It takes up to [MaxBatch] items, and returns one verdict for each.
func (g *Handlers) Evaluate(c *edge.Call, meta domain.Meta, items []Item, authors Authorship) ([]api.Verdict, error) {
	if len(items) == 0 {
		return nil, nil
	}
	r := &request{batch: true, items: make([]item, len(items))}
	for i := range items {
		r.items[i] = items[i].parsed()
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
	return g.verdicts(c, meta, r)
}

// parsed returns the item as if it had been read from a request.
func (in *Item) parsed() item {
	out := item{Judged: in.Judged, Author: writer{Writer: in.Author}}
	if in.Edit {
		out.Revision = new(uint32(2))
	}
	if c := in.Chat; c != nil {
		out.chat = &domain.ChatEvent{
			Names:     withoutControls(c.Names),
			Addresses: withoutControls(c.Addresses),
			Hold:      c.Hold,
		}
	}
	for _, image := range in.Images {
		out.Images = append(out.Images, sentImage{image, EncodedFile{File: image.Data, Size: len(image.Data)}})
	}
	if len(in.Author.Attributes) > 0 {
		out.Author.Attributes = map[string]jsontext.Value{}
	}
	for name, value := range in.Author.Attributes {
		out.Author.Attributes[name], _ = json.Marshal(value) // a string, a number or a boolean
	}
	return out
}
