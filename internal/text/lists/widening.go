package lists

import (
	"fmt"
	"regexp"
	"strings"

	"golang.org/x/text/width"
)

// mixedWidths matches a full-width letter next to a plain one. Such an entry lists a disguise, like "bｅ".
var mixedWidths = regexp.MustCompile(`[a-zA-Z][ａ-ｚＡ-Ｚ]|[ａ-ｚＡ-Ｚ][a-zA-Z]`)

func isFullWidthLetter(r rune) bool { return (r >= 'ａ' && r <= 'ｚ') || (r >= 'Ａ' && r <= 'Ｚ') }

// wideningWarning returns a warning if an entry matches ordinary text that does not look like it, and otherwise "".
func wideningWarning(word string) string {
	if strings.ContainsFunc(word, isFullWidthLetter) && mixedWidths.MatchString(word) {
		return fmt.Sprintf("full-width letters match plain ones, so this entry also matches %q", width.Fold.String(word))
	}

	inner := strings.TrimSuffix(strings.TrimPrefix(word, "*"), "*")
	if inner != word && strings.TrimFunc(inner, isPunctuation) == "" {
		return fmt.Sprintf("* is a wildcard here, so this entry matches every %q", inner)
	}
	return ""
}
