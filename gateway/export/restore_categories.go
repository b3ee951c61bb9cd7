package export

import (
	"context"
	"strings"

	"ticketing/api"
	"ticketing/domain"
)

// Records name a category by its name, because its slug may belong to another category on this server.

// categoryBaseline names the baseline that has the slug which an import chose for a category.
func categoryBaseline(name string) string { return "category " + strings.ToLower(name) }

// readCategorySlug returns the slug that a category of an export has on this server, or "" if it has none. It also
// finds a category that was renamed or deleted here after an earlier import.
func (r *restorer) readCategorySlug(ctx context.Context, name string) (string, error) {
	if name == "" || !r.g.HasFormat(domain.Format9) {
		return "", nil
	}
	if category, ok := r.g.Categories().Named(name); ok {
		return category.Slug, nil
	}
	base, err := r.g.Services.AccountRestorer.ImportBaseline(ctx, domain.ID{}, categoryBaseline(name))
	return base.Value, err
}

// categorySlug is readCategorySlug for something that is imported into a space. Only the default space has categories.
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
	case !r.g.HasFormat(domain.Format9):
		return "This cluster format has no categories, so the topics are imported without them.", nil
	}

	for _, category := range rec.Categories {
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

func (r *restorer) addCategory(file domain.Category) error {
	slug, err := r.readCategorySlug(r.ctx, file.Name)
	if err != nil {
		return err
	}
	if slug == "" {
		site, err := r.g.Services.Site.ChangeSite(r.ctx, domain.ChangeSite{
			Meta:    r.meta(r.at),
			By:      r.by,
			IfMatch: domain.AnyMatch,
			Category: &domain.CategoryChange{
				Action:      domain.AddCategory,
				Slug:        file.Slug,
				Name:        &file.Name,
				Description: &file.Description,
			},
		})
		if err != nil {
			return err
		}
		added, _ := site.Categories.Named(file.Name)
		slug = added.Slug
	}
	return r.g.Services.AccountRestorer.SaveImportBaseline(r.ctx, r.meta(r.at),
		domain.ImportBaseline{Name: categoryBaseline(file.Name), Value: slug, ExportedAt: r.at})
}
