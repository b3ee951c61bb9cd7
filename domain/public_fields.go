package domain

import (
	"slices"
	"strings"
)

// PublicFields are the parts of a post, a comment or a profile that a member writes and others read. Rules, staff
// pages, comparisons of edits, search, erasure and export all work on this type. A new field needs a row in
// publicFields, and a place in the methods below that read and set the fields of each kind of item.
type PublicFields struct {
	Title  string
	Text   string // in the item's [TextFormat]
	Tags   Tags
	Images *Images
	Bio    string
}

// The names of the public fields.
const (
	FieldTitle  = "title"
	FieldText   = "text"
	FieldTags   = "tags"
	FieldImages = "images" // its values are the alt texts
	FieldBio    = "bio"
)

// A PublicField describes one of the [PublicFields].
type PublicField struct {
	Name  string
	Label string // for pages, in English

	values func(PublicFields) []string
	// forRules returns what the field adds to the text that rules read. It is nil if rules get the field separately.
	forRules func(PublicFields) string
	// equal is nil if the values are all that the field has.
	equal func(a, b PublicFields) bool
}

// publicFields is in the order of pages and of the text that rules read.
var publicFields = [...]PublicField{
	{Name: FieldTitle, Label: "Title", values: func(f PublicFields) []string { return ifSet(f.Title) }},
	{Name: FieldText, Label: "Text", values: func(f PublicFields) []string { return ifSet(f.Text) },
		forRules: func(f PublicFields) string { return f.Text }},
	{Name: FieldTags, Label: "Tags", values: func(f PublicFields) []string { return f.Tags.List() },
		forRules: func(f PublicFields) string { return f.Tags.ruleLine() }},
	{Name: FieldImages, Label: "Images", values: func(f PublicFields) []string { return f.Images.altTexts() },
		forRules: func(f PublicFields) string { return f.Images.AltText() },
		equal:    func(a, b PublicFields) bool { return a.Images.Equal(b.Images) }},
	{Name: FieldBio, Label: "Bio", values: func(f PublicFields) []string { return ifSet(f.Bio) },
		forRules: func(f PublicFields) string { return f.Bio }},
}

func ifSet(value string) []string {
	if value == "" {
		return nil
	}
	return []string{value}
}

// AllPublicFields describes every public field, in the order in which pages show them.
func AllPublicFields() []PublicField { return slices.Clone(publicFields[:]) }

// Values returns the field's texts, none of which is empty.
func (p PublicField) Values(f PublicFields) []string { return p.values(f) }

// Values returns the texts of all fields.
func (f PublicFields) Values() (all []string) {
	for i := range publicFields {
		all = append(all, publicFields[i].values(f)...)
	}
	return all
}

// Changed returns the fields that differ from those of another revision.
func (f PublicFields) Changed(other PublicFields) (changed []PublicField) {
	for _, p := range publicFields {
		if !slices.Equal(p.values(f), p.values(other)) || (p.equal != nil && !p.equal(f, other)) {
			changed = append(changed, p)
		}
	}
	return changed
}

// OnlyTagsChanged reports whether the tags, and nothing else, differ from those of another revision.
func (f PublicFields) OnlyTagsChanged(other PublicFields) bool {
	changed := f.Changed(other)
	return len(changed) == 1 && changed[0].Name == FieldTags
}

// RuleText returns the text that rules read, which has every field but the title. The caller converts Markdown first.
func (f PublicFields) RuleText() string {
	if f.Images != nil { // there may be no text before the alt texts
		return strings.TrimLeft(f.joined(), "\n")
	}
	return f.joined()
}

func (f PublicFields) joined() (text string) {
	for i := range publicFields {
		if part := publicFields[i].forRules; part != nil {
			text += part(f)
		}
	}
	return text
}

// SetPublicFields gives the item the fields of a revision, as rules see them.
func (it *Item) SetPublicFields(f PublicFields) {
	it.Title = f.Title
	it.Text = f.RuleText()
	it.Tags = f.Tags
	if f.Images != nil {
		it.EnsureSignals().Images = f.Images.List
	}
}

