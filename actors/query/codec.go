package query

import (
	"encoding/binary"
	"errors"
	"fmt"
	"time"

	"ticketing/domain"
)

// A comment is encoded as follows, with sizes in bytes:
//
//	version 1 | flags(1) | status(1) | author(16) | rev uvarint | shown rev uvarint | moved uvarint | created time |
//	edited time, parent(16), reviewed time, answers(16), each if flagged | author's name | reason | text | shown text |
//	locale if flagged | if flagged, rare fields: flags(1), an amendment's editor(16), name, reason, title,
//	text, publication time, space, like count, mentions
//
// A time is a varint of seconds and a uvarint of nanoseconds. A text is a uvarint length followed by the bytes. The IDs
// of the comment and its post are in the key. Told, ShownTold, Written and Roles are omitted: only the comments service
// needs the order of decisions and the text of each version, and only rules need the author's roles.
//
// A comment with images or messages has version 2, and the CBOR of its commentExtras as a text after the locale. If the
// status has the bit statusHasCode, the reason code follows the author as a uvarint.
const (
	commentVersion           = 1
	commentVersionWithExtras = 2
	statusHasCode            = 1 << 7
)

// Flags of a comment's value.
const (
	flagVisible = 1 << iota
	flagDeleted
	flagEdited
	flagParent
	flagReviewed
	flagAnswers
	flagLocale
	flagRare
)

// Flags for rarely used fields.
const (
	rareRemoved = 1 << iota
	rareAmended
	rareShownAmended
	rarePublished
	rareMarkdown
	rareSpace
	rareLikes
)

// commentAuthor is the offset of the author's ID. It is fixed, so that scans can skip comments without decoding them.
const commentAuthor = 3

var errFormat = errors.New("query: value is corrupt or has an unknown format")

func appendComment(b []byte, c *domain.Comment) []byte {
	var flags byte
	if c.Visible() {
		flags |= flagVisible
	}
	if c.Deleted {
		flags |= flagDeleted
	}
	if !c.EditedAt.IsZero() {
		flags |= flagEdited
	}
	if !c.Parent.IsZero() {
		flags |= flagParent
	}
	if !c.ReviewedAt.IsZero() {
		flags |= flagReviewed
	}
	if !c.Answers.IsZero() {
		flags |= flagAnswers
	}
	if c.Locale != "" {
		flags |= flagLocale
	}
	rare := rareFlags(c)
	if rare != 0 {
		flags |= flagRare
	}
	version := byte(commentVersion)
	extras := extrasOf(c)
	if extras != (commentExtras{}) {
		version = commentVersionWithExtras
	}
	b = appendHead(append(b, version, flags), c)
	b = binary.AppendUvarint(b, uint64(c.Rev))
	b = binary.AppendUvarint(b, uint64(c.ShownRev))
	b = binary.AppendUvarint(b, c.Moved)
	b = appendTime(b, c.CreatedAt)
	if flags&flagEdited != 0 {
		b = appendTime(b, c.EditedAt)
	}
	if flags&flagParent != 0 {
		b = append(b, c.Parent[:]...)
	}
	if flags&flagReviewed != 0 {
		b = appendTime(b, c.ReviewedAt)
	}
	if flags&flagAnswers != 0 {
		b = append(b, c.Answers[:]...)
	}
	b = appendText(b, c.Author.Name)
	b = appendText(b, c.Reason)
	b = appendText(b, c.Text)
	b = appendText(b, c.ShownText)
	if flags&flagLocale != 0 {
		b = appendText(b, c.Locale)
	}
	if version == commentVersionWithExtras {
		b = appendExtras(b, extras)
	}
	if rare != 0 {
		b = append(b, rare)
	}
	if a := c.Amendment; a != nil {
		b = append(b, a.By.ID[:]...)
		b = appendText(appendText(appendText(appendText(b, a.By.Name), a.Reason), a.Title), a.Text)
	}
	if rare&rarePublished != 0 {
		b = appendTime(b, c.PublishedAt)
	}
	if rare&rareSpace != 0 {
		b = appendText(b, c.Space)
	}
	if rare&rareLikes != 0 {
		b = binary.AppendUvarint(b, uint64(c.Likes))
	}
	if rare&rareMentions != 0 {
		b = appendMentions(b, c.Mentions)
	}
	return b
}

