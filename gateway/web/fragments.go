package web

import (
	"html/template"
	"strings"
	"sync"
	"time"

	"ticketing/gateway/translation"
)

const (
	// fragmentCacheBytes bounds the memory of the cached fragments of all languages.
	fragmentCacheBytes = 8 << 20
	// fragmentOverhead estimates what a cached fragment needs besides its strings, in bytes.
	fragmentOverhead = 1 << 10
)

// A Fragment is a part of a page that is rendered once and then served from a cache. The cache key is the template's
// whole input, so nothing has to be invalidated: changed content, or another viewer's controls, are a different key.
type Fragment struct {
	Template string
	Data     any // the template's input
	// Key is a comparable copy of everything in Data. If it is nil, the fragment is not cached.
	Key   any
	Bytes int       // the length of the strings in Key
	Time  time.Time // shown as "5 min ago", which is the only output that may change with the same Data
}

type fragmentKey struct {
	pages    *template.Template // identifies the language
	template string
	data     any
	ago      string
}

// fragmentCache keeps two generations. When the young one is full, it replaces the old one, so a fragment that is not
// used for a whole generation is evicted. The zero value is an empty cache.
type fragmentCache struct {
	mu         sync.Mutex
	young, old map[fragmentKey]template.HTML
	youngBytes int
}

// render returns the output of a fragment's template, which html/template has escaped.
func (c *fragmentCache) render(pages *template.Template, l *translation.Language, f Fragment) (template.HTML, error) {
	key := fragmentKey{pages: pages, template: f.Template, data: f.Key}
	if !f.Time.IsZero() {
		key.ago = agoText(l, f.Time, time.Now())
	}
	if html, ok := c.get(key, f.Bytes); ok {
		return html, nil
	}
	var b strings.Builder
	if err := pages.ExecuteTemplate(&b, f.Template, f.Data); err != nil {
		return "", err
	}
	html := template.HTML(strings.Clone(b.String()))
	if f.Key != nil {
		c.mu.Lock()
		defer c.mu.Unlock()
		c.add(key, f.Bytes, html)
	}
	return html, nil
}

func (c *fragmentCache) get(key fragmentKey, keyBytes int) (html template.HTML, ok bool) {
	c.mu.Lock()
	defer c.mu.Unlock()
	if html, ok = c.young[key]; !ok {
		if html, ok = c.old[key]; ok {
			c.add(key, keyBytes, html)
		}
	}
	return html, ok
}

// held: mu
func (c *fragmentCache) add(key fragmentKey, keyBytes int, html template.HTML) {
	size := fragmentOverhead + keyBytes + len(html)
	if c.young == nil || c.youngBytes+size > fragmentCacheBytes/2 {
		c.young, c.old, c.youngBytes = map[fragmentKey]template.HTML{}, c.young, 0
	}
	c.young[key] = html
	c.youngBytes += size
}

// install defines the template function "fragments" for a set of templates. It takes a whole list, because calling a
// function from a template costs several times as much as a cache hit.
func (c *fragmentCache) install(pages *template.Template, l *translation.Language) {
	pages.Funcs(template.FuncMap{"fragments": func(all []Fragment) (template.HTML, error) {
		parts := make([]string, len(all))
		for i, f := range all {
			html, err := c.render(pages, l, f)
			if err != nil {
				return "", err
			}
			parts[i] = string(html)
		}
		return template.HTML(strings.Join(parts, "")), nil
	}})
}
