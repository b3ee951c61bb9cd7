package importer

import (
	"cmp"
	"errors"
	"fmt"
	"io"
	"regexp"
	"strconv"

	"ticketing/api"
	"ticketing/internal/textfile"
)

type disqus struct {
	to      Target
	people  *people
	deleted map[string]bool   // threads
	pages   map[string]string // by thread id: its canonical link and title
	threads map[string]string // by page: the first thread that has a comment
	closed  map[string]bool   // threads
}

// disqusMention matches a mention such as @tom:disqus. The import keeps only the name, because the same handle on this
// server may belong to someone else.
var disqusMention = regexp.MustCompile(`\B@([\w.-]+):disqus\b`)

// Disqus reads a Disqus XML export.
func Disqus(r io.Reader, to Target) error {
	x := &disqus{
		to:      to,
		people:  newPeople(to, "disqus"),
		deleted: map[string]bool{},
		pages:   map[string]string{},
		threads: map[string]string{},
		closed:  map[string]bool{},
	}
	to.fixedMapping("text", "message", "link", "thread/link", "page key", "thread/id", "title", "thread/title",
		"id", "dsq:id", "parent", "parent", "author", "author/name", "email", "author/email", "date", "createdAt",
		"status", "isSpam, isDeleted, isApproved", "closed", "thread/isClosed")
	return to.readRecords(r, "disqus", handlers{"thread": x.thread, "post": x.comment})
}

func (x *disqus) thread(e *element) error {
	if disqusFlag(e, "isDeleted") {
		x.deleted[e.id] = true
		return nil
	}
	row := api.Row{
		Type:    "post",
		Key:     key("disqus", "thread", e.id),
		Title:   x.to.pageTitle(e),
		Link:    e.field("link"),
		PageKey: e.field("id"),
		Format:  "html",
		Status:  approved,
	}
	row.Locked, _ = strconv.ParseBool(e.field("isClosed")) // an unreadable value must not cost the thread's comments
	if e.id == "" {
		e.err = cmp.Or(e.err, errors.New("the thread has no dsq:id"))
	}
	// Disqus starts a thread for each spelling of a link. A misconfigured site reports one link for many pages, so the
	// titles must match too.
	if row.Link != "" && e.err == nil {
		x.pages[e.id] = CanonicalLink(row.Link) + "\x00" + row.Title
		x.closed[e.id] = row.Locked
	}
	return x.row(e, row)
}

func (x *disqus) comment(e *element) error {
	thread := e.child("thread").id
	if x.deleted[thread] {
		x.to.Skip("comments on deleted pages")
		return nil
	}
	row := api.Row{
		Type:   "comment",
		Post:   key("disqus", "thread", thread),
		Text:   e.field("message"),
		Format: "html",
		Status: disqusStatus(e),
	}
	row.Key = key("disqus", cmp.Or(e.id, contentID(e.field("author", "name"), thread, e.field("createdAt"), row.Text)))
	row.Text = disqusMention.ReplaceAllString(row.Text, "$1") // after the key, which must stay the same
	if page, ok := x.pages[thread]; ok {
		if x.threads[page] = cmp.Or(x.threads[page], thread); x.threads[page] != thread {
			row.FormerKey = row.Key
			row.FormerPost = row.Post
			row.Post = key("disqus", "thread", x.threads[page])
			if err := x.passOnLock(e.line, thread, row.Post); err != nil {
				return err
			}
		}
	}
	if parent := e.child("parent").id; parent != "" {
		row.Parent = key("disqus", parent)
	}
	return x.row(e, row)
}

// passOnLock closes the post that takes the comments of a closed thread.
func (x *disqus) passOnLock(line int, thread, post string) error {
	if !x.closed[thread] {
		return nil
	}
	delete(x.closed, thread)
	return x.to.Row(line, lockRow(post))
}

func disqusStatus(e *element) string {
	switch {
	case disqusFlag(e, "isDeleted"):
		return deleted
	case disqusFlag(e, "isSpam"):
		return rejected
	case e.field("isApproved") != "" && !disqusFlag(e, "isApproved"):
		return held
	}
	return approved
}

// disqusFlag reads a boolean field, which is false if it is missing. It sets e.err for any other value.
func disqusFlag(e *element, path ...string) bool {
	text := e.field(path...)
	set, err := strconv.ParseBool(cmp.Or(text, "false"))
	if err != nil {
		e.err = cmp.Or(e.err, fmt.Errorf("%s is %.40q, but must be true or false", path[len(path)-1], text))
	}
	return set
}

// row fills in the fields that threads and comments share, and emits the row.
func (x *disqus) row(e *element, row api.Row) (err error) {
	who := person{email: e.field("author", "email"), name: e.field("author", "name")}
	if !disqusFlag(e, "author", "isAnonymous") {
		who.account = e.field("author", "username")
		who.registered = who.account != ""
	}
	if row.Type == "post" && who == (person{}) {
		who.name = e.field("forum")
	}
	row.CreatedAt, err = textfile.Time(e.field("createdAt"))
	if row.Type == "comment" {
		e.err = cmp.Or(e.err, err)
	}
	if e.err != nil {
		x.to.Fault(e.line, e.err)
		return nil
	}
	x.to.withoutTime(e, err)
	if row.Author, err = x.people.key(e.line, who); err != nil {
		return err
	}
	return x.to.Row(e.line, row)
}
