package web

import (
	"mime"
	"path"
	"strings"
	"sync"

	"ticketing/docs"
	"ticketing/domain"
	"ticketing/gateway/edge"
	"ticketing/internal/pages/manual"
)

// loadManual renders the manual on first use, so that it adds nothing to the startup time.
var loadManual = sync.OnceValues(func() (*manual.Manual, error) {
	m, err := manual.Load(docs.Files)
	return m, domain.Wrap("gateway.loadManual", err)
})

// valOneDay is the Cache-Control value of the manual's images, whose names have no hash.
var valOneDay = []byte("public, max-age=86400")

// manualView is the data of manual.html.
type manualView struct {
	Groups  []manual.Group
	Page    *manual.Page // nil for a search
	Query   string
	TooLong bool // the query was not run
	Results []manual.Result
}

// ManualIndex shows the manual's index, or the results of a search.
func (g *Web) ManualIndex(c *edge.Call) error {
	query, err := c.Query("q")
	if err != nil {
		return err
	}
	if query = strings.TrimSpace(query); query == "" {
		return g.showManualPage(c, manual.Root)
	}
	m, err := loadManual()
	if err != nil {
		return err
	}
	view := manualView{Groups: m.Groups, Query: query, TooLong: len(query) > domain.MaxSearch}
	if !view.TooLong {
		view.Results = m.Search(query)
	}
	return g.renderManual(c, "Search the manual", view)
}

// ManualPage shows a page of the manual.
func (g *Web) ManualPage(c *edge.Call) error {
	section, _ := c.UserValue("section").(string)
	page, _ := c.UserValue("page").(string)
	return g.showManualPage(c, manual.Root+"/"+section+"/"+page)
}

// ManualImage serves an image of the manual.
func (g *Web) ManualImage(c *edge.Call) error {
	name, _ := c.UserValue("file").(string)
	image, err := docs.Files.ReadFile("images/" + name)
	if err != nil {
		return edge.NotFound()
	}
	c.Response.Header.SetCanonical(edge.HdrCache, valOneDay)
	c.SetContentType(mime.TypeByExtension(path.Ext(name)))
	c.Response.SetBodyRaw(image)
	return nil
}

func (g *Web) showManualPage(c *edge.Call, url string) error {
	m, err := loadManual()
	if err != nil {
		return err
	}
	page := m.Page(url)
	if page == nil {
		return edge.NotFound()
	}
	return g.renderManual(c, page.Title, manualView{Groups: m.Groups, Page: page})
}

func (g *Web) renderManual(c *edge.Call, title string, view manualView) error {
	return g.Render(c, 200, "manual.html", View{Title: title, Tab: "docs", Wide: true, Data: view})
}
