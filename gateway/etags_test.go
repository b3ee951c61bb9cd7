package gateway

import (
	"fmt"
	"testing"

	"ticketing/domain"
)

// Whoever has read an item's present text may change it, whatever was decided since: only another text is a conflict.
func TestEditsConflictWithOtherTextsOnly(t *testing.T) {
	t.Parallel()
	s := newSite(t)
	ann, mod := s.signedIn("ann", 0), s.signedIn("mod", domain.RoleModerator)
	for _, tc := range []struct{ path, edit string }{
		{"/api/posts", `{"title":%q,"body":"A body."}`},
		{"/api/posts/" + ann.post("One").String() + "/comments", `{"text":%q}`},
	} {
		text := func(s string) string { return fmt.Sprintf(tc.edit, s) }
		made := ann.do("POST", tc.path, text("first")).want(201)
		id, first := made.id("id"), made.Header.Get("ETag")
		path := tc.path + "/" + id.String()
		second := ann.do("PATCH", path, text(heldText), "If-Match", first).want(200).Header.Get("ETag")
		s.review(id, domain.OutcomeApprove, "")
		ann.do("PATCH", path, text("late"), "If-Match", first).want(412)
		third := ann.do("PATCH", path, text("third"), "If-Match", second).want(200).Header.Get("ETag")
		mod.do("PATCH", path, text("a moderator's"), "If-Match", third).want(200)
		ann.do("PATCH", path, text("fourth"), "If-Match", third).want(412)
		ann.do("PATCH", path, text("fourth"), "If-Match", `"99"`).want(412)
		ann.do("DELETE", path, "", "If-Match", third).want(412)
		ann.do("DELETE", path, "", "If-Match", ann.do("GET", path, "").want(200).Header.Get("ETag")).want(204)
	}
}

// A proxy that compresses replies marks their entity tags, and clients send them back as they came.
func TestMarkedEntityTags(t *testing.T) {
	t.Parallel()
	s := newSite(t)
	ann := s.signedIn("ann", 0)
	path := "/api/posts/" + ann.post("One").String()
	for _, form := range []string{`W/"%v"`, `"%v-gzip"`, `W/"%v-br"`, `"%v--gzip"`, `"%v;gzip"`} {
		version := ann.do("GET", path, "").want(200).json()["version"]
		ann.do("PATCH", path, fmt.Sprintf(`{"title":%q}`, form), "If-Match", fmt.Sprintf(form, version)).want(200)
		ann.do("PATCH", path, `{"title":"late"}`, "If-Match", fmt.Sprintf(form, version)).want(412)
	}
}

// An item of a list says which version it is, so that it can be edited without being read once more.
func TestListsCarryVersions(t *testing.T) {
	t.Parallel()
	s := newSite(t)
	ann := s.signedIn("ann", 0)
	post := ann.post("One")
	ann.comment(post, "Hello")
	for list, path := range map[string]string{"/api/feed": "/api/posts/", "/api/posts/" + post.String() + "/comments": "/api/posts/" + post.String() + "/comments/"} {
		item := ann.do("GET", list, "").want(200).items()[0].(map[string]any)
		edit := `{"title":"Two"}`
		if item["text"] != nil {
			edit = `{"text":"Two"}`
		}
		ann.do("PATCH", path+item["id"].(string), edit, "If-Match", fmt.Sprintf(`"%v"`, item["version"])).want(200)
	}
}
