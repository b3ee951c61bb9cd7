package export

import (
	"slices"
	"strings"

	"ticketing/api"
	"ticketing/domain"
)

// categorySlug returns the slug of a category that is imported into a space. Only the default space has categories.
func (r *restorer) categorySlug(space, name string) (string, error) {
	if space != domain.FirstSpace {
		return "", nil
	}
	return r.categorySlugs.get(r.ctx, name)
}

// categories imports the categories of a space's record, and adds any warning to the result.
func (r *restorer) categories(rec *api.Record, result *api.RecordResult) error {
	warning, err := r.addCategories(rec)
	result.Warning = strings.TrimSpace(result.Warning + " " + warning)
	return err
}

// addCategories adds the categories that this server lacks. It returns a warning if it cannot.
func (r *restorer) addCategories(rec *api.Record) (warning string, err error) {
	switch {
	case len(rec.Categories) == 0:
		return "", nil
	case len(rec.Categories) > domain.MaxCategories:
		return "", domain.InvalidField("categories", "A forum can have at most %d categories.", domain.MaxCategories)
	case rec.Space != domain.FirstSpace:
		return "Only the main forum has categories, so the topics are imported without them.", nil
	}

	for _, category := range rec.Categories {
		if r.isColorTaken(category.Color, rec.Categories) {
			category.Color = ""
		}
		err := r.addCategory(category)
		if domain.KindOf(err) == domain.Conflict {
			return "The forum has too many categories, so some topics are imported without theirs.", nil
		}
		if err != nil {
			return "", err
		}
	}

	return "", nil
}

// isColorTaken reports whether a category here has a color, and does not have it in the file too.
func (r *restorer) isColorTaken(color string, file domain.Categories) bool {
	return slices.ContainsFunc(r.g.Categories(), func(here domain.Category) bool {
		there, _ := file.Named(here.Name)
		return here.Color == color && there.Color != color
	})
}

func (r *restorer) addCategory(file domain.Category) error {
	slug, err := r.g.ImportedCategorySlug(r.ctx, file.Name)
	if slug == "" && err == nil {
		slug, err = r.g.AddImportedCategory(r.ctx, r.by, r.at, file)
	}
	if err != nil {
		return err
	}
	return r.g.RememberImportedCategory(r.ctx, r.at, file.Name, slug)
}
