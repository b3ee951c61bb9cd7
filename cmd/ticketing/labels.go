package main

import (
	"errors"
	"fmt"
	"io"

	"github.com/spf13/cobra"

	"ticketing/client"
	"ticketing/internal/importer/labels"
	"ticketing/internal/textfile"
)

// labelFlags holds the flags that name a backtest's label files and columns.
type labelFlags struct {
	files   []string
	columns labels.Columns
}

// read reads the labels of all files.
func (f *labelFlags) read(a *app) ([]client.Label, error) {
	if len(f.files) == 0 {
		if f.columns != (labels.Columns{}) {
			return nil, errors.New("--id, --key, --label, --bad and --threshold require --labels")
		}
		return nil, nil
	}
	if f.columns.ID != "" && f.columns.Key != "" {
		return nil, errors.New("--id and --key cannot be used together")
	}
	var set labels.Set
	for _, name := range f.files {
		err := a.eachFile(name, func(r io.Reader) error { return set.Read(name, r, f.columns) })
		if errors.Is(err, labels.ErrNoColumn) {
			err = fmt.Errorf("%w: specify the column with --id, --key or --label", err)
		}
		if err != nil {
			return nil, withMeaning(err)
		}
	}
	if len(set.Labels) == 0 {
		return nil, errors.New("the files contain no labels")
	}
	all := make([]client.Label, len(set.Labels))
	for i, l := range set.Labels {
		all[i] = client.Label{ID: l.ID, Key: l.Key, Label: l.Word()}
	}
	return all, nil
}

// meaningFlags adds the flags that define which labels mark bad content.
func meaningFlags(c *cobra.Command, m *labels.Meaning) {
	c.Flags().StringVar(&m.Bad, "bad", "",
		"labels of content that should be caught, such as toxic,insult; all other labels mean legitimate")
	c.Flags().Func("threshold", "treat labels as scores from 0 to 1; content at or above this `number` should be "+
		"caught", func(text string) error {
		var ok bool
		if m.Threshold, ok = textfile.Share(text); !ok || m.Threshold == 0 {
			return errors.New("must be greater than 0 and at most 1")
		}
		return nil
	})
	c.MarkFlagsMutuallyExclusive("bad", "threshold")
}

// withMeaning adds a hint about --bad and --threshold to an error about an unrecognized label.
func withMeaning(err error) error {
	if errors.Is(err, labels.ErrLabel) {
		return fmt.Errorf("%w: use --bad or --threshold to define which labels should be caught", err)
	}
	return err
}
