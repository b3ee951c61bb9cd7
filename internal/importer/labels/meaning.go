package labels

import (
	"errors"
	"fmt"
	"slices"
	"strings"

	"ticketing/internal/textfile"
)

// Meaning defines which labels mark bad content. The zero value recognizes 0, 1 and common words such as spam and ham.
type Meaning struct {
	Bad       string  // the bad labels, comma-separated and case-insensitive; all others are good
	Threshold float64 // if set, labels are scores from 0 to 1, and bad at or above this value
}

// ErrLabel reports a label whose meaning is not defined.
var ErrLabel = errors.New("not recognized (expected 1, true, yes or spam, or 0, false, no or ham)")

// IsBad reports whether a label marks bad content.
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
