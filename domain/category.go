package domain

import (
	"cmp"
	"slices"
	"strconv"
	"strings"
)

// Limits of categories.
const (
	MaxCategories   = 100
	MaxCategoryName = 50 // characters
)

// mainForumName is reserved, because lists of categories begin with the default space under this name.
const mainForumName = "Main forum"

// A Category groups topics of the default space. Unlike a [Space], it isolates nothing: its topics have the forum's
// readers, moderators, rules, strikes and learned policies.
type Category struct {
	// Slug identifies the category in URLs and in [Post.Category]. It never changes.
	Slug        string `cbor:"1,keyasint" json:"slug"`
	Name        string `cbor:"2,keyasint" json:"name"`
	Description string `cbor:"3,keyasint,omitempty" json:"description,omitempty"`

	// Color is #rrggbb. Categories from before format 11 have none: see [Categories.WithColors].
	Color string `cbor:"4,keyasint,omitempty" json:"color,omitempty"`
	// StaffThreads lets only moderators and operators put topics into the category.
	StaffThreads bool `cbor:"5,keyasint,omitempty" json:"staffThreads,omitzero"`
}

// Categories is a list of categories in display order.
type Categories []Category

// Find returns the category with a slug. If there is none, the result is zero.
func (all Categories) Find(slug string) (Category, bool) {
	i := all.indexOfSlug(slug)
	if i < 0 {
		return Category{}, false
	}
	return all[i], true
}

// Named is like [Categories.Find] for a name, and ignores case and spacing.
func (all Categories) Named(name string) (Category, bool) {
	name = collapseSpaces(name)
	for _, c := range all {
		if strings.EqualFold(c.Name, name) {
			return c, true
		}
	}
	return Category{}, false
}

func (all Categories) indexOfSlug(slug string) int {
	return slices.IndexFunc(all, func(c Category) bool { return c.Slug == slug })
}

// without returns a copy of the list that lacks one category.
func (all Categories) without(slug string) Categories {
	return slices.DeleteFunc(slices.Clone(all), func(c Category) bool { return c.Slug == slug })
}

func collapseSpaces(text string) string { return strings.Join(strings.Fields(text), " ") }

// categoryKeyPrefix is not valid in the slug of a space.
const categoryKeyPrefix = "/"

// CategoryKey returns the string that stands for a category where follows and topic lists expect the slug of a space.
func CategoryKey(slug string) string { return categoryKeyPrefix + slug }

// ParseCategoryKey reverses [CategoryKey]. For the slug of a space, ok is false.
func ParseCategoryKey(key string) (slug string, ok bool) {
	return strings.CutPrefix(key, categoryKeyPrefix)
}

// A CategoryAction selects what a [CategoryChange] does.
type CategoryAction uint8

const (
	// AddCategory treats Slug as a proposal, and appends a number if it is taken. If a deleted category had the same
	// name, that category is restored instead, with its topics.
	AddCategory CategoryAction = iota + 1
	// EditCategory changes the fields that are not nil.
	EditCategory
	// DeleteCategory leaves the topics in the forum, without a category.
	DeleteCategory
)

// CategoryChange is the part of a [ChangeSite] that adds, edits or deletes one category.
type CategoryChange struct {
	Action      CategoryAction `cbor:"1,keyasint"`
	Slug        string         `cbor:"2,keyasint"`
	Name        *string        `cbor:"3,keyasint,omitempty"`
	Description *string        `cbor:"4,keyasint,omitempty"`
	Position    *int           `cbor:"5,keyasint,omitempty"` // from 1; a position past the end means the last

	Color        *string `cbor:"6,keyasint,omitempty"` // an empty string selects a color that no other category has
	StaffThreads *bool   `cbor:"7,keyasint,omitempty"`
}

