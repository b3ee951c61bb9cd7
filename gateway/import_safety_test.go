package gateway

import (
	"strings"
	"testing"

	"ticketing/domain"
)

func (c *client) importRows(query, rows string) answer {
	return c.do("POST", "/api/import"+query, rows, "Content-Type", "application/x-ndjson")
}

func TestImportRefusesUnknownSpace(t *testing.T) {
	t.Parallel()
	s := newSite(t)
	op := s.signedIn("op", domain.RoleOperator)
	const row = `{"type":"post","key":"p","title":"Private","status":"approved"}`
	if a := op.importRows("?space=chess", row).want(400); len(s.m.posts) > 0 {
		t.Errorf("%s", a.Body)
	}
	op.importRows("?space=-", row).want(200)
}

// The previous release would store a held item without a ticket, so the row waits for the upgrade.
func TestImportHoldsOnlyAfterUpgrade(t *testing.T) {
	t.Parallel()
	s := newSite(t)
	op := s.signedIn("op", domain.RoleOperator)
	const row = `{"type":"post","key":"p","title":"Waiting","status":"pending"}`
	s.state.old.Store(true)
	if a := op.importRows("", row).want(200); len(s.m.posts) > 0 || !strings.Contains(string(a.Body), "upgrade") {
		t.Errorf("%s", a.Body)
	}
	s.state.old.Store(false)
	id := mustID(t, op.importRows("", row).want(200).items()[0].(map[string]any)["id"])
	if p := s.m.posts[id]; p.Status != domain.Held || p.Visible() {
		t.Errorf("%+v", p)
	}
}

func TestImportRefusesOneKeyForTwoRows(t *testing.T) {
	t.Parallel()
	op := newSite(t).signedIn("op", domain.RoleOperator)
	a := op.importRows("", `{"type":"post","key":"p","title":"One"}
{"type":"post","key":"p","title":"One"}
{"type":"post","key":"p","title":"Two"}`).want(200)
	if v := a.json(); v["created"] != 1.0 || v["failed"] != 1.0 || !strings.Contains(string(a.Body), "Line 1 has") {
		t.Errorf("%s", a.Body)
	}
}

func TestImportConvertsHTMLToMarkdown(t *testing.T) {
	t.Parallel()
	s := newSite(t)
	a := s.signedIn("op", domain.RoleOperator).importRows("", `{"type":"post","key":"p","title":"Steps"}
{"type":"comment","key":"c","post":"p","text":"<ol><li>2*3<li><b>Stop</b></ol>","format":"html"}`).want(200)
	c := s.m.comments[mustID(t, a.items()[1].(map[string]any)["id"])]
	if c.Format != domain.Markdown || c.Text != "1. 2\\*3\n2. **Stop**" {
		t.Errorf("%+v", c)
	}
}
