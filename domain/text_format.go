package domain

// TextFormat is the markup format of a post's body or a comment's text. Titles are always plain text.
type TextFormat uint8

const (
	PlainText TextFormat = iota
	Markdown             // the subset that package internal/text/markdown supports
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

// UnmarshalText parses a format name. It returns an Invalid error for an unknown name.
func (f *TextFormat) UnmarshalText(text []byte) error {
	for i, n := range formatNames {
		if n == string(text) {
			*f = TextFormat(i)
			return nil
		}
	}
	return InvalidField("format", "The format must be text or markdown.")
}
