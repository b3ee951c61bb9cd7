package textfile

import (
	"regexp"
	"strconv"
	"strings"
)

// nothing is what data frames, spreadsheets and databases write where there is no value.
var nothing = regexp.MustCompile(`(?i)^(nan|null|none|n/a|#n/a|\\N|-)?$`)

// Nothing reports whether a value stands for none.
func Nothing(value string) bool { return nothing.MatchString(strings.TrimSpace(value)) }

// pointed is what data frames make of whole numbers in a column that has gaps.
var pointed = regexp.MustCompile(`^(\d+)\.0+$`)

// Key returns a value that names something, such as 12 of "12.0".
func Key(value string) string { return pointed.ReplaceAllString(strings.TrimSpace(value), "$1") }

// Share reads a number from 0 to 1, with a point or a comma.
func Share(value string) (n float64, ok bool) {
	n, err := strconv.ParseFloat(strings.Replace(strings.TrimSpace(value), ",", ".", 1), 64)
	return n, err == nil && n >= 0 && n <= 1
}
