package labels

import (
	"errors"
	"fmt"
	"slices"
	"strings"

	"ticketing/internal/textfile"
)

// Meaning says which labels are bad. The zero value knows the usual words, 0 and 1.
type Meaning struct {
	Bad       string  // the bad labels, in any case and with commas between them; all others are good
	Threshold float64 // labels are numbers from 0 to 1, and bad from this one on
}

// ErrLabel is that nobody has said what a label means.
var ErrLabel = errors.New("not recognized (expected 1, true, yes or spam, or 0, false, no or ham)")

// IsBad reads a label.
func (m Meaning) IsBad(label string) (bool, error) {
	among := func(list string) bool {
		return slices.ContainsFunc(strings.Split(list, ","), func(word string) bool {
			return strings.EqualFold(strings.TrimSpace(word), strings.TrimSpace(label))
		})
	}
	switch n, number := textfile.Share(label); {
	case m.Bad != "":
		return among(m.Bad), nil
	case number && m.Threshold > 0:
		return n >= m.Threshold, nil
	case number && n == 1, among("true,yes,spam,bad"):
		return true, nil
	case number && n == 0, among("false,no,ham,good"):
		return false, nil
	}
	return false, fmt.Errorf("the label %.40q is %w", label, ErrLabel)
}