// PublicFields separates the fields that [Item.SetPublicFields] has joined. If the text does not end with the other
// fields, as with external content that has an author's website, it stays whole.
func (it *Item) PublicFields() PublicFields {
	f := PublicFields{Title: it.Title, Tags: it.Tags, Images: NewImages(it.Images())}
	others := f.joined()
	if it.Text != f.RuleText() {
		f.Text = strings.TrimSuffix(it.Text, others)
	}
	if it.Author.Name == RemovedName {
		f.Images = f.Images.withoutAltTexts()
	}
	return f
}

// PublicFields returns the fields of the newest revision.
func (p *Post) PublicFields() PublicFields {
	return PublicFields{Title: p.Title, Text: p.Body, Tags: p.Tags, Images: p.Images}
}

// SetPublicFields replaces the fields of the newest revision.
func (p *Post) SetPublicFields(f PublicFields) {
	p.Title = f.Title
	p.Body = f.Text
	p.Tags = f.Tags
	p.Images = f.Images
}

// ShownFields returns the fields of ShownRev while a newer revision is not approved.
func (p *Post) ShownFields() PublicFields {
	return PublicFields{Title: p.ShownTitle, Text: p.ShownBody, Tags: p.ShownTags, Images: p.ShownImages}
}

// SetShownFields replaces what [Post.ShownFields] returns.
func (p *Post) SetShownFields(f PublicFields) {
	p.ShownTitle = f.Title
	p.ShownBody = f.Text
	p.ShownTags = f.Tags
	p.ShownImages = f.Images
}

// PublicFields returns the fields of the newest revision.
func (c *Comment) PublicFields() PublicFields { return PublicFields{Text: c.Text, Images: c.Images} }

// SetPublicFields replaces the fields of the newest revision.
func (c *Comment) SetPublicFields(f PublicFields) {
	c.Text = f.Text
	c.Images = f.Images
}

// ShownFields returns the fields of ShownRev while a newer revision is not approved.
func (c *Comment) ShownFields() PublicFields {
	return PublicFields{Text: c.ShownText, Images: c.ShownImages}
}

// SetShownFields replaces what [Comment.ShownFields] returns.
func (c *Comment) SetShownFields(f PublicFields) {
	c.ShownText = f.Text
	c.ShownImages = f.Images
}

// PublicFields returns what the author had written.
func (a *Amendment) PublicFields() PublicFields {
	return PublicFields{Title: a.Title, Text: a.Text, Tags: a.Tags, Images: a.Images}
}

// SetPublicFields records what the author had written.
func (a *Amendment) SetPublicFields(f PublicFields) {
	a.Title = f.Title
	a.Text = f.Text
	a.Tags = f.Tags
	a.Images = f.Images
}

// PublicFields returns the fields of the user's profile.
func (u *User) PublicFields() PublicFields { return PublicFields{Bio: u.Bio} }

// A ReportedVersion identifies the public fields that a reporter saw. It names the revision, and has a copy of the
// fields that can change without a new revision.
type ReportedVersion struct {
	Rev  uint32 `cbor:"1,keyasint,omitempty"` // 0 for a profile
	Tags Tags   `cbor:"2,keyasint,omitempty"`
	Bio  string `cbor:"3,keyasint,omitempty"`
	// Title and Text are set if a report of external content came with another text than revision Rev has.
	Title string `cbor:"620,keyasint,omitempty"`
	Text  string `cbor:"621,keyasint,omitempty"`
}

// AsReported returns what a report records of the fields of a revision.
func (f PublicFields) AsReported(rev uint32) *ReportedVersion {
	return &ReportedVersion{Rev: rev, Tags: f.Tags, Bio: f.Bio}
}

// Supplied reports whether the report came with a title or a text of its own.
func (v ReportedVersion) Supplied() bool { return v.Title != "" || v.Text != "" }

// PublicFields returns the reported fields, given those of revision Rev.
func (v ReportedVersion) PublicFields(revision PublicFields) PublicFields {
	revision.Tags = v.Tags
	revision.Bio = v.Bio
	if v.Supplied() {
		revision.Title = v.Title
		revision.Text = v.Text
	}
	return revision
}

// HideErased removes the alt texts of images that were deleted with their author's account. The author must come from
// the read model.
func (c *Content) HideErased(author Author) {
	if author.ImagesErased() {
		c.Images = c.Images.withoutAltTexts()
		c.ShownImages = c.ShownImages.withoutAltTexts()
	}
}
