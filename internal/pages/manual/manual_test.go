package manual

import (
	"slices"
	"strings"
	"testing"
	"testing/fstest"
	"unicode/utf8"
)

func sample(t testing.TB) *Manual {
	t.Helper()
	filler := strings.Repeat("Größe und Länge. ", 40)
	m, err := Load(fstest.MapFS{
		"README.md": {Data: []byte("# Index\n\n[Start](a/nodes.md)\n\n## Operators\n\n[B](a/backup.md) [N](a/nodes.md)\n\n" +
			"## Examples\n\n[App](../examples/app)\n")},
		"a/backup.md": {Data: []byte("# Backups\n\nSee [nodes](nodes.md#drain), [*the* policy](../../SECURITY.md#x) and " +
			"[Go](https://go.dev/a.md).\n\n![A disk](../images/disk.png)\n\n<script>x</script>\n\n" +
			"## Restore `a.db`\n\nRestore a node from <b>.\n\n## Restore `a.db`\n\n| A |\n|--:|\n| 1 |\n")},
		"a/nodes.md": {Data: []byte("<!-- Generated -->\n# Nodes\n\nIntro.\n\n## Drain\n\n" + filler +
			"Make a backup before Deleting it. " + filler + "\n\n    ticketing cluster leave\n")},
	})
	if err != nil {
		t.Fatal(err)
	}
	return m
}

func TestRender(t *testing.T) {
	m := sample(t)
	html := string(m.Page(Root + "/a/backup").HTML)
	for _, want := range []string{`href="/docs/manual/a/nodes#drain"`, `href="https://go.dev/a.md"`,
		", <em>the</em> policy (SECURITY.md in the source code) and", `src="/docs/manual/images/disk.png"`,
		`<h2 id="restore-adb">`, `<h2 id="restore-adb-1">`, `<td align="right">`} {
		if !strings.Contains(html, want) {
			t.Errorf("no %s in\n%s", want, html)
		}
	}
	if strings.Contains(html, "<script") {
		t.Error("raw HTML was rendered")
	}
	if g := m.Groups; len(g) != 1 || g[0].Title != "Operators" || len(g[0].Pages) != 2 || g[0].Pages[1].Title != "Nodes" {
		t.Errorf("groups: %+v", g)
	}
}

func TestLoadNamesPageWithoutHeading(t *testing.T) {
	_, err := Load(fstest.MapFS{"README.md": {Data: []byte("text")}})
	if err == nil || !strings.Contains(err.Error(), "README.md") {
		t.Errorf("error: %v", err)
	}
}

func TestSearch(t *testing.T) {
	m := sample(t)
	for query, want := range map[string][]string{
		"BACKUPS":                   {"/a/backup", "/a/backup#restore-adb", "/a/backup#restore-adb-1", "/a/nodes#drain"},
		"how do I delete a backup?": {"/a/nodes#drain"},
		"leave xylophone":           {"/a/nodes#drain"},
		"rain":                      nil,
		"the":                       nil,
	} {
		var got []string
		for _, r := range m.Search(query) {
			got = append(got, strings.TrimPrefix(r.URL, Root))
		}
		if !slices.Equal(got, want) {
			t.Errorf("%q finds %q, want %q", query, got, want)
		}
	}
	if n := len(termsOf("aa bb cc dd ee ff gg hh ii jj")); n != maxTerms {
		t.Errorf("a long query has %d terms", n)
	}
}

func TestExcerpt(t *testing.T) {
	var got string
	for _, span := range sample(t).Search("deleted backups")[0].Excerpt {
		if span.Match {
			span.Text = "[" + span.Text + "]"
		}
		got += span.Text
	}
	if !strings.Contains(got, "Make a [backup] before [Deleting] it.") || len(got) > excerptLength+30 ||
		!strings.HasPrefix(got, "… ") || !strings.HasSuffix(got, " …") {
		t.Errorf("excerpt: %q", got)
	}
}

func FuzzSearch(f *testing.F) {
	m := sample(f)
	for _, query := range []string{"", "größe läng", "back backup", "\xff\xc3", "öß", "restore"} {
		f.Add(query)
	}
	f.Fuzz(func(t *testing.T, query string) {
		for _, r := range m.Search(query) {
			if slices.ContainsFunc(r.Excerpt, func(s Span) bool { return !utf8.ValidString(s.Text) }) {
				t.Errorf("the excerpt splits a character: %+v", r.Excerpt)
			}
		}
	})
}
