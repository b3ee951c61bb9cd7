package main

import (
	"cmp"
	"compress/gzip"
	"crypto/sha256"
	"encoding/binary"
	"encoding/csv"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"slices"
	"strconv"

	"ticketing/plugins/trainer/toxicity"
)

// Positions in [toxicity.Labels].
const (
	toxicityLabel = iota
	severeToxicity
	insult
	profanity
	threat
	identityAttack
)

// An example is a labeled text.
type example struct {
	fold         int // 0 to 9
	source, text string
	labels       toxicity.Labels
}

const validationFold, testFold = 8, 9

// foreignSources maps the sources that are not in English to their language.
var foreignSources = map[string]string{"germeval": "de", "told-br": "pt", "mlma-fr": "fr"}

// language returns the language of the example's source.
func (e example) language() string { return cmp.Or(foreignSources[e.source], "en") }

// A dataset is the examples, split by purpose.
type dataset struct {
	train       []example
	validation  []example // for choosing thresholds and hyperparameters
	test        []example // only for the model card
	perspective []example // labeled with the Perspective API's scores
}

// load reads and splits the files in a directory.
func load(dir string) (d dataset, err error) {
	base, err1 := read(filepath.Join(dir, "train.csv.gz"))
	extra, err2 := read(filepath.Join(dir, "extra-train.csv.gz"))
	d.perspective, err = read(filepath.Join(dir, "perspective-scores.csv"))
	if err := errors.Join(err, err1, err2); err != nil {
		return d, err
	}
	for i := range extra {
		e := &extra[i]
		sum := sha256.Sum256([]byte(e.text))
		e.fold = int(binary.BigEndian.Uint32(sum[:]) % 10)
		if e.labels[toxicityLabel] == 0 { // a text that is not toxic may still swear
			e.labels = toxicity.Labels{profanity: unknown}
		}
	}
	for _, e := range append(base, extra...) {
		switch {
		case e.source == "foreign": // overlaps the German, Portuguese and French sources, including their test folds
		case e.fold == testFold:
			d.test = append(d.test, e)
		case e.fold == validationFold && (e.language() != "en" || len(e.text)%2 == 0):
			d.validation = append(d.validation, e)
		case e.language() != "fr": // the rule does not score French
			d.train = append(d.train, e)
		}
	}
	return d, nil
}

// read reads a CSV file with a header, and decompresses it if its name ends in .gz. An empty label is unknown.
func read(path string) ([]example, error) {
	f, err := os.Open(path)
	if err != nil {
		return nil, err
	}
	defer f.Close()
	var in io.Reader = f
	if filepath.Ext(path) == ".gz" {
		if in, err = gzip.NewReader(f); err != nil {
			return nil, fmt.Errorf("%s: %w", path, err)
		}
	}
	rows := csv.NewReader(in)
	head, err := rows.Read()
	if err != nil {
		return nil, fmt.Errorf("%s: %w", path, err)
	}
	var all []example
	for {
		row, err := rows.Read()
		if errors.Is(err, io.EOF) {
			return all, nil
		}
		if err != nil {
			return nil, fmt.Errorf("%s: %w", path, err)
		}
		e, err := parse(head, row)
		if err != nil {
			line, _ := rows.FieldPos(0)
			return nil, fmt.Errorf("%s:%d: %w", path, line, err)
		}
		all = append(all, e)
	}
}

func parse(head, row []string) (e example, err error) {
	for i := range e.labels {
		e.labels[i] = toxicity.Unknown
	}
	for i, name := range head {
		switch label := slices.Index(toxicity.Names[:], name); {
		case name == "fold":
			if e.fold, err = strconv.Atoi(row[i]); err != nil {
				return e, err
			}
		case name == "source":
			e.source = row[i]
		case name == "text":
			e.text = row[i]
		case label >= 0 && row[i] != "":
			v, err := strconv.ParseFloat(row[i], 32)
			if err != nil {
				return e, err
			}
			e.labels[label] = float32(v)
		}
	}
	return e, nil
}
