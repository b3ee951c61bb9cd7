package integrations_test

import (
	"testing"

	"ticketing/client"
	"ticketing/domain"
	"ticketing/test/testutil/assert"
	"ticketing/test/testutil/testserver"
)

func TestExportKeepsTags(t *testing.T) {
	t.Parallel()
	from := testserver.Start(t)
	to := testserver.Start(t)
	ann := from.Member("Ann")
	post := must(ann.CreatePost(from.Ctx, "", "Touring", "Which bicycle?", client.WithTags("help")))
	from.WantPostStatus(ann, post, domain.Approved)

	from.Do(ann.Token(), "PATCH", "/api/posts/"+post.ID.String(), `{"body":"`+testserver.HeldText+`","tags":["links"]}`,
		"If-Match", "*")
	from.WantPostStatus(ann, post, domain.Held)

	importExport(to, exportOf(from, ""))
	held := must(to.Operator.Post(to.Ctx, post.ID))
	published := must(to.Client("", "").Post(to.Ctx, post.ID))
	if held.Tags != "links" || published.Tags != "help" {
		t.Errorf("the held revision has %q, and the published one %q", held.Tags, published.Tags)
	}

	must(from.Operator.SetTags(from.Ctx, post.ID, "*", "links", "node.js"))
	importExport(to, exportOf(from, ""))
	assert.Equal(t, "a moderator's later tags", must(to.Client("", "").Post(to.Ctx, post.ID)).Tags, "help node.js")

	from.Get(from.Operator.Token(), "/api/export?version=1").Want(200).Lacks(`"tags"`)
}
