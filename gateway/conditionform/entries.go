package conditionform

import "strings"

// splitEntries parses a list of words or domains as typed into one field. Commas and line breaks separate entries.
// Double quotes protect commas and surrounding spaces, and a doubled quote inside them stands for one quote.
func splitEntries(text string) (entries []string) {
	for text != "" {
		text = strings.TrimSpace(text)
		entry, rest, ok := cutQuoted(text)
		if !ok {
			entry = text
			rest = ""
			if i := strings.IndexAny(text, ",\n"); i >= 0 {
				entry = text[:i]
				rest = text[i+1:]
			}
			entry = strings.TrimSpace(entry)
		}
		text = rest
		if entry != "" {
			entries = append(entries, entry)
		}
	}
	return entries
}

// cutQuoted reads a quoted entry at the start of text. It fails unless a separator or the end follows the entry.
func cutQuoted(text string) (entry, rest string, ok bool) {
	if !strings.HasPrefix(text, `"`) {
		return "", "", false
	}
	for i := 1; i < len(text); i++ {
		switch {
		case text[i] != '"':
		case strings.HasPrefix(text[i:], `""`):
			i++
		default:
			rest = strings.TrimLeft(text[i+1:], " \t")
			return strings.ReplaceAll(text[1:i], `""`, `"`), rest, rest == "" || rest[0] == ',' || rest[0] == '\n'
		}
	}
	return "", "", false
}

// joinEntries is the inverse of splitEntries.
func joinEntries(entries []string) string {
	quoted := make([]string, len(entries))
	for i, e := range entries {
		quoted[i] = e
		if strings.ContainsAny(e, ",\n\"") || strings.TrimSpace(e) != e {
			quoted[i] = `"` + strings.ReplaceAll(e, `"`, `""`) + `"`
		}
	}
	return strings.Join(quoted, ", ")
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
