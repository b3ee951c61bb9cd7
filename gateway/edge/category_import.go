package edge

import (
	"context"
	"strings"
	"time"

	"ticketing/domain"
)

// Imports name a category by its name, because its slug may belong to another category on this server.

// categoryBaseline names the baseline that has the slug which an import chose for a category.
func categoryBaseline(name string) string { return "category " + strings.ToLower(name) }

// ImportedCategorySlug returns the slug that a file's category has on this server, or "" if it has none. It also finds
// a category that was renamed or deleted here after an earlier import.
func (g *Edge) ImportedCategorySlug(ctx context.Context, name string) (string, error) {
	if name == "" {
		return "", nil
	}
	if category, ok := g.Categories().Named(name); ok {
		return category.Slug, nil
	}
	base, err := g.Services.AccountRestorer.ImportBaseline(ctx, domain.ID{}, categoryBaseline(name))
	return base.Value, err
}

// AddImportedCategory adds a file's category, or restores a deleted one with its name, and returns its slug.
func (g *Edge) AddImportedCategory(ctx context.Context, by domain.Principal, at time.Time,
	file domain.Category) (string, error) {
	change := &domain.CategoryChange{Action: domain.AddCategory, Slug: file.Slug, Name: &file.Name}
	if file.Description != "" {
		change.Description = &file.Description
	}
	if file.Color != "" {
		change.Color = &file.Color
	}
	if file.StaffThreads {
		change.StaffThreads = &file.StaffThreads
	}

	site, err := g.Services.Site.ChangeSite(ctx, domain.ChangeSite{
		Meta:     importMeta(at),
		By:       by,
		IfMatch:  domain.AnyMatch,
		Category: change,
	})
	added, _ := site.Categories.Named(file.Name)
	return added.Slug, err
}

// RememberImportedCategory stores the slug of a file's category for [Edge.ImportedCategorySlug].
func (g *Edge) RememberImportedCategory(ctx context.Context, at time.Time, name, slug string) error {
	return g.Services.AccountRestorer.SaveImportBaseline(ctx, importMeta(at),
		domain.ImportBaseline{Name: categoryBaseline(name), Value: slug, ExportedAt: at})
}

func importMeta(at time.Time) domain.Meta {
	return domain.Meta{ID: domain.NewCommandID(at, Entropy()), At: at, Fresh: true}
}
