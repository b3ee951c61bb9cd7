package content

import (
	"cmp"
	"net/http"

	"ticketing/domain"
	"ticketing/gateway/edge"
	"ticketing/gateway/web"
)

// maxLatestTopics is the number of rows for which the list of categories reads the latest topic.
const maxLatestTopics = 100

// mainForumColor is gray, so that the main forum does not look like one of its categories.
const mainForumColor = "#9aa0a6"

// A categoryRow is a category, a space or the main forum in the list of categories.
type categoryRow struct {
	spaceLabel
	Description      string
	Public           bool
	Separate         bool // the row is a space
	Role             string
	Topics, Comments uint64 // that readers see
	Latest           *domain.FeedPost

	access domain.SpaceAccess
}

// SpacesPage lists the main forum, its categories and the spaces that the caller can read, with their counts and latest
// activity.
func (g *Handlers) SpacesPage(c *edge.Call) error {
	rows, err := g.categoryRows(c)
	if err != nil {
		return err
	}

	budget := maxLatestTopics
	for i := range rows {
		row := &rows[i]
		if !g.hasListedTopics(row.access) {
			continue
		}

		row.Topics, row.Comments = g.Services.Forum.CountTopics(row.Slug)
		if row.Topics == 0 || budget == 0 {
			continue
		}

		budget--
		row.Latest, err = g.latestTopic(c, row)
		if err != nil {
			return domain.Wrap("gateway.SpacesPage", err)
		}
	}
	return g.Render(c, http.StatusOK, "spaces.html",
		web.View{Title: "Categories", Tab: "spaces", Assets: []string{"forum.css"}, Data: rows})
}

func (g *Handlers) categoryRows(c *edge.Call) ([]categoryRow, error) {
	spaces, err := c.Spaces()
	if err != nil {
		return nil, err
	}
	roles, err := c.Memberships()
	if err != nil {
		return nil, err
	}

	var rows []categoryRow
	if c.CanRead(domain.FirstSpace) {
		row := categoryRow{Description: g.Site().Description, Public: true, access: c.AccessTo(nil, 0)}
		row.Fill = mainForumColor
		rows = append(rows, row)
		for _, category := range g.Categories() {
			row.spaceLabel = categoryLabel(category)
			row.Description = category.Description
			rows = append(rows, row)
		}
	}
	for i, label := range spaceLabels(spaces) { // which sorts the spaces
		rows = append(rows, categoryRow{
			spaceLabel:  label,
			Description: spaces[i].Description,
			Public:      spaces[i].Public,
			Role:        roles[label.Slug].SpaceRole(),
			Separate:    true,
			access:      c.AccessTo(&spaces[i], roles[label.Slug]),
		})
	}
	return rows, nil
}

// latestTopic returns the published topic of a row that has the latest activity, or nil.
func (g *Handlers) latestTopic(c *edge.Call, row *categoryRow) (latest *domain.FeedPost, err error) {
	_, category := parsePlaceKey(row.Slug)
	space := domain.SpaceAccess{Slug: row.access.Slug, Pages: row.access.Pages}
	if row.access.ListsPages() {
		space.Pages = domain.PagesListed
	}

	scope := domain.Scope{Spaces: []domain.SpaceAccess{space}}
	next := domain.Page{Active: true, Limit: 3, Category: category}
	for { // pinned topics lead the list, whatever their activity
		page, err := g.Services.Forum.Topics(c.Context(), scope, next)
		for i := range page.Topics {
			t := &page.Topics[i].FeedPost
			if t.ActiveAt = cmp.Or(t.ActiveAt, t.Post.CreatedAt); latest == nil || t.ActiveAt.After(latest.ActiveAt) {
				latest = t
			}
			if !t.Post.Pinned() {
				return latest, nil
			}
		}
		next.After = page.Next
		if err != nil || page.Next == "" || len(page.Topics) == 0 {
			return latest, err
		}
	}
}
