package content

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"strings"

	"golang.org/x/text/unicode/norm"

	"ticketing/api"
	"ticketing/domain"
	"ticketing/gateway/edge"
)

// filing is the category and the tags of an imported post.
type filing struct {
	category string // a slug
	tags     domain.Tags
}

// importedCategory is what became of a category's name: a slug, or the reason why it has none.
type importedCategory struct {
	slug  string
	added bool // by this request
	err   error
}

// maxNamedTags limits the tags that one warning names.
const maxNamedTags = 8

// filePosts finds the category and the tags of each post. A value that the forum cannot store gets a warning, and does
// not cost the topic its import. It runs row by row, so that new categories are in the order of the file.
func (im *importer) filePosts() {
	im.filings = map[*api.Row]filing{}
	categories := map[string]importedCategory{} // by name

	for _, i := range im.validRows("post") {
		r := &im.rows[i]
		tags, warning := im.tagsOf(r)

		name := categoryName(r)
		category, known := categories[name]
		if !known && name != "" {
			category.slug, category.added, category.err = im.category(name)
			categories[name] = category
			if category.added && category.err == nil {
				im.results[i].NewCategory = name
			}
		}

		switch domain.KindOf(category.err) {
		case domain.OK:
		case domain.Invalid, domain.Conflict:
			omitted := fmt.Sprintf("The category “%s” was left out.", shortened(name))
			warning += " " + omitted + " " + causeOf(category.err)
		default:
			im.fail(i, category.err)
			continue
		}
		im.filings[r] = filing{category: category.slug, tags: tags}
		im.results[i].Warning = strings.TrimSpace(warning)
	}
}

// tagsOf returns the valid tags of a row, and a warning that names the others, and then each cause once.
func (im *importer) tagsOf(r *api.Row) (tags domain.Tags, warning string) {
	var omitted, causes []string
	for _, name := range r.Tags.List() {
		more, err := domain.ParseTags(append(tags.List(), name)...)
		if err == nil {
			tags = more
			continue
		}

		if len(omitted) == maxNamedTags {
			omitted = append(omitted, "Further tags were left out.")
		} else if len(omitted) < maxNamedTags {
			omitted = append(omitted, fmt.Sprintf("The tag “%s” was left out.", shortened(name)))
			if cause := causeOf(err); !slices.Contains(causes, cause) {
				causes = append(causes, cause)
			}
		}
	}
	return tags, strings.Join(append(omitted, causes...), " ")
}

// category returns the slug for a category's name or slug, and adds the category if it is missing.
func (im *importer) category(name string) (slug string, added bool, err error) {
	if err := domain.CheckCategoryIn(name, im.target.slug()); err != nil {
		return "", false, err
	}

	slug, err = im.g.ImportedCategorySlug(im.ctx, name)
	if err != nil {
		return "", false, err
	}
	existing, exists := im.g.Categories().Find(cmp.Or(slug, name))
	_, deleted := im.g.DeletedCategories().Find(slug)
	file := domain.Category{Slug: edge.ProposeCategorySlug(name), Name: name}

	switch {
	case exists:
		slug = existing.Slug
	case deleted && !im.hasNewPosts(name):
		return slug, false, nil // repeating an import does not undo the deletion
	case im.target.DryRun:
		change := domain.ChangeSite{
			Category: &domain.CategoryChange{Action: domain.AddCategory, Slug: file.Slug, Name: &name},
		}
		_, err := change.Apply(*im.g.Site(), im.at)
		return "", true, err
	default:
		operator := domain.Principal{ID: im.target.By, Roles: domain.RoleOperator}
		newSlug, err := im.g.AddImportedCategory(im.ctx, operator, im.at, file)
		if slug != "" && domain.KindOf(err) == domain.Invalid {
			return slug, false, nil // another node has just added it
		}
		if err != nil {
			return "", false, err
		}
		slug = newSlug
		added = true
	}

	if im.target.DryRun {
		return slug, false, nil
	}
	return slug, added, im.g.RememberImportedCategory(im.ctx, im.at, name, slug)
}

// hasNewPosts reports whether a category has a post in this request that no earlier import has stored.
func (im *importer) hasNewPosts(category string) bool {
	return slices.ContainsFunc(im.validRows("post"), func(i int) bool {
		r := &im.rows[i]
		return im.stored[r] == nil && categoryName(r) == category
	})
}

// causeOf returns the message of an error without the name of its field.
func causeOf(err error) string {
	if e, ok := errors.AsType[*domain.Error](err); ok && len(e.Fields) > 0 {
		return e.Fields[0].Message
	}
	return edge.Sentence(err)
}

// shortened returns enough of a name to recognize it in a warning.
func shortened(name string) string { return fmt.Sprintf("%.60s", domain.ImportedTitle(name)) }

func categoryName(r *api.Row) string {
	return norm.NFC.String(strings.Join(strings.Fields(domain.ImportedText(r.Category)), " "))
}
