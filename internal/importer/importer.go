// Package importer converts exports from other comment platforms into import rows. It reads Disqus XML, WordPress WXR,
// remark42 backups and CSV with named columns. Files are streamed, so they can be of any size.
//
// Every comment gets an explicit status, and only content that is known to have been public is approved: types and
// statuses are checked against allowlists. Import keys are derived from the platform's own IDs, so the rows of a later
// export match those of an earlier one.
package importer

import (
	"crypto/sha256"
	"encoding/hex"
	"fmt"
	"net/url"
	"slices"
	"strings"

	"ticketing/api"
	"ticketing/domain"
)

// Target receives the rows and errors that a reader finds in a file.
type Target struct {
	// Row receives a row and its line number. An error stops the reader.
	Row func(line int, r api.Row) error
	// Fault receives the error for a row that cannot be imported.
	Fault func(line int, err error)
	// Partial receives the error for a row that is imported without its invalid part.
	Partial func(line int, err error)
	// Skip counts a record that is skipped on purpose, by category.
	Skip func(what string)
	// PostTypes are the site's own public WordPress post types, in addition to the standard ones.
	PostTypes []string
	// Columns maps fields to CSV columns, and overrides the guesses. An empty column name means none.
	Columns map[string]string
	// DateOrder says how to read CSV dates like 04/05/2021: dmy or mdy. If it is empty, the other dates decide.
	DateOrder string
	// MaxRows is the caller's limit on rows, or 0. A reader also applies it to what it keeps without handing it over.
	MaxRows int
	// Mapped, if set, receives the mapping that the reader uses.
	Mapped func(Mapping)
}

// checkKept fails if a reader keeps more records in memory than MaxRows allows.
func (to Target) checkKept(records int) error {
	if to.MaxRows > 0 && records > to.MaxRows {
		return TooManyRows(to.MaxRows)
	}
	return nil
}

// TooManyRows returns the error for a file that exceeds a limit on rows. One line of a file can yield several rows.
func TooManyRows(limit int) error {
	return fmt.Errorf("the file has more than %d rows, if each comment, author and page counts as one; import it with "+
		"the command line", limit)
}

// Statuses of rows.
const (
	approved = "approved"
	rejected = "rejected"
	deleted  = "deleted"
	held     = "held"
)

// WordPress and its plugins also keep internal records, such as orders and editorial notes, as posts and comments.
var (
	publicPostTypes    = []string{"", "post", "page", "attachment", "product"}
	publicCommentTypes = []string{"", "comment", "review", "reply"}
)

// excludedPostType returns the name under which pages of a type are counted as left out, or "" for a public type.
func (to Target) excludedPostType(typ string) string {
	if slices.Contains(publicPostTypes, typ) || slices.Contains(to.PostTypes, typ) {
		return ""
	}
	return fmt.Sprintf("pages of type %.40q; if they are public, use --post-type", typ)
}

// excludedCommentType is excludedPostType for comments.
func excludedCommentType(typ string) string {
	switch {
	case slices.Contains(publicCommentTypes, typ):
		return ""
	case typ == "pingback" || typ == "trackback":
		return typ + "s"
	}
	return fmt.Sprintf("comments of type %.40q", typ)
}

// pageTitle reads the title of a page. A bad character in it must not cost the page's comments.
func (to Target) pageTitle(e *element) string {
	title := e.child("title")
	text := title.field()
	if title.err != nil {
		to.Partial(title.line, title.err)
	}
	return strings.ReplaceAll(text, string(invalidByte), "\ufffd")
}

// withoutTime reports a page whose time is unreadable. The page takes the time of its oldest comment.
func (to Target) withoutTime(e *element, err error) {
	if err != nil {
		to.Partial(e.line, fmt.Errorf("the page was imported without its date: %w", err))
	}
}

// key builds a row's import key from its identifiers on the source platform. A key that would be too long is hashed.
func key(parts ...string) string {
	k := strings.Join(parts, "/")
	if len(k) <= domain.MaxImportKey {
		return k
	}
	sum := sha256.Sum256([]byte(k))
	return parts[0] + "/" + hex.EncodeToString(sum[:])
}

// lockRow closes a page that was already emitted as open.
func lockRow(post string) api.Row { return api.Row{Type: "post", Key: post, Locked: true} }

// IsLockRow reports whether a row of a format with [Format.Pages] only closes the earlier page with its key.
func IsLockRow(r api.Row) bool { return r == lockRow(r.Key) }

// contentID stands in for the id of a comment that has none.
func contentID(name, email, date, text string) string {
	sum := sha256.Sum256([]byte(strings.Join([]string{name, email, date, text}, "\x00")))
	return hex.EncodeToString(sum[:16])
}

// InSource moves the keys of a row into the namespace of a source, so that they cannot collide with another site's.
func InSource(source string, r api.Row) api.Row {
	for _, k := range []*string{&r.Key, &r.Author, &r.Post, &r.Parent, &r.FormerKey, &r.FormerPost} {
		if source != "" && *k != "" {
			*k = key("@"+source, *k)
		}
	}
	return r
}

// people emits one user row for each distinct author.
type people struct {
	to       Target
	platform string
	seen     map[string]bool // keys
}

func newPeople(to Target, platform string) *people {
	return &people{to: to, platform: platform, seen: map[string]bool{}}
}

// person is an author on the source platform. Any field may be empty.
type person struct {
	account, email, name string
	registered           bool // the person signed in there; a guest can type any name and address
}

// key returns the import key of an author's account, or "" for an unknown author. It emits the user row when it first
// sees the author.
func (p *people) key(line int, who person) (string, error) {
	who.account = strings.TrimSpace(who.account)
	who.email = personalEmail(who.email)
	name := strings.TrimSpace(who.name)
	var k string
	switch {
	case who.account != "":
		k = key(p.platform, "account", who.account)
	case who.email != "":
		k = key(p.platform, "email", who.email, name)
	case name != "":
		k = key(p.platform, "name", name)
	default:
		return "", nil
	}
	if p.seen[k] {
		return k, nil
	}
	p.seen[k] = true
	if name == "" {
		name = who.account
	}
	user := api.Row{Type: "user", Key: k, Name: name, Email: who.email, Format: "html", Guest: !who.registered}
	return k, p.to.Row(line, user)
}

// site returns the key of the account that stands for a page's site, for formats that do not name a page's author.
func (p *people) site(line int, link string) (string, error) {
	site := "Import"
	if u, err := url.Parse(link); err == nil && u.Host != "" {
		site = u.Host
	}
	return p.key(line, person{name: site})
}

// placeholderMailboxes are what people and migration tools enter when a form requires an address.
var placeholderMailboxes = []string{"none", "no", "na", "nobody", "noone", "noreply", "no-reply", "donotreply",
	"nomail", "noemail", "anon", "anonymous", "guest", "unknown", "nospam"}

// personalEmail normalizes an address. It returns "" for one that is malformed or a placeholder.
func personalEmail(text string) string {
	email, err := domain.NormalizeEmail(text)
	mailbox, _, _ := strings.Cut(email, "@")
	if err != nil || slices.Contains(placeholderMailboxes, mailbox) ||
		strings.HasSuffix(email, ".invalid") || strings.HasSuffix(email, ".disqus.net") {
		return ""
	}
	return email
}
