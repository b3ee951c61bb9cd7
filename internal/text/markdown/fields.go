package markdown

import "ticketing/domain"

// ReadableFields returns the fields of a revision with its text as [Readable] returns it.
func ReadableFields(format domain.TextFormat, f domain.PublicFields) domain.PublicFields {
	f.Text = Readable(format, f.Text)
	return f
}
