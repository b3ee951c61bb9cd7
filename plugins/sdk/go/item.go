package rule

import (
	"encoding/binary"
	"time"
	"unsafe"
)

// A Field identifies a field of an item.
type Field int32

// The fields. A rule can read only the fields that its manifest declares.
const (
	Kind       Field = iota + 1
	ID               // 16 bytes
	Post             // 16 bytes: the ID of the post that a comment belongs to
	Parent           // 16 bytes: the ID of the comment being replied to
	Title            // text
	Text             // text
	Author           // 16 bytes
	AuthorAge        // number: milliseconds from the account's creation to the item
	Approved         // number: the author's approved items so far
	Rejected         // number
	Held             // number
	Reports          // number: reports against the author's items
	Locale           // text: the author's locale when the item was written, a BCP 47 tag such as pt-BR
	Revision         // number
	AuthorName       // text

	AccountAge     // number: like AuthorAge, but absent if unknown
	Length         // number: characters in the text
	EmailVerified  // number: 1 or 0; absent if the author has no email address
	EmailDomain    // text
	ItemReports    // number: users who have reported this revision
	SimilarAuthors // number: other new authors who recently posted a near-duplicate
	DomainAuthors  // number: other new authors who recently linked to the same domain
	language
	attributes

	AuthorHandle // text: without the @; absent if unknown
	AuthorID     // text: the account's ID as the HTTP API shows it, or the author.id of a Moderation API call
	images
)

// The values of the field Kind.
const (
	KindPost    = 1
	KindComment = 2
	KindTicket  = 3 // reserved: rules do not run on tickets
)

// Sizes and value types of the frame format.
const (
	headerSize = 32
	entrySize  = 12
	typeNumber = 1
	typeText   = 2
	typeBytes  = 3
	typeCut    = 1 << 15
)

// An Item is the post or comment that a rule evaluates. The item, and the strings and slices that its methods return,
// are valid only until the rule returns.
type Item struct{ frame []byte }

// entry returns a field's type and the part of its value that is in the frame. The type is 0 if the field is absent.
func (i Item) entry(f Field) (typ uint16, value []byte) {
	if len(i.frame) < headerSize {
		return 0, nil
	}
	n := int(binary.LittleEndian.Uint32(i.frame[24:]))
	for e := i.frame[headerSize:]; n > 0 && len(e) >= entrySize; n, e = n-1, e[entrySize:] {
		if Field(binary.LittleEndian.Uint16(e)) == f {
			offset := binary.LittleEndian.Uint32(e[4:])
			length := binary.LittleEndian.Uint32(e[8:])
			return binary.LittleEndian.Uint16(e[2:]), i.frame[offset : offset+length]
		}
	}
	hostField(f, nil) // lets golden tests report a field that the manifest does not declare
	return 0, nil
}

// Has reports whether the item has a field and the manifest declares it.
func (i Item) Has(f Field) bool {
	typ, _ := i.entry(f)
	return typ != 0
}

// Number returns the value of a number field, or 0 if the field is absent.
func (i Item) Number(f Field) uint64 {
	if typ, v := i.entry(f); typ == typeNumber && len(v) == 8 {
		return binary.LittleEndian.Uint64(v)
	}
	return 0
}

// Bytes returns a field's value without copying it, or nil if the field is absent. Long text may be truncated; see
// [Item.Cut].
func (i Item) Bytes(f Field) []byte {
	_, v := i.entry(f)
	return v
}

// Cut reports whether a field was truncated to fit the frame. [Item.Whole] returns the full value.
func (i Item) Cut(f Field) bool {
	typ, _ := i.entry(f)
	return typ&typeCut != 0
}

// String returns a text field without copying it. Long text may be truncated; see [Item.Cut].
func (i Item) String(f Field) string {
	_, v := i.entry(f)
	return unsafe.String(unsafe.SliceData(v), len(v))
}

// Whole returns the full value of a field. If the value in the frame is truncated, it fetches a copy from the host.
func (i Item) Whole(f Field) []byte {
	typ, v := i.entry(f)
	if typ&typeCut == 0 {
		return v
	}
	return grow(func(buf []byte) int32 { return hostField(f, buf) })
}

// Kind returns KindPost or KindComment.
func (i Item) Kind() int { return int(i.Number(Kind)) }

// Title returns the title of a post. See [Item.String].
func (i Item) Title() string { return i.String(Title) }

// Text returns the item's text. See [Item.String].
func (i Item) Text() string { return i.String(Text) }

// Author returns the author's 16-byte ID.
func (i Item) Author() []byte { return i.Bytes(Author) }

// AuthorName returns the author's display name. See [Item.String].
func (i Item) AuthorName() string { return i.String(AuthorName) }

// AuthorAge returns how old the author's account was when the item was written.
func (i Item) AuthorAge() time.Duration {
	return time.Duration(i.Number(AuthorAge)) * time.Millisecond
}

// Edit reports whether the item is an edit of an earlier one.
func (i Item) Edit() bool { return len(i.frame) >= headerSize && i.frame[4]&1 != 0 }

// Moderator reports whether the author was a moderator at the time of writing.
func (i Item) Moderator() bool { return len(i.frame) >= headerSize && i.frame[4]&2 != 0 }

// Operator reports whether the author was an operator at the time of writing.
func (i Item) Operator() bool { return len(i.frame) >= headerSize && i.frame[4]&4 != 0 }

// OnTopicLink reports whether the comment has a link, and shares words with its thread.
func (i Item) OnTopicLink() bool { return len(i.frame) >= headerSize && i.frame[4]&8 != 0 }

// Time returns when the item was written, which is a rule's only clock. Without the capability "time", it returns the
// zero time.
func (i Item) Time() time.Time {
	if len(i.frame) < headerSize {
		return time.Time{}
	}
	ms := int64(binary.LittleEndian.Uint64(i.frame[8:]))
	if ms == 0 {
		return time.Time{}
	}
	return time.UnixMilli(ms)
}

// grow reads a value of unknown length from the host. It tries a small buffer first, and retries with the reported
// length. It returns nil if the host reports an error.
func grow(ask func(buf []byte) int32) []byte {
	buf := make([]byte, 512)
	n := ask(buf)
	if int(n) > len(buf) {
		buf = make([]byte, n)
		n = ask(buf)
	}
	if n < 0 || int(n) > len(buf) {
		return nil
	}
	return buf[:n]
}
