package domain

// TextFormat says how the text of a post or a comment is to be read. Titles are always plain.
type TextFormat uint8

const (
	PlainText TextFormat = iota
	Markdown             // a subset of it: package internal/text/markdown
)

var formatNames = [...]string{"text", "markdown"}

func (f TextFormat) String() string {
	if int(f) < len(formatNames) {
		return formatNames[f]
	}
	return ""
}

// MarshalText returns the format's name.
func (f TextFormat) MarshalText() ([]byte, error) { return []byte(f.String()), nil }

// UnmarshalText reads a format's name; anything else is Invalid.
func (f *TextFormat) UnmarshalText(text []byte) error {
	for i, n := range formatNames {
		if n == string(text) {
			*f = TextFormat(i)
			return nil
		}
	}
	return InvalidField("format", "The format must be text or markdown.")
}

// Check refuses a format that not every program of a cluster knows.
func (f TextFormat) Check(cluster int) error {
	if f == PlainText {
		return nil
	}
	return NeedsFormat(cluster, MarkdownFormat)
}
