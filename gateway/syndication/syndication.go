// Package syndication serves the documents that feed readers and crawlers fetch: Atom feeds, the sitemap and
// robots.txt. Every reader gets the same documents. Credentials only decide who can read those of a private forum.
// Absolute URLs begin with the configured public URL, never with the request's Host header.
package syndication

import (
	"bytes"
	"crypto/sha256"
	"encoding/xml"
	"fmt"

	"ticketing/domain"
	"ticketing/gateway/edge"
	"ticketing/gateway/web"
)

// Handlers serves the feeds, the sitemap and robots.txt.
type Handlers struct {
	*web.Web
}

// New returns the handlers.
func New(w *web.Web) *Handlers { return &Handlers{Web: w} }

// publicSpaces returns the public spaces that the caller can read, the default space first.
func (g *Handlers) publicSpaces(c *edge.Call) (public []domain.SpaceAccess, err error) {
	if c.CanRead(domain.FirstSpace) {
		public = append(public, g.PublicAccess(nil))
	}

	spaces, err := c.Spaces()
	for i := range spaces {
		if spaces[i].Public {
			public = append(public, g.PublicAccess(&spaces[i]))
		}
	}
	return public, err
}

// sendXML sends a document. The encoder replaces characters that XML does not allow, so any text is safe.
func sendXML(c *edge.Call, mediaType string, document any) error {
	body := bytes.NewBufferString(xml.Header)
	if err := xml.NewEncoder(body).Encode(document); err != nil {
		return domain.Wrap("syndication.sendXML", err)
	}
	body.WriteByte('\n')
	send(c, mediaType, body.Bytes())
	return nil
}

// send answers conditional requests by a hash of the body, which is the same on every node. Caches must revalidate, so
// that removed content disappears at once. There is no Last-Modified header, because a removal advances no timestamp.
func send(c *edge.Call, mediaType string, body []byte) {
	header := &c.Response.Header
	header.SetCanonical(edge.HdrCache, []byte("public, no-cache"))
	header.Set("Vary", "Accept-Encoding")
	if sum := sha256.Sum256(body); !c.CheckNotModified(fmt.Appendf(nil, `W/"%x"`, sum[:12])) {
		web.SendCompressed(c, mediaType+"; charset=utf-8", body)
	}
}
