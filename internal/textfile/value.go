package textfile

import (
	"regexp"
	"strconv"
	"strings"
)

// nothing matches the markers that data frames, spreadsheets and databases use for a missing value.
var nothing = regexp.MustCompile(`(?i)^(nan|null|none|n/a|#n/a|\\N|-)?$`)

// Nothing reports whether a value is empty or marks a missing value.
func Nothing(value string) bool { return nothing.MatchString(strings.TrimSpace(value)) }

// floatInteger matches an integer that is written as a float, as data frames do in a column with missing values.
var floatInteger = regexp.MustCompile(`^(\d+)\.0+$`)

// Key normalizes an identifier. For example, "12.0" becomes "12".
func Key(value string) string { return floatInteger.ReplaceAllString(strings.TrimSpace(value), "$1") }

// Share parses a number from 0 to 1, with a decimal point or a decimal comma.
func Share(value string) (n float64, ok bool) {
	n, err := strconv.ParseFloat(strings.Replace(strings.TrimSpace(value), ",", ".", 1), 64)
	return n, err == nil && n >= 0 && n <= 1
}
