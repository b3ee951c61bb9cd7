package api

// Category is a category of the main forum, with the numbers of its published topics and their comments.
type Category struct {
	Slug        string `json:"slug"`
	Name        string `json:"name"`
	Description string `json:"description,omitempty"`
	Topics      uint64 `json:"topics"`
	Comments    uint64 `json:"comments"`

	Color        string `json:"color,omitempty"`       // as #rrggbb
	StaffThreads bool   `json:"staffThreads,omitzero"` // only moderators and operators start topics in it
}

// CategoryChange adds or edits a category. Nil fields are left unchanged, and a new category needs a name.
type CategoryChange struct {
	Name        *string `json:"name,omitzero"`
	Description *string `json:"description,omitzero"`
	Position    *int    `json:"position,omitzero"` // in the list of categories, from 1
	// Slug replaces Name as the text from which a new category's slug is derived.
	Slug string `json:"slug,omitempty"`

	Color        *string `json:"color,omitzero"` // as #rrggbb; an empty string selects an unused color
	StaffThreads *bool   `json:"staffThreads,omitzero"`
}
