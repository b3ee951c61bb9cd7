package importer

import (
	"bufio"
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"regexp"
	"time"

	"ticketing/api"
	"ticketing/internal/textfile"
)

// maxLine bounds a line of JSON. It is far above the longest post, so that a longer text is truncated and not lost.
const maxLine = 16 << 20

// JSONLines reads a row from each line.
func JSONLines(r io.Reader, to Target) error {
	first := true
	return eachLine(r, func(line int, b []byte, err error) error {
		if first && len(b) > 0 && otherKind(b) != nil {
			return otherKind(b)
		}
		first = false
		var row api.Row
		if err == nil {
			row, err = parseRow(b)
		}
		if err != nil {
			to.Fault(line, err)
			return nil
		}
		return to.Row(line, row)
	})
}

// eachLine calls do for each line that is not blank, with an error if the line is too long or not UTF-8. A file
// without such a line, as a failed export leaves it, is an error.
func eachLine(r io.Reader, do func(line int, b []byte, err error) error) error {
	in := bufio.NewReaderSize(r, maxLine)
	empty := true
	for line := 1; ; line++ {
		b, err := in.ReadSlice('\n')
		var invalid error
		for errors.Is(err, bufio.ErrBufferFull) {
			invalid = fmt.Errorf("the line is longer than %d bytes", maxLine)
			_, err = in.ReadSlice('\n')
		}
		if err != nil && !errors.Is(err, io.EOF) {
			return err
		}
		if b = bytes.TrimSpace(b); len(b) > 0 {
			empty = false
			if invalid == nil {
				invalid = textfile.NotUTF8(b)
			}
			if err := do(line, b, invalid); err != nil {
				return err
			}
		}
		if err != nil && empty {
			return errors.New("the file is empty")
		} else if err != nil {
			return nil
		}
	}
}

// tableHeader matches a CSV header line.
var tableHeader = regexp.MustCompile(`^[\pL\d_" .-]*([,;\t][\pL\d_" .-]*)+$`)

// otherKind returns an error if a file's first line shows that it has another format.
func otherKind(first []byte) error {
	switch {
	case isExportHeader(first):
		return errors.New("this file is from ticketing export; use ticketing import jsonl with only this file, or with - for a pipe")
	case first[0] == '<':
		return errors.New("this is an XML file; use import disqus or import wordpress")
	case tableHeader.Match(first):
		return errors.New("this is a CSV file; use import csv")
	case string(first) == "{" || first[0] == '[':
		return errors.New("this is multi-line JSON or a JSON array; write one object per line, as jq -c does")
	}
	return nil
}

// looseRow decodes a row leniently: keys may be numbers, and times may have any supported format.
type looseRow struct {
	api.Row
	Key       looseText `json:"key"`
	Author    looseText `json:"author"`
	Post      looseText `json:"post"`
	Parent    looseText `json:"parent"`
	CreatedAt looseTime `json:"createdAt"`
}

// looseText decodes a JSON string or number.
type looseText string

func (t *looseText) UnmarshalJSON(b []byte) error {
	switch {
	case string(b) == "null":
		return nil
	case b[0] == '-' || (b[0] >= '0' && b[0] <= '9'):
		*t = looseText(b)
		return nil
	}
	return json.Unmarshal(b, (*string)(t))
}

type looseTime struct{ time.Time }

func (t *looseTime) UnmarshalJSON(b []byte) (err error) {
	var s looseText
	if err := s.UnmarshalJSON(b); err != nil {
		return err
	}
	t.Time, err = textfile.Time(string(s))
	return err
}

// parseRow parses a line and rejects unknown fields, as the server does. Otherwise one malformed line would make the
// server reject its whole batch.
func parseRow(b []byte) (api.Row, error) {
	var in looseRow
	err := json.Unmarshal(b, &in)
	var kind *json.UnmarshalTypeError
	if errors.As(err, &kind) {
		err = errors.New(textfile.Mismatch(kind))
	} else if err == nil {
		err = textfile.Unknown(b, "a row", textfile.Members[api.Row]())
	}
	if err != nil {
		return api.Row{}, fmt.Errorf("invalid row: %w", err)
	}
	row := in.Row
	row.Key = string(in.Key)
	row.Author = string(in.Author)
	row.Post = string(in.Post)
	row.Parent = string(in.Parent)
	row.CreatedAt = in.CreatedAt.Time
	return row, nil
}
