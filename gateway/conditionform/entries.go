package conditionform

import (
	"strings"

	"ticketing/internal/rules/conditions"
	"ticketing/internal/text/lists"
)

// syntax returns how the condition's field separates entries.
func (c *Condition) syntax() lists.Syntax {
	if c.Op.Value == conditions.Words {
		return lists.Phrases
	}
	return lists.Names
}

// splitLines parses a field with one regular expression per line.
func splitLines(text string) (lines []string) {
	for line := range strings.SplitSeq(text, "\n") {
		if strings.TrimSpace(line) != "" {
			lines = append(lines, line)
		}
	}
	return lines
}

// joinLines writes one regular expression per line. A line break inside an expression becomes its escape sequence.
func joinLines(patterns []string) string {
	lines := make([]string, len(patterns))
	for i, p := range patterns {
		lines[i] = strings.NewReplacer("\n", `\n`, "\r", `\r`).Replace(p)
	}
	return strings.Join(lines, "\n")
}
