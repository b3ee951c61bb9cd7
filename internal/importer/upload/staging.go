package upload

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strings"

	"ticketing/api"
	"ticketing/domain"
	"ticketing/internal/importer"
)

// Longer fields are cut before they are sent, so that one row cannot exceed the size limit of a request. The limits are
// far above what the server stores.
const (
	maxTextBytes  = 256 << 10
	maxFieldBytes = 8 << 10
)

const (
	truncatedText   = "The text is too long and was truncated."
	withoutComments = "pages without comments"
)

// staging checks the rows of an import against each other, and decides what is sent when.
type staging struct {
	im        *Uploader
	spool     *spool
	options   *Options
	addresses map[string]*emailUse
	refused   map[string]int // by key: pages of the current file that were refused, as the number of the fault
	usage     usage
	pages     pageSurvey
}

// emailUse records under which names an address appears.
type emailUse struct {
	name    string // the first
	shared  bool   // there is another one
	account string // the name of the registered user who has the address
}

func (st *staging) startFile(name string) {
	st.spool.files = append(st.spool.files, name)
	st.refused = map[string]int{}
}

// add puts a row on the spool, unless it repeats or contradicts an earlier row.
func (st *staging) add(r sourced) error {
	if n := st.refused[r.Post]; n > 0 {
		st.im.loseWith(n)
		return nil
	}
	onlyLocks := st.options.Pages && importer.IsLockRow(r.Row)
	st.options.applyPageOptions(&r.Row)
	st.clip(&r)
	if one, ok := st.spool.find(r.Type, r.Key); ok {
		st.usage.reread += int(one.size)
		earlier, err := st.spool.read(one)
		if err != nil {
			return err
		}
		if onlyLocks || !st.replaces(r, earlier, int(one.file) == len(st.spool.files)-1) {
			return st.addLock(earlier, r)
		}
	} else if onlyLocks { // the page's own row was invalid
		return nil
	}
	if r.Type == "user" && r.Email != "" {
		st.noteAddress(r.Row)
	}
	return st.spool.add(r)
}

// addLock closes a spooled page if a later row about the same page says so.
func (st *staging) addLock(page, later sourced) error {
	if !st.options.Pages || !later.Locked || page.Locked || st.refused[later.Key] > 0 {
		return nil
	}
	page.Locked = true
	return st.spool.add(page)
}

func (st *staging) clip(r *sourced) {
	cut := func(s *string, limit int) bool {
		if *s = domain.ImportedText(*s); len(*s) <= limit {
			return false
		}
		*s = strings.ToValidUTF8((*s)[:limit], "")
		return true
	}
	// The server reports truncation itself, unless converting HTML makes the rest short enough.
	if long := cut(&r.Text, maxTextBytes) || cut(&r.Body, maxTextBytes); long && r.Format == "html" {
		st.im.partial(r.file, r.line, fmt.Sprintf("Only the first %d KiB of the HTML were imported.", maxTextBytes>>10))
	}
	for _, s := range []*string{&r.Name, &r.Email, &r.Title, &r.Link, &r.PageKey, &r.Format, &r.Locale, &r.Status,
		&r.Category, (*string)(&r.Tags)} {
		if len(*s) > maxFieldBytes {
			cut(s, maxFieldBytes)
		}
	}
	r.Truncate = len(r.Text)+len(r.Body) > 0
}

// replaces decides between two rows with one key, and accounts for the one that is dropped.
func (st *staging) replaces(r, earlier sourced, sameFile bool) bool {
	pages := st.options.Pages
	anyDeleted := r.Status == "deleted" || earlier.Status == "deleted"
	switch {
	case pages && r.Type == "user", pages && r.Type == "post" && samePage(r.Row, earlier.Row):
		delete(st.refused, r.Key)
	case r.Row == earlier.Row:
		st.im.skip("duplicates of an earlier row")
	case !sameFile && r.Type == "comment" && r.Post == earlier.Post && r.CreatedAt.Equal(earlier.CreatedAt) &&
		(r.Author == earlier.Author || anyDeleted):
		st.im.skip("other versions of a comment that is in several files")
		return earlier.Status != "deleted"
	default:
		where := fmt.Sprintf("line %d", earlier.line)
		hint := ""
		if !sameFile {
			where += " of " + earlier.file
			hint = " Import files from different sites one by one, with --source NAME."
		}
		n := st.im.fault(r.file, r.line, fmt.Sprintf("The key %.200q is already used by a different %.40s in %s.%s",
			r.Key, r.Type, where, hint))
		if pages && r.Type == "post" {
			st.refused[r.Key] = n
		}
	}
	return false
}

