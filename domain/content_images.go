package domain

import (
	"slices"
	"strings"
	"unicode/utf8"
)

// Equal reports whether two revisions show the same uploads with the same alt texts. Either may be nil.
func (s *Images) Equal(other *Images) bool {
	return slices.EqualFunc(s.All(), other.All(), func(a, b Image) bool { return a.Upload == b.Upload && a.Alt == b.Alt })
}

// Has reports whether an upload is among the images. The receiver may be nil.
func (s *Images) Has(upload ID) bool {
	return slices.ContainsFunc(s.All(), func(i Image) bool { return i.Upload == upload })
}

// AltText returns the alt texts, each preceded by a blank line. The receiver may be nil.
func (s *Images) AltText() string {
	if alts := s.altTexts(); len(alts) > 0 {
		return "\n\n" + strings.Join(alts, "\n\n")
	}
	return ""
}

func (s *Images) altTexts() (all []string) {
	for i := range s.All() {
		if alt := s.List[i].Alt; alt != "" {
			all = append(all, alt)
		}
	}
	return all
}

// withoutAltTexts returns a copy, because caches share the original.
func (s *Images) withoutAltTexts() *Images {
	list := slices.Clone(s.All())
	for i := range list {
		list[i].Alt = ""
	}
	return NewImages(list)
}

// EditedImages returns the images of the revision that an edit creates. A nil edit keeps the current images.
func (c *Content) EditedImages(edit *Images) *Images {
	if edit == nil {
		return c.Images
	}
	return NewImages(edit.List)
}

// CheckPostWithImages is [CheckPost] for a post that needs no body if it has images.
func CheckPostWithImages(title, body string, images *Images) error {
	var f Fields
	checkText(&f, "title", title, MaxTitle, false)
	checkBody(&f, "body", body, MaxBody, images.All())
	return f.Err()
}

// CheckCommentWithImages is [CheckComment] for a comment that needs no text if it has images.
func CheckCommentWithImages(text string, images *Images) error {
	var f Fields
	checkBody(&f, "text", text, MaxComment, images.All())
	return f.Err()
}

func checkBody(f *Fields, field, text string, limit int, images []Image) {
	if len(images) == 0 || len(text) > limit || strings.Trim(text, " \t\r\n") != "" {
		checkText(f, field, text, limit, true)
	}
	if len(images) > MaxImages {
		f.Say(CodeTooLong, "images", "You can attach at most %d images.", MaxImages)
		return
	}

	for i := range images {
		switch image := &images[i]; {
		case utf8.RuneCountInString(image.Alt) > MaxImageAlt:
			f.Say(CodeTooLong, "images", "An image description must be at most %d characters.", MaxImageAlt)
		case !printable(image.Alt, false):
			f.Add("images", "An image description must be one line without control characters.")
		case slices.ContainsFunc(images[:i], func(earlier Image) bool { return earlier.Upload == image.Upload }):
			f.Add("images", "The same image is attached twice.")
		}
	}
}
