// Package restore reads the files that ticketing export writes, and sends their records to a server. Its memory grows
// with the number of users, but not with the number of comments.
package restore

import (
	"bufio"
	"bytes"
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"slices"

	"ticketing/api"
)

// maxLine limits a record. It fits two revisions with four of the largest images each.
const maxLine = 160 << 20

// ErrTruncated is returned for an export without its last line.
var ErrTruncated = errors.New("the export is incomplete: its last line is missing")

// phases lists the types of records so that each refers only to those of earlier phases, or to its parent comment.
var phases = [][]string{{api.RecordSpace}, {api.RecordPolicies, api.RecordUser}, {api.RecordSanction}, {api.RecordPost},
	{api.RecordComment}, {api.RecordMember, api.RecordLike, api.RecordPage}, {api.RecordMerge},
	{api.RecordDeletedPost, api.RecordDeletedUser}, {api.RecordStrike, api.RecordPreferences, api.RecordHashList,
		api.RecordAuthorNote, api.RecordAuthorLabel}}

var recordTypes = slices.Concat(phases...)

// A Line is a record and its place in the file.
type Line struct {
	api.Record
	Number int
	Raw    []byte // without the line break; valid until the next line is read
}

// Read calls visit for every record, including the first and the last, and checks that the export is complete.
func Read(r io.Reader, visit func(*Line) error) error { return read(r, maxLine, visit) }

func read(r io.Reader, limit int, visit func(*Line) error) error {
	in := bufio.NewScanner(r)
	in.Buffer(make([]byte, 64<<10), limit)
	var frame framing
	number := 0
	for in.Scan() {
		number++
		line := Line{Number: number, Raw: bytes.TrimSpace(in.Bytes())}
		if len(line.Raw) == 0 {
			continue
		}
		err := decode(line.Raw, &line.Record)
		if _, syntax := errors.AsType[*json.SyntaxError](err); syntax && !frame.ended && !in.Scan() {
			break // the file ends within this line
		}
		if err = cmp.Or(err, frame.next(&line.Record)); err != nil {
			return fmt.Errorf("line %d: %w", number, err)
		}
		if err := visit(&line); err != nil {
			return err
		}
	}
	switch err := in.Err(); {
	case errors.Is(err, bufio.ErrTooLong):
		return fmt.Errorf("line %d is longer than %d bytes", number+1, limit)
	case err != nil:
		return fmt.Errorf("the export is incomplete: %w", err)
	case !frame.ended:
		return ErrTruncated
	}
	return nil
}

// framing checks the first and the last record against those in between.
type framing struct {
	begun, ended bool
	records      int
}

func (f *framing) next(r *api.Record) error {
	switch {
	case f.ended:
		return errors.New("the export continues after its last line; import each export from its own file")
	case !f.begun && r.Type != api.RecordExport:
		return errors.New("this is not the first line of an export")
	case !f.begun && (r.Version < 1 || r.Version > api.ExportVersion):
		return fmt.Errorf("the export has format version %d, but this release reads versions 1 to %d", r.Version,
			api.ExportVersion)
	case !f.begun:
		f.begun = true
	case r.Type == api.RecordEnd && r.Records != f.records:
		return fmt.Errorf("the export should have %d records, but has %d", r.Records, f.records)
	case r.Type == api.RecordEnd:
		f.ended = true
	case !slices.Contains(recordTypes, r.Type):
		return fmt.Errorf("unknown record type %.40q", r.Type)
	default:
		f.records++
	}
	return nil
}

// Contents describes a complete export.
type Contents struct {
	Version  int
	Spaces   []api.Record
	Records  int
	ByType   map[string]int
	ByStatus map[string]int // of comments
}

// Copy checks an export while it copies it to w. If progress is not nil, it is called for every record.
func Copy(w io.Writer, r io.Reader, progress func(*api.Record)) (*Contents, error) {
	c := &Contents{ByType: map[string]int{}, ByStatus: map[string]int{}}
	out := bufio.NewWriterSize(w, 64<<10)
	err := Read(r, func(line *Line) error {
		c.ByType[line.Type]++
		switch line.Type {
		case api.RecordExport:
			c.Version = line.Version
		case api.RecordSpace:
			c.Spaces = append(c.Spaces, line.Record)
		case api.RecordComment:
			c.ByStatus[line.Status]++
		case api.RecordEnd:
			c.Records = line.Records
		}
		if progress != nil {
			progress(&line.Record)
		}
		if _, err := out.Write(line.Raw); err != nil {
			return err
		}
		return out.WriteByte('\n')
	})

	// Flush after an error too, so that w ends with a whole record.
	flushErr := out.Flush()
	return c, cmp.Or(err, flushErr)
}
