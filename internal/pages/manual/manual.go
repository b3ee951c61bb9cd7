// Package manual renders the documentation's Markdown files as linked HTML pages, and searches them.
package manual

import (
	"fmt"
	"html/template"
	"io/fs"
	"strings"
)

// Root is the URL path of the manual's index. The file guides/forum.md is served at Root + "/guides/forum".
const Root = "/docs/manual"

const indexFile = "README.md"

// Manual is the rendered documentation. It is immutable, and safe for concurrent use.
type Manual struct {
	Groups []Group // the table of contents

	pages    map[string]*Page // by URL
	sections []*section       // of every page but the index
}

// Group is a heading of the index, with the pages that are listed under it.
type Group struct {
	Title string
	Pages []*Page
}

// Page is one rendered file.
type Page struct {
	URL      string
	Title    string
	HTML     template.HTML
	Headings []Heading // of the second level

	sections []*section
}

// Heading is a link target within a page.
type Heading struct{ ID, Title string }

// section is a heading of any level, with the content up to the next heading.
type section struct {
	Heading
	page  *Page
	text  string   // without markup
	links []string // the URLs of the pages that it links to

	folded struct{ page, heading, text string } // for searching; see [fold]
}

// Load renders README.md, which is the index, and the Markdown files of the directories beside it.
func Load(files fs.FS) (*Manual, error) {
	names, err := fs.Glob(files, "*/*.md")
	if err != nil {
		return nil, fmt.Errorf("list the manual's pages: %w", err)
	}
	m := &Manual{pages: map[string]*Page{}}
	for _, name := range append(names, indexFile) {
		page, err := render(files, name)
		if err != nil {
			return nil, fmt.Errorf("render the manual's page %s: %w", name, err)
		}
		m.pages[page.URL] = page
		if name != indexFile {
			m.index(page)
		}
	}
	m.Groups = m.groups()
	return m, nil
}

// Page returns the page at a URL path, or nil if there is none.
func (m *Manual) Page(url string) *Page { return m.pages[url] }

// groups reads the table of contents from the index's second-level headings.
func (m *Manual) groups() (groups []Group) {
	for _, s := range m.pages[Root].sections[1:] {
		group := Group{Title: s.Title}
		for _, url := range s.links {
			if page := m.pages[url]; page != nil {
				group.Pages = append(group.Pages, page)
			}
		}
		if len(group.Pages) > 0 {
			groups = append(groups, group)
		}
	}
	return groups
}

// urlOf returns the URL path of a page or an image.
func urlOf(file string) string {
	if file == indexFile {
		return Root
	}
	return Root + "/" + strings.TrimSuffix(file, ".md")
}
