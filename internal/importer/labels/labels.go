// Package labels reads label files: CSV with a header, in which each row identifies an item and marks it as good or
// bad.
//
// An item is identified by its ID or its import key. The columns are detected by name, or specified with [Columns].
// Rows without a label are skipped. Duplicate labels count once, and conflicting labels for one item are an error.
package labels

import (
	"cmp"
	"errors"
	"fmt"
	"io"
	"slices"
	"strings"
	"unicode/utf8"

	"ticketing/domain"
	"ticketing/internal/importer/youtube"
	"ticketing/internal/textfile"
)

// Label marks an item as good or bad. It identifies the item by either ID or Key.
type Label struct {
	ID  domain.ID
	Key string // the item's import key
	Bad bool
}

// Columns holds case-insensitive column names. If a name is empty, the column is found by its usual names.
type Columns struct {
	ID, Key string // set at most one
	Label   string
	Meaning // interprets the values in the Label column
}

// Usual column names in lowercase, most likely first.
var (
	idColumns    = []string{"id", "item", "subject"}
	keyColumns   = []string{"key", youtubeColumn}
	labelColumns = []string{"label", "class", "spam"}
)

// youtubeColumn holds YouTube's comment IDs, from which the import derives its keys.
const youtubeColumn = "comment_id"

// ErrNoColumn reports that a required column is missing.
var ErrNoColumn = errors.New("missing column")

// Set is the labels of one or more files, at most [domain.MaxLabels]. The zero Set is empty.
type Set struct {
	Labels []Label // one per item

	seen map[Label]row // keyed by the label with Bad unset
}

// row records where an item's label was found.
type row struct {
	file string
	line int // 0 for the file as a whole
	bad  bool
}

func (r row) String() string {
	switch {
	case r.line == 0:
		return r.file
	case r.file == "":
		return fmt.Sprintf("line %d", r.line)
	}
	return fmt.Sprintf("%s:%d", r.file, r.line)
}

// Read adds a file's labels to the set. Errors start with the file's name, if it has one, and the line number.
func (s *Set) Read(file string, from io.Reader, named Columns) error {
	line, err := s.read(file, from, named)
	if at := (row{file: file, line: line}).String(); err != nil && at != "" {
		return fmt.Errorf("%s: %w", at, err)
	}
	return err
}

// read adds a file's labels to the set. If an error concerns one row, it also returns that row's line number.
func (s *Set) read(file string, from io.Reader, named Columns) (line int, err error) {
	t, err := textfile.NewTable(from)
	if err != nil {
		return 0, fmt.Errorf("cannot read the header row: %w", err)
	}
	items, label, err := named.in(&t.Header)
	if err != nil {
		return 0, err
	}
	for {
		err := t.Next()
		switch {
		case errors.Is(err, io.EOF):
			return 0, nil
		case errors.Is(err, textfile.ErrRow):
			return t.Line(), err
		case err != nil:
			return 0, err // the error already includes the position
		case textfile.Nothing(t.Value(label)):
			continue
		}
		bad, err := named.IsBad(t.Value(label))
		if err == nil {
			err = s.add(items, t.Value(items.at), row{file, t.Line(), bad})
		}
		if err != nil {
			return t.Line(), err
		}
	}
}

// add adds one row's label. It ignores duplicates, and rejects a conflicting label.
func (s *Set) add(items column, value string, at row) error {
	l, err := items.item(value)
	if err != nil {
		return err
	}
	if was, ok := s.seen[l]; ok {
		if was.bad != at.bad {
			return fmt.Errorf("the item is labeled %s here but %s in %v", word(at.bad), word(was.bad), was)
		}
		return nil
	}
	if len(s.Labels) == domain.MaxLabels {
		return fmt.Errorf("there are more than %d labels", domain.MaxLabels)
	}
	if s.seen == nil {
		s.seen = map[Label]row{}
	}
	s.seen[l] = at
	l.Bad = at.bad
	s.Labels = append(s.Labels, l)
	return nil
}

// Word returns the label as the API spells it: good or bad.
func (l *Label) Word() string { return word(l.Bad) }

func word(bad bool) string {
	if bad {
		return "bad"
	}
	return "good"
}

// column describes the column that identifies items.
type column struct {
	at      int
	keys    bool // the values are import keys, not IDs
	youtube bool
}

// item parses a value as an item's ID or import key.
func (c column) item(value string) (l Label, err error) {
	value = textfile.Key(value)
	switch {
	case value == "":
		return l, errors.New("the row has no item ID or key")
	case !c.keys:
		if l.ID, err = domain.ParseID(value); err != nil || l.ID.IsZero() {
			return l, fmt.Errorf("%.40q is not a valid ID", value)
		}
		return l, nil
	case c.youtube:
		value = youtube.KeyPrefix + value
	}
	if len(value) > domain.MaxImportKey || !utf8.ValidString(value) {
		return l, fmt.Errorf(
			"%.40q is not a valid key: keys must be UTF-8 and at most %d bytes", value, domain.MaxImportKey)
	}
	l.Key = value
	return l, nil
}

// in finds the item column and the label column in a header.
func (n Columns) in(head *textfile.Header) (items column, label int, err error) {
	find := func(named string, usual ...string) (int, error) {
		if named != "" {
			usual = []string{named}
		}
		if i := head.Column(usual...); i >= 0 {
			return i, nil
		}
		return -1, fmt.Errorf("%w %s; the columns are %v", ErrNoColumn, strings.ToLower(strings.Join(usual, " or ")), head)
	}
	if label, err = find(n.Label, labelColumns...); err != nil {
		return items, label, err
	}
	if items.at, err = find(cmp.Or(n.ID, n.Key), slices.Concat(idColumns, keyColumns)...); err != nil || n.ID != "" {
		return items, label, err
	}
	items.youtube = items.at == head.Column(youtubeColumn)
	items.keys = n.Key != "" || items.youtube || items.at == head.Column(keyColumns...)
	return items, label, nil
}
