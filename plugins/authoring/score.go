package authoring

import (
	"context"
	"encoding/csv"
	"errors"
	"fmt"
	"html"
	"io"
	"math"
	"os"
	"slices"
	"strconv"
	"strings"
	"time"

	"ticketing/domain"
	"ticketing/internal/textfile"
	"ticketing/plugins/memstate"
)

// Score compares a rule's verdicts with labels. A row counts as stopped if it is held or rejected.
type Score struct {
	Rows      int     `json:"rows"`
	LeftOut   int     `json:"leftOut,omitzero"` // additional rows that have no text or no label
	Bad       int     `json:"labelled"`         // rows whose label says that they should be stopped
	Caught    int     `json:"caught"`           // true positives
	Missed    int     `json:"missed"`           // false negatives
	Wrong     int     `json:"wrong"`            // false positives
	Passed    int     `json:"passed"`           // true negatives
	Failed    int     `json:"failed"`           // rows on which the rule failed, which count as stopped
	Precision float64 `json:"precision"`        // 0 if no row was stopped
	Recall    float64 `json:"recall"`           // 0 if no row should be stopped
	F1        float64 `json:"f1"`

	Fuel    uint64        `json:"fuel"`        // per row, on average
	MaxFuel uint64        `json:"maxFuel"`     // the maximum for one row
	Took    time.Duration `json:"nanoseconds"` // per row, on average

	WrongSamples  []string `json:"wrongSamples,omitzero"` // the first false positives
	MissedSamples []string `json:"missedSamples,omitzero"`
	Failures      []string `json:"failures,omitzero"` // causes

	Mistakes []Mistake `json:"-"` // all false negatives and false positives
}

// A Mistake is a row on which the rule's verdict and the label disagree.
type Mistake struct {
	Text    string
	Missed  bool // true for a false negative, false for a false positive
	Outcome domain.RuleOutcome
}

// WriteMistakes writes mistakes as CSV with a header.
func WriteMistakes(to io.Writer, all []Mistake) error {
	w := csv.NewWriter(to)
	if err := w.Write([]string{"mistake", "action", "score", "labels", "detail", "failure", "text"}); err != nil {
		return err
	}
	for _, m := range all {
		kind := "wrongly stopped"
		o := &m.Outcome
		if m.Missed {
			kind = "missed"
		}
		row := []string{kind, o.Action.String(), strconv.Itoa(int(o.Score)), strings.Join(o.Labels, " "), o.Detail,
			o.Failure, m.Text}
		for i := range row {
			row[i] = textfile.TextCell(row[i])
		}
		if err := w.Write(row); err != nil {
			return err
		}
	}
	w.Flush()
	return w.Error()
}

// maxSamples bounds the samples of each kind.
const maxSamples = 5

// row is one labeled example.
type row struct {
	text, author string
	bad          bool
}

// score runs the rule on the labeled rows in file order, with event times one minute apart. Each author has separate
// rule state.
func (b *bench) score(ctx context.Context, dir string, data *Data) (*Score, error) {
	config, err := data.config(dir)
	if err != nil {
		return nil, err
	}
	rows, leftOut, err := data.read()
	if err != nil {
		return nil, err
	}
	j, err := b.judge(ctx, config)
	if err != nil {
		return nil, err
	}
	defer j.Close()
	s := &Score{Rows: len(rows), LeftOut: leftOut}
	states := map[string]*memstate.State{}
	var fuel uint64
	var took time.Duration
	for i, r := range rows {
		if err := ctx.Err(); err != nil {
			return nil, err
		}
		state := states[r.author]
		if state == nil {
			state = memstate.New()
			states[r.author] = state
		}
		item := itemForRow(i, r)
		began := time.Now()
		o := j.Judge(item, state).Outcomes[0]
		took += time.Since(began)
		state.Settle()
		fuel += o.Fuel
		s.count(r, &o)
		if data.Seen != nil {
			data.Seen(i+1, len(rows))
		}
	}
	s.complete(fuel, took)
	return s, nil
}

// itemForRow builds the item for row i.
func itemForRow(i int, r row) *domain.Item {
	at := time.Date(2026, 1, 1, 12, 0, 0, 0, time.UTC).Add(time.Duration(i) * time.Minute)
	author := domain.NewID(1, time.UnixMilli(0), domain.Hash64([]byte(r.author)))
	return &domain.Item{
		Kind:   domain.KindComment,
		ID:     domain.NewID(1, at, uint64(i)),
		Post:   domain.NewID(1, at, math.MaxUint64),
		Rev:    1,
		Text:   r.text,
		Author: domain.Author{ID: author, Name: r.author},
		At:     at,
	}
}

