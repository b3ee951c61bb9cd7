package content_test

import (
	"testing"

	"ticketing/domain"
)

func TestExportKeepsTags(t *testing.T) {
	t.Parallel()
	from, to := newExportSite(t), newExportSite(t)
	ann := from.signUp("Ann")
	id := must(ann.CreateTaggedPost(from.ctx, "", "Touring", "Which bicycle?", "help")).ID
	wantStatus := func(status domain.Status) {
		t.Helper()
		from.equal("the post's status", must(ann.Post(from.ctx, id)).Status, status)
	}
	wantStatus(domain.Approved)
	from.Do(t, ann.Token(), "PATCH", "/api/posts/"+id.String(), `{"body":"`+heldText+`","tags":["links"]}`,
		"If-Match", "*")
	wantStatus(domain.Held)

	to.restore(from.export(from.Operator, ""), nil)
	held, published := must(to.Operator.Post(to.ctx, id)), must(to.Client("", "").Post(to.ctx, id))
	if held.Tags != "links" || published.Tags != "help" {
		t.Errorf("the held revision has %q, and the published one %q", held.Tags, published.Tags)
	}
	must(from.Operator.SetTags(from.ctx, id, "*", "links", "node.js"))
	to.restore(from.export(from.Operator, ""), nil)
	to.equal("a moderator's later tags", must(to.Client("", "").Post(to.ctx, id)).Tags, "help node.js")
	version1 := from.Do(t, from.Operator.Token(), "GET", "/api/export?version=1", "").Want(200).Body
	wantText(t, version1, false, `"tags"`)
}