func (c *CategoryChange) apply(s *Site) error {
	if c == nil {
		return nil
	}
	if c.Action == AddCategory {
		return c.add(s)
	}

	i := s.Categories.indexOfSlug(c.Slug)
	if i < 0 {
		return Errorf(NotFound, "Category not found.")
	}
	category := s.Categories[i]
	s.Categories = s.Categories.without(c.Slug)
	if c.Action == DeleteCategory {
		recent := s.DeletedCategories[:min(len(s.DeletedCategories), MaxCategories-1)]
		s.DeletedCategories = append(Categories{category}, recent...)
		return nil
	}
	return c.insert(s, category, i+1)
}

func (c *CategoryChange) add(s *Site) error {
	if len(s.Categories) >= MaxCategories {
		return Errorf(Conflict, "A forum can have at most %d categories.", MaxCategories)
	}

	category, restored := s.DeletedCategories.Named(*cmp.Or(c.Name, new("")))
	if restored {
		s.DeletedCategories = s.DeletedCategories.without(category.Slug)
		if s.Categories.hasColor(category.Color) { // it has been given to another category since
			category.Color = ""
		}
	} else {
		category.Slug = s.unusedCategorySlug(c.Slug)
	}
	return c.insert(s, category, len(s.Categories)+1)
}

func (s *Site) unusedCategorySlug(proposal string) string {
	taken := slices.Concat(s.Categories, s.DeletedCategories)
	slug := proposal
	for n := 2; taken.indexOfSlug(slug) >= 0; n++ {
		slug = proposal + "-" + strconv.Itoa(n)
	}
	return slug
}

// insert applies the change's fields to a category that the site does not list, validates it and lists it.
func (c *CategoryChange) insert(s *Site, category Category, position int) error {
	setIfPresent(&category.Name, c.Name)
	setIfPresent(&category.Description, c.Description)
	setIfPresent(&category.Color, c.Color)
	setIfPresent(&category.StaffThreads, c.StaffThreads)
	setIfPresent(&position, c.Position)
	category.Color = strings.ToLower(category.Color)
	category.Name = collapseSpaces(category.Name)
	category.Description = collapseSpaces(category.Description)

	var f Fields
	category.check(&f)
	if _, taken := s.Categories.Named(category.Name); taken || strings.EqualFold(category.Name, mainForumName) {
		f.Add("name", "A category with this name already exists.")
	}
	if position < 1 {
		f.Add("position", "The position must be 1 or more.")
	}
	if err := f.Err(); err != nil {
		return err
	}

	s.Categories = slices.Insert(slices.Clone(s.Categories), min(position-1, len(s.Categories)), category)
	return nil
}

func (c *Category) check(f *Fields) {
	checkSlug(f, c.Slug)
	checkText(f, "name", c.Name, MaxCategoryName, false)
	if strings.ContainsFunc(c.Name, isBidiControl) {
		f.Add("name", "The name must not contain characters that change the text direction.")
	}
	checkOptionalText(f, "description", c.Description, MaxSiteDescription, false)
	if c.Color != "" && !isHexColor(c.Color) {
		f.Add("color", "Enter a color such as #2f6bc6.")
	}
}

func (c *CategoryChange) auditFacts() auditFacts {
	verbs := map[CategoryAction]string{AddCategory: "create", EditCategory: "update", DeleteCategory: "delete"}
	return auditFacts{
		noun:   "category",
		verb:   verbs[c.Action],
		target: c.Slug,
		details: []string{
			"name", auditChange(c.Name), "description", auditChanged(c.Description), "position",
			auditChange(c.Position), "color", auditChange(c.Color), "staffThreads", auditChange(c.StaffThreads)},
	}
}

// CheckCategoryIn returns an error unless a post in a space can have a category. The caller checks that the category
// exists. An empty category is always valid.
func CheckCategoryIn(category, space string) error {
	if category != "" && space != FirstSpace {
		return InvalidField("category", "Only topics of the main forum have a category.")
	}
	return nil
}
