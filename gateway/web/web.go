// Package web renders the HTML pages. It contains the templates, stylesheets, scripts and user-facing text.
package web

import (
	"cmp"
	"fmt"
	"strings"
	"sync"

	"ticketing/gateway/edge"
)

// Web is what handlers of pages share.
type Web struct {
	*edge.Edge
	Marks    *Marks // in texts, of what rules look for
	assets   *assets
	editions *editions
	usual    *edition // for those who ask for no language that there is

	description func() (*description, error) // built on first use
}

// New gives an edge its pages, that of errors among them.
func New(e *edge.Edge) (*Web, error) {
	a, err := loadAssets()
	if err != nil {
		return nil, err
	}
	all, err := loadEditions()
	if err != nil {
		return nil, err
	}
	w := &Web{Edge: e, Marks: NewMarks(e.Services.Plugins), assets: a, editions: all}
	if w.usual, err = all.set(e.Config.Language); err != nil {
		return nil, err
	}
	e.ErrorPage = w.failPage
	w.description = sync.OnceValues(w.newDescription)
	return w, nil
}

// CheckLanguage says whether [New] takes a value of the setting language.
func CheckLanguage(tag string) error {
	all, err := loadEditions()
	if err == nil {
		_, err = all.set(tag)
	}
	return err
}

// set returns the edition that the setting language names; English if it is empty.
func (e *editions) set(tag string) (*edition, error) {
	if one := e.tagged(cmp.Or(tag, e.all[0].Tag)); one != nil {
		return one, nil
	}
	return nil, fmt.Errorf("unsupported language %q: the language setting must be one of %s", tag,
		strings.Join(e.tags(), ", "))
}
