package domain

import (
	"fmt"
	"slices"
)

// ImageRule is the name of the outcome that hash list matches add to a decision. No plugin can have this name.
const ImageRule = "image-match"

// Reasons that authors read. A near match and a newcomer's image have the same one, so that it reveals no list.
const (
	ImageHeldReason     = "A moderator reviews the images before they are published."
	ImageRejectedReason = "It contains an image that is not allowed here."
)

// Effect returns what the match does without any rule.
func (m *ImageMatch) Effect() Action {
	switch {
	case m.Restricted || (m.Exact && m.Action == HashListReject):
		return ActionReject
	case m.Action == HashListNone:
		return ActionNone
	}
	return ActionHold
}

// IsRestricted reports whether the image matches a restricted list.
func (img *Image) IsRestricted() bool {
	return slices.ContainsFunc(img.Matches, func(m ImageMatch) bool { return m.Restricted })
}

// AnyRestricted reports whether one of the images matches a restricted list.
func AnyRestricted(images []Image) bool {
	return slices.ContainsFunc(images, func(img Image) bool { return img.IsRestricted() })
}

// CheckApprovable returns a Conflict if content with these images must stay rejected.
func CheckApprovable(images []Image) error {
	if AnyRestricted(images) {
		return Errorf(Conflict, "This content cannot be approved, because an image matches a restricted hash list.")
	}
	return nil
}

// ImageOutcome returns what an item's hash list matches do without any rule, and false if they do nothing. It depends
// only on the item, so it replays from the evidence. The lists and distances are in Matches, which authors never see.
func ImageOutcome(it *Item) (o RuleOutcome, ok bool) {
	for i, img := range it.Images() {
		for _, m := range img.Matches {
			effect := m.Effect()
			at := len(o.Matches)
			if effect == ActionNone {
				continue
			}
			if effect > o.Action {
				o.Action = effect
				at = 0
			}
			o.Matches = slices.Insert(o.Matches, at, RuleMatch{Name: m.List, Conditions: []string{m.sentence(i + 1)}})
		}
	}

	o.Rule = ImageRule
	switch o.Action {
	case ActionReject:
		o.Detail = ImageRejectedReason
	case ActionHold:
		o.Detail = ImageHeldReason
	}
	return o, o.Action != ActionNone
}

func (m *ImageMatch) sentence(image int) string {
	list := fmt.Sprintf("version %d of the %slist %s", m.Version, auditChoice(m.Restricted, "restricted ", ""), m.List)
	if m.Exact {
		return fmt.Sprintf("Image %d is an exact match in %s.", image, list)
	}
	return fmt.Sprintf("Image %d is a near match in %s, at a distance of %d out of 256 bits.", image, list, m.Distance)
}

// IsPlugin reports whether the outcome comes from a plugin, and not from an external model or a hash list.
func (o *RuleOutcome) IsPlugin() bool { return o.Rule != ModelRule && o.Rule != ImageRule }

// HiddenFromAuthor reports whether the outcome is a hold by a hash list. Authors must not be able to tell it from the
// hold of a newcomer's image, or they could alter an image until it no longer matches.
func (o *RuleOutcome) HiddenFromAuthor() bool { return o.Rule == ImageRule && o.Action == ActionHold }

// HasNewcomerUpload reports whether a newcomer has attached an image to a post or a comment, which holds it. External
// content is left to the rules. It needs the item's Counts.
func (it *Item) HasNewcomerUpload() bool {
	return len(it.Images()) > 0 && it.ExternalAuthor == "" && !it.Author.ID.Timeless() && it.ByNewcomer()
}
