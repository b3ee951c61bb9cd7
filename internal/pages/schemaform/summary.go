package schemaform

import (
	"fmt"
	"slices"
)

// A Summary is the line that stands for a collapsed item of a List.
type Summary struct {
	Title   string
	Details []string
}

// Summary describes an item by its first few short values. If the item starts with a name, that becomes the title.
func (f *Field) Summary() Summary {
	const maxDetails, maxValue = 4, 40
	out := Summary{Title: f.Title}
	for i, each := range slices.Collect(f.All()) {
		switch value := each.Display(); {
		case each.URL != "":
			out.Details = append(out.Details, each.Description)
		case each.Kind == Lines && each.Len() > 0:
			out.Details = append(out.Details, fmt.Sprintf("%s: %d", each.Title, each.Len()))
		case value == "" || len(value) > maxValue || each.Kind == Checkbox || each.Kind == Lines:
		case i == 0 || (i == 1 && each.Kind != Number):
			out.Title = value
		case each.Kind == Select:
			out.Details = append(out.Details, value)
		case value != each.Placeholder:
			out.Details = append(out.Details, each.Title+": "+value)
		}
	}
	out.Details = out.Details[:min(len(out.Details), maxDetails)]
	return out
}