func (s *Score) count(r row, o *domain.RuleOutcome) {
	s.MaxFuel = max(s.MaxFuel, o.Fuel)
	if o.Failure != "" {
		s.Failed++
		if len(s.Failures) < maxSamples && !slices.Contains(s.Failures, o.Failure) {
			s.Failures = append(s.Failures, o.Failure)
		}
	}
	switch stopped := o.Action >= domain.ActionHold; {
	case r.bad && stopped:
		s.Caught++
	case r.bad:
		s.Missed++
		s.Mistakes = append(s.Mistakes, Mistake{r.text, true, *o})
		s.MissedSamples = sample(s.MissedSamples, r.text)
	case stopped:
		s.Wrong++
		s.Mistakes = append(s.Mistakes, Mistake{r.text, false, *o})
		s.WrongSamples = sample(s.WrongSamples, r.text)
	default:
		s.Passed++
	}
}

// sample appends an excerpt of text, unless there are already maxSamples samples.
func sample(samples []string, text string) []string {
	if len(samples) >= maxSamples {
		return samples
	}
	if len(text) > 200 {
		text = strings.ToValidUTF8(text[:200], "") + "…"
	}
	return append(samples, text)
}

func (s *Score) complete(fuel uint64, took time.Duration) {
	s.Bad = s.Caught + s.Missed
	if stopped := s.Caught + s.Wrong; stopped > 0 {
		s.Precision = float64(s.Caught) / float64(stopped)
	}
	if s.Bad > 0 {
		s.Recall = float64(s.Caught) / float64(s.Bad)
	}
	if sum := s.Precision + s.Recall; sum > 0 {
		s.F1 = 2 * s.Precision * s.Recall / sum
	}
	if s.Rows > 0 {
		s.Fuel = fuel / uint64(s.Rows)
		s.Took = took / time.Duration(s.Rows)
	}
}

// read reads the rows of all files, and counts those that lack a text or a label.
func (d *Data) read() (rows []row, leftOut int, err error) {
	for _, path := range d.Files {
		f, err := os.Open(path)
		if err != nil {
			return nil, 0, err
		}
		more, err := d.readFile(f, len(rows))
		if err = errors.Join(err, f.Close()); err != nil {
			return nil, 0, fmt.Errorf("%s: %w", path, err)
		}
		rows = append(rows, more...)
	}
	all := len(rows)
	if rows = slices.DeleteFunc(rows, func(r row) bool { return r == row{} }); len(rows) == 0 {
		return nil, 0, errors.New("the data has no rows with both text and a label")
	}
	return rows, all - len(rows), nil
}

// readFile reads one file, whose rows are numbered from first. A row without text or a label is returned as the zero
// row.
func (d *Data) readFile(from io.Reader, first int) ([]row, error) {
	t, err := textfile.NewTable(from)
	if err != nil {
		return nil, err
	}
	column := func(name string) (int, error) {
		if i := t.Column(name); i >= 0 {
			return i, nil
		}
		return -1, fmt.Errorf("column %q not found; the columns are %v", name, &t.Header)
	}
	text, err := column(d.Text)
	if err != nil {
		return nil, err
	}
	label, err := column(d.Label)
	if err != nil {
		return nil, err
	}
	author := -1
	if d.Author != "" {
		if author, err = column(d.Author); err != nil {
			return nil, err
		}
	}
	var rows []row
	for {
		err := t.Next()
		if errors.Is(err, io.EOF) {
			return rows, nil
		}
		if errors.Is(err, textfile.ErrRow) {
			return nil, fmt.Errorf("line %d: %w", t.Line(), err)
		}
		if err != nil {
			return nil, err
		}
		if textfile.Nothing(t.Value(label)) || strings.TrimSpace(t.Value(text)) == "" {
			rows = append(rows, row{})
			continue
		}
		one := row{text: html.UnescapeString(t.Value(text)), author: fmt.Sprint("row ", first+len(rows))}
		if author >= 0 {
			one.author = t.Value(author)
		}
		if one.bad, err = d.IsBad(t.Value(label)); err != nil {
			return nil, fmt.Errorf("line %d: %w", t.Line(), err)
		}
		rows = append(rows, one)
	}
}