// appendHead appends the status, the author and the reason code.
func appendHead(b []byte, c *domain.Comment) []byte {
	if c.StoredCode == domain.ReasonNone {
		return append(append(b, byte(c.Status)), c.Author.ID[:]...)
	}
	b = append(append(b, byte(c.Status)|statusHasCode), c.Author.ID[:]...)
	return binary.AppendUvarint(b, uint64(c.StoredCode))
}

func rareFlags(c *domain.Comment) (flags byte) {
	if c.Removed {
		flags |= rareRemoved
	}
	if c.Amendment != nil {
		flags |= rareAmended
	}
	if c.ShownAmended {
		flags |= rareShownAmended
	}
	if !c.PublishedAt.IsZero() {
		flags |= rarePublished
	}
	if c.Format == domain.Markdown {
		flags |= rareMarkdown
	}
	if c.Space != domain.FirstSpace {
		flags |= rareSpace
	}
	if c.Mentions != nil {
		flags |= rareMentions
	}
	if c.Likes != 0 {
		flags |= rareLikes
	}
	return flags
}

func appendTime(b []byte, t time.Time) []byte {
	return binary.AppendUvarint(binary.AppendVarint(b, t.Unix()), uint64(t.Nanosecond()))
}

func appendText(b []byte, s string) []byte {
	return append(binary.AppendUvarint(b, uint64(len(s))), s...)
}

// commentHead returns the flags and the author of an encoded comment without decoding the rest.
func commentHead(v []byte) (flags byte, author domain.ID, err error) {
	if len(v) < commentAuthor+16 || (v[0] != commentVersion && v[0] != commentVersionWithExtras) {
		return 0, domain.ID{}, errFormat
	}
	return v[1], domain.ID(v[commentAuthor : commentAuthor+16]), nil
}

// decodeComment decodes a stored comment. The result does not alias v.
func decodeComment(post, id domain.ID, v []byte) (domain.Comment, error) {
	flags, author, err := commentHead(v)
	if err != nil {
		return domain.Comment{}, err
	}

	c := domain.Comment{ID: id, Post: post}
	c.Author.ID = author
	c.Status = domain.Status(v[2] &^ statusHasCode)
	c.Deleted = flags&flagDeleted != 0
	r := reader{b: v[commentAuthor+16:]}
	if v[2]&statusHasCode != 0 {
		c.StoredCode = domain.ReasonCode(r.uvarint())
	}
	c.Rev = uint32(r.uvarint())
	c.ShownRev = uint32(r.uvarint())
	c.Moved = r.uvarint()
	c.CreatedAt = r.time()
	if flags&flagEdited != 0 {
		c.EditedAt = r.time()
	}
	if flags&flagParent != 0 {
		c.Parent = r.id()
	}
	if flags&flagReviewed != 0 {
		c.ReviewedAt = r.time()
	}
	if flags&flagAnswers != 0 {
		c.Answers = r.id()
	}
	r.text = string(r.b) // one allocation for all texts
	c.Author.Name = r.string()
	c.Reason = r.string()
	c.Text = r.string()
	c.ShownText = r.string()
	if flags&flagLocale != 0 {
		c.Locale = r.string()
	}
	var extras string
	if v[0] == commentVersionWithExtras {
		extras = r.string()
	}
	if flags&flagRare != 0 {
		r.rare(&c)
	}
	if r.bad || (extras != "" && decodeExtras(extras, &c) != nil) {
		return domain.Comment{}, errFormat
	}
	return c, nil
}

// A reader decodes consecutive values. It sets bad if the input is truncated or malformed.
type reader struct {
	b    []byte
	text string // the same bytes as b
	bad  bool
}

