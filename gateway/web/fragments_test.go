package web

import (
	"fmt"
	"html/template"
	"strings"
	"testing"
	"testing/synctest"
	"time"
)

// countingPages returns a template "text" that counts how often it runs.
func countingPages(runs *int) *template.Template {
	count := template.FuncMap{"count": func() string { *runs++; return "" }}
	return template.Must(template.New("text").Funcs(count).Parse("<p>{{count}}{{.}}</p>"))
}

func TestFragmentsAreRenderedOncePerInput(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		var cache fragmentCache
		var runs int
		english, german, written := countingPages(&runs), countingPages(&runs), time.Now()
		expect := func(what string, pages *template.Template, key any, wantRuns int) {
			t.Helper()
			runs = 0
			html, err := cache.render(pages, nil, Fragment{Template: "text", Data: "<b>", Key: key, Time: written})
			if err != nil || html != "<p>&lt;b&gt;</p>" || runs != wantRuns {
				t.Errorf("%s: %q after %d runs, want %d (%v)", what, html, runs, wantRuns, err)
			}
		}
		expect("the first view", english, 1, 1)
		expect("the second view", english, 1, 0)
		expect("another input", english, 2, 1)
		expect("another language", german, 1, 1)
		expect("no key", english, nil, 1)
		expect("no key again", english, nil, 1)
		<-time.After(time.Minute)
		expect("a minute later", english, 1, 1)
	})
}

func TestFragmentCacheIsBounded(t *testing.T) {
	var cache fragmentCache
	var runs int
	pages, long := countingPages(&runs), strings.Repeat("x", 10_000)
	const distinct = 2_000
	for i := range distinct {
		for _, text := range []string{fmt.Sprint(i, long), "popular"} {
			f := Fragment{Template: "text", Data: text, Key: text, Bytes: len(text)}
			if _, err := cache.render(pages, nil, f); err != nil {
				t.Fatal(err)
			}
		}
	}
	if kept := (len(cache.young) + len(cache.old)) * 2 * len(long); kept > fragmentCacheBytes {
		t.Errorf("the cache holds about %d bytes", kept)
	}
	if runs != distinct+1 {
		t.Errorf("the popular fragment was rendered %d times", runs-distinct)
	}
}
