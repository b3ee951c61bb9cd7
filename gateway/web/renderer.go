package web

import (
	"fmt"
	"html/template"
	"io"
	"io/fs"
	"maps"
	"path"
	"regexp"
	"sync"
	"text/template/parse"

	"ticketing/gateway/translation"
	"ticketing/gateway/web/templates"
)

const templatePattern = "*/*.html"

var (
	templateDefinition = regexp.MustCompile(`\{\{-? ?define "([^"]+)"`)
	templateCall       = regexp.MustCompile(`\{\{template "([^"]+)"`) // in the normal form that a parse tree prints
)

// templateFiles maps the name of each template to the file that defines it.
var templateFiles = sync.OnceValue(func() map[string]string {
	byName := make(map[string]string)
	files, _ := fs.Glob(templates.Files, templatePattern) // embedded, so neither call can fail
	for _, file := range files {
		source, _ := templates.Files.ReadFile(file)
		byName[path.Base(file)] = file
		for _, match := range templateDefinition.FindAllSubmatch(source, -1) {
			byName[string(match[1])] = file
		}
	}
	return byName
})

// A Renderer renders templates and components in one language. It loads each template on first use, because most sites
// use few of them. It is safe for concurrent use.
type Renderer struct {
	language  *translation.Language // nil: English
	legacy    bool                  // see legacyFuncs
	funcs     template.FuncMap
	fragments *fragmentCache
	loaders   sync.Map // a templateLoader for each name that was used
}

type templateLoader = func() (*template.Template, error)

func newRenderer(a *assets, l *translation.Language, cache *fragmentCache) *Renderer {
	r := &Renderer{language: l, funcs: templateFuncs(a, l), fragments: cache}
	maps.Copy(r.funcs, r.componentFuncs())
	return r
}

func newLegacyRenderer(a *assets, l *translation.Language, cache *fragmentCache) *Renderer {
	r := newRenderer(a, l, cache)
	r.legacy = true
	maps.Copy(r.funcs, legacyFuncs())
	return r
}

func (r *Renderer) execute(w io.Writer, name string, data any) error {
	loader, ok := r.loaders.Load(name)
	if !ok {
		load := sync.OnceValues(func() (*template.Template, error) { return r.load(name) })
		loader, _ = r.loaders.LoadOrStore(name, load)
	}

	t, err := loader.(templateLoader)()
	if err != nil {
		return err
	}
	return t.Execute(w, data)
}

// load parses and translates a template, together with those that it calls. Each root gets a set of its own, because
// html/template cannot add to a set that has been executed.
func (r *Renderer) load(root string) (*template.Template, error) {
	parsed := template.New("").Funcs(r.funcs)
	needed := template.New("").Funcs(r.funcs)

	for pending := []string{root}; len(pending) > 0; pending = pending[1:] {
		name := pending[0]
		if needed.Lookup(name) != nil {
			continue
		}

		tree, err := parseTemplate(parsed, name)
		if err != nil {
			return nil, err
		}
		for _, match := range templateCall.FindAllStringSubmatch(tree.Root.String(), -1) {
			pending = append(pending, match[1])
		}

		if r.language != nil && !onlyEnglish[tree.ParseName] {
			translation.Template(tree, r.language.Sayer(tree.ParseName))
		}
		if _, err := needed.AddParseTree(name, tree); err != nil {
			return nil, err
		}
	}
	return needed.Lookup(root), nil
}

// parseTemplate returns a template's tree. It adds the template's file to parsed, unless it is already there.
func parseTemplate(parsed *template.Template, name string) (*parse.Tree, error) {
	if parsed.Lookup(name) == nil {
		if _, err := parsed.ParseFS(templates.Files, templateFiles()[name]); err != nil {
			return nil, fmt.Errorf("loading the template %q: %w", name, err)
		}
	}
	return parsed.Lookup(name).Tree, nil
}