func (r *reader) skip(n int) {
	if n <= 0 || n > len(r.b) {
		r.bad = true
		r.b = nil
		r.text = ""
		return
	}
	r.b = r.b[n:]
	if r.text != "" {
		r.text = r.text[n:]
	}
}

func (r *reader) uvarint() uint64 {
	v, n := binary.Uvarint(r.b)
	r.skip(n)
	return v
}

func (r *reader) time() time.Time {
	sec, n := binary.Varint(r.b)
	r.skip(n)
	return time.Unix(sec, int64(r.uvarint())).UTC()
}

func (r *reader) id() (id domain.ID) {
	if copy(id[:], r.b) < len(id) {
		r.bad = true
		return id
	}
	r.skip(len(id))
	return id
}

// rare decodes the rarely used fields of a comment.
func (r *reader) rare(c *domain.Comment) {
	if len(r.b) == 0 {
		r.bad = true
		return
	}

	flags := r.b[0]
	r.skip(1)
	c.Removed = flags&rareRemoved != 0
	c.ShownAmended = flags&rareShownAmended != 0
	if flags&rareAmended != 0 {
		c.Amendment = &domain.Amendment{
			By:     domain.Author{ID: r.id(), Name: r.string()},
			Reason: r.string(),
			Title:  r.string(),
			Text:   r.string(),
		}
	}
	if flags&rarePublished != 0 {
		c.PublishedAt = r.time()
	}
	if flags&rareMarkdown != 0 {
		c.Format = domain.Markdown
	}
	if flags&rareSpace != 0 {
		c.Space = r.string()
	}
	if flags&rareLikes != 0 {
		c.Likes = uint32(r.uvarint())
	}
	if flags&rareMentions != 0 {
		c.Mentions = r.mentions()
	}
}

func (r *reader) string() string {
	n := int(r.uvarint())
	if n == 0 || r.bad {
		return ""
	}
	if n < 0 || n > len(r.text) {
		r.bad = true
		return ""
	}
	s := r.text[:n]
	r.skip(n)
	return s
}

// counts summarizes a post's comments.
type counts struct {
	visible uint32
	latest  place // place of the newest comment, visible or not; any later comment must be new
	// answered is the publication time of the latest visible comment in ms, or never if there is none.
	answered int64
}

// never is a timestamp that sorts before all others.
const never = -1 << 63

func appendCounts(b []byte, c counts) []byte {
	return appendMS(c.latest.append(binary.AppendUvarint(b, uint64(c.visible))), c.answered)
}

func decodeCounts(v []byte) (counts, error) {
	n, used := binary.Uvarint(v)
	if used <= 0 || len(v)-used < placeLen+8 {
		return counts{}, errFormat
	}
	return counts{uint32(n), readPlace(v[used:]), readMS(v[used+placeLen:])}, nil
}

// totals counts items by status and tickets by state. Deleted items are excluded.
type totals struct {
	users           uint64
	posts, comments [domain.Held + 1]uint64
	tickets         [domain.TicketClosed + 1]uint64
	open            [domain.TicketRule + 1]uint64 // by kind
	escalated       uint64                        // open tickets that are escalated
	listed          topicCounts
}

func (t *totals) fields(do func(n *uint64)) {
	do(&t.users)
	do(&t.escalated)
	for _, list := range [][]uint64{t.posts[1:], t.comments[1:], t.tickets[1:], t.open[1:]} {
		for i := range list {
			do(&list[i])
		}
	}
	do(&t.listed.topics)
	do(&t.listed.comments)
}

func (t *totals) append(b []byte) []byte {
	t.fields(func(n *uint64) { b = binary.AppendUvarint(b, *n) })
	return b
}

func (t *totals) decode(v []byte) error {
	r := reader{b: v}
	optional := false
	t.fields(func(n *uint64) {
		optional = optional || n == &t.open[domain.TicketRule] // older formats lack the fields from here on
		if optional && len(r.b) == 0 {
			*n = 0
			return
		}
		*n = r.uvarint()
	})
	if r.bad {
		return fmt.Errorf("totals: %w", errFormat)
	}
	return nil
}
