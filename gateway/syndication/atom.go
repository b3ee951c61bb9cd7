package syndication

import (
	"crypto/sha256"
	"encoding/xml"
	"fmt"
	"time"

	"ticketing/domain"
)

const atomType = "application/atom+xml"

// feed is an Atom feed (RFC 4287).
type feed struct {
	XMLName  xml.Name  `xml:"http://www.w3.org/2005/Atom feed"`
	Base     string    `xml:"xml:base,attr"` // for relative links in content
	ID       string    `xml:"id"`
	Title    string    `xml:"title"`
	Subtitle string    `xml:"subtitle,omitempty"`
	Updated  time.Time `xml:"updated"`
	Links    []link    `xml:"link"`
	Logo     string    `xml:"logo,omitempty"`
	Entries  []entry   `xml:"entry"`
}

type entry struct {
	ID        string    `xml:"id"`
	Title     string    `xml:"title"`
	Author    string    `xml:"author>name"`
	Published time.Time `xml:"published"`
	Updated   time.Time `xml:"updated"`
	Link      link      `xml:"link"`
	InReplyTo *parent   `xml:"http://purl.org/syndication/thread/1.0 in-reply-to"` // RFC 4685
	Content   content   `xml:"content"`
}

type link struct {
	Rel  string `xml:"rel,attr"`
	Type string `xml:"type,attr"`
	Href string `xml:"href,attr"`
}

type parent struct {
	Ref string `xml:"ref,attr"`
}

type content struct {
	Type string `xml:"type,attr"`
	HTML string `xml:",chardata"`
}

func pageLink(url string) link { return link{"alternate", "text/html", url} }

// The kinds of things that have an Atom ID.
const (
	entryKind = "entry"
	feedKind  = "feed"
)

// atomID returns a name-based UUID (RFC 9562, version 8), which stays the same when the site moves to another URL.
// Changing this function would make every feed reader show all entries again.
func atomID(kind string, id domain.ID) string {
	sum := sha256.Sum256(append([]byte("ticketing "+kind), id[:]...))
	sum[6], sum[8] = sum[6]&0x0f|0x80, sum[8]&0x3f|0x80
	return fmt.Sprintf("urn:uuid:%x-%x-%x-%x-%x", sum[:4], sum[4:6], sum[6:8], sum[8:10], sum[10:16])
}