func samePage(a, b api.Row) bool {
	return (a.Link != "" && importer.CanonicalLink(a.Link) == importer.CanonicalLink(b.Link)) ||
		(a.Title == b.Title && a.Author == b.Author)
}

func emailKey(r api.Row) string { return strings.ToLower(strings.TrimSpace(r.Email)) }

func (st *staging) noteAddress(r api.Row) {
	name := strings.Clone(r.Name) // a field of a CSV row would keep the whole row in memory
	use := cmp.Or(st.addresses[emailKey(r)], &emailUse{name: name})
	use.shared = use.shared || !strings.EqualFold(use.name, r.Name)
	if st.options.Pages && !r.Guest {
		use.account = name
	}
	st.addresses[strings.Clone(emailKey(r))] = use
}

// prepare applies what is only known after all files are read.
func (st *staging) prepare(r sourced) sourced {
	o := st.options
	// The owner of a mailbox can claim its account, so an address that several names share proves nothing. It stays
	// with a user who was registered at the source.
	use := st.addresses[emailKey(r.Row)]
	if use != nil && use.shared && (!o.Pages || (r.Guest && r.Name != use.account)) {
		r.Email = ""
		r.Guest = true
	}
	decided := slices.Contains([]string{"approved", "rejected", "held", "pending"}, r.Status)
	if page := o.Pages && r.Type == "post"; o.Judge && decided && !page {
		r.Status = ""
	}
	r.Separate = r.Separate || st.pages.keepsApart(r.Row)
	return r
}

// withheld reports whether a row is only sent together with the rows that refer to it. From those, the server can tell
// whether an earlier import knew the user or page under another key, or used the key for another site's page.
func (st *staging) withheld(typ, key string) bool {
	return (typ == "user" && key != "" && (st.options.Pages || st.spool.authors[hashOf(key)])) ||
		(typ == "post" && st.options.Pages)
}

// send sends everything on the spool.
func (st *staging) send(ctx context.Context) error {
	if err := st.surveyPages(); err != nil {
		return err
	}
	im := st.im
	typ := ""
	im.withheld = func(typ, key string) (row sourced, ok bool, err error) {
		if one, found := st.spool.find(typ, key); found && st.withheld(typ, key) {
			ok = true
			err = st.spool.emit(one, func(r sourced) error { row = st.prepare(r); return nil })
		}
		return row, ok, err
	}
	return st.spool.each(func(r sourced) error {
		if r.Type != typ { // rows of the next type may refer to rows in the batch
			if err := im.flush(ctx); err != nil {
				return err
			}
			typ = r.Type
		}
		switch {
		case st.options.Pages && st.spool.isEmptyThread(r.Row):
			if st.pages.claimEmpty(r.Row) {
				// The server may not need the page, and then not its author either.
				r.Empty = true
				r.Author = ""
				return im.add(ctx, r)
			}
			im.skip(withoutComments)
		case st.withheld(r.Type, r.Key):
			return nil
		case im.lost(r) || st.missing(r, "user", r.Author) || st.missing(r, "post", r.Post):
		default:
			return im.add(ctx, st.prepare(r))
		}
		im.advance(1)
		return nil
	})
}

// missing reports a row that names a user or post that is in no file. Later rows that name it are lost with this one.
func (st *staging) missing(r sourced, typ, key string) bool {
	if _, ok := st.spool.find(typ, key); ok || key == "" {
		return false
	}
	im := st.im
	n := im.fault(r.file, r.line, fmt.Sprintf("There is no %s with the key %.200q.", typ, key))
	im.bad[typ+"\x00"+key] = n
	im.markBad(r, n)
	return true
}
