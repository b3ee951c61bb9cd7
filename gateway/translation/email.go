package translation

import "strings"

// Letter translates an email body paragraph by paragraph, and then fills its placeholders. Paragraphs are separated by
// blank lines. words alternates placeholders and their values.
func (l *Language) Letter(english string, words []string) string {
	if l == nil {
		return strings.NewReplacer(words...).Replace(english)
	}
	paragraphs := strings.Split(english, "\n\n")
	for i, p := range paragraphs {
		text := strings.TrimSuffix(p, "\n")
		paragraphs[i] = l.Say(text) + p[len(text):]
	}
	said := make([]string, len(words))
	for i, text := range words {
		said[i] = text
		if i%2 == 1 {
			said[i] = l.value(text)
		}
	}
	return strings.NewReplacer(said...).Replace(strings.Join(paragraphs, "\n\n"))
}
