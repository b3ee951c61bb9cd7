package gateway

import (
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"ticketing/domain"
)

var (
	docsLink = regexp.MustCompile(`href="(/docs[^"#]*)?(?:#([^"]*))?"`)
	docsID   = regexp.MustCompile(`\bid="([^"]+)"`)
)

// The reference shows every operation and every schema, its links lead somewhere, and it needs nothing that the policy for
// scripts and styles forbids.
func TestDocs(t *testing.T) {
	t.Parallel()
	s := newStatelessSite(t)
	c := s.anonymous()
	m := loadModel(t)
	pages := map[string]string{"/docs": "", "/docs/schemas": "", "/docs/errors": "", "/docs/start": "", "/docs/versions": "", "/docs?q=token": ""}
	for _, tag := range m.Tags {
		pages["/docs/"+strings.ToLower(tag.Name)] = ""
	}
	targets := map[string]bool{}
	if found := string(c.do("GET", "/docs?q=edit+comment", "").want(200).Body); !strings.Contains(found, "#editComment") || strings.Contains(found, "#createPost") {
		t.Error("the search does not find what it should")
	}
	for path := range pages {
		a := c.do("GET", path, "").want(200)
		pages[path] = string(a.Body)
		if csp := a.Header.Get("Content-Security-Policy"); !strings.Contains(csp, "script-src 'self';") {
			t.Errorf("%s: %s", path, csp)
		}
		for _, forbidden := range []string{"<style", " style=", " onclick=", "<script>", "javascript:"} {
			if strings.Contains(pages[path], forbidden) {
				t.Errorf("%s holds %s", path, forbidden)
			}
		}
		for _, id := range docsID.FindAllStringSubmatch(pages[path], -1) {
			targets[path+"#"+id[1]] = true
		}
	}
	for path, page := range pages {
		for _, link := range docsLink.FindAllStringSubmatch(page, -1) {
			to := link[1]
			if to == "" {
				to = path
			}
			if to == "/docs/manual" { // TestManual follows its links
				continue
			}
			if _, ok := pages[to]; !ok || link[2] != "" && !targets[to+"#"+link[2]] {
				if link[1] != "" || link[2] != "" {
					t.Errorf("%s links to %s#%s", path, to, link[2])
				}
			}
		}
	}
	for _, op := range m.Operations {
		if !targets["/docs/"+strings.ToLower(op.Tags[0])+"#"+op.ID] || !strings.Contains(pages["/docs"], "#"+op.ID+`"`) {
			t.Errorf("%s is not shown", op.ID)
		}
	}
	for _, e := range m.Schemas {
		if !targets["/docs/schemas#"+e.Key] {
			t.Errorf("%s is not shown", e.Key)
		}
	}
	for _, code := range domain.Codes() {
		if !targets["/docs/errors#"+string(code.Code)] {
			t.Errorf("%s is not listed", code.Code)
		}
	}
	c.do("GET", "/docs/nothing", "", "Accept", "text/html").want(404)
}

// TestSecurityEventsAreListed: whoever watches the log finds every event in the manual.
func TestSecurityEventsAreListed(t *testing.T) {
	manual, err := os.ReadFile("../docs/operations/monitoring.md")
	if err != nil {
		t.Fatal(err)
	}
	sources, err := filepath.Glob("*/*.go")
	if err != nil {
		t.Fatal(err)
	}
	event, found := regexp.MustCompile(`Audit\(c, slog\.Level\w+, "([^"]+)"|\bevent(?:, \w+)? :?= "([^"]+)"|ticketing\.Member\w+: +"([^"]+)",`), 0
	for _, path := range sources {
		source, err := os.ReadFile(path)
		if err != nil {
			t.Fatal(err)
		}
		for _, m := range event.FindAllStringSubmatch(string(source), -1) {
			found++
			if name := m[1] + m[2] + m[3]; !strings.Contains(string(manual), "`"+name+"`") {
				t.Errorf("%s: docs/operations/monitoring.md does not list %q", path, name)
			}
		}
	}
	if found < 30 {
		t.Errorf("only %d events were found", found)
	}
}

// TestRefusalsAreLogged: who tries what they may not do is seen.
func TestRefusalsAreLogged(t *testing.T) {
	t.Parallel()
	s := newSite(t)
	ann := s.signedIn("ann", domain.RoleUser)
	ann.do("GET", "/api/backup", "").want(403)
	if log := s.logs.String(); !strings.Contains(log, "access refused") || !strings.Contains(log, ann.user.String()) || !strings.Contains(log, "/api/backup") {
		t.Errorf("the log says only\n%s", log)
	}
}
