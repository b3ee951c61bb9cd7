package integrations_test

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"ticketing/client"
	"ticketing/domain"
	"ticketing/test/testutil/assert"
	"ticketing/test/testutil/testserver"
)

type ndjsonResult struct {
	Created, Failed int
	Items           []client.RowResult
}

// importNDJSON sends rows as text, so that they can be malformed.
func importNDJSON(s *testserver.Site, rows string) (result ndjsonResult) {
	s.T.Helper()
	s.Do(s.Operator.Token(), "POST", "/api/import", rows, "Content-Type",
		"application/x-ndjson").Want(200).Decode(&result)
	s.WaitIdle()
	return result
}

func TestImport(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t)
	const rows = `{"type":"comment","key":"c2","post":"p1","author":"u1","parent":"c1","text":"A reply",` +
		`"createdAt":"2015-05-28T21:40:00Z"}
{"type":"user","key":"u1","name":"Julius NM"}

{"type":"post","key":"p1","author":"u1","title":"A video","body":"About it","createdAt":"2013-11-07T06:20:48Z"}
{"type":"comment","key":"c1","post":"p1","author":"u1","text":"Check this out","createdAt":"2015-05-28T21:39:52.376Z"}
{"type":"comment","key":"c3","post":"p1","author":"u1","text":"No date"}
{"type":"comment","key":"c4","post":"nowhere","author":"u1","text":"x"}
{"type":"comment","key":"c5","post":"p1","author":"u1","parent":"c6","text":"x"}
{"type":"comment","key":"c6","post":"p1","author":"u1","parent":"c5","text":"x"}
{"type":"robot","key":"r"}
not json`
	first := importNDJSON(s, rows)
	user, post, parent := first.Items[1], first.Items[2], first.Items[3]
	assert.Equal(t, "created and failed rows", []int{first.Created, first.Failed}, []int{5, 5})
	assert.Equal(t, "the lines around a blank one", []int{user.Line, post.Line}, []int{2, 4})
	assert.Contains(t, "the error", first.Items[5].Error, "post")

	reply := must(s.Node.Services().Comments.Comment(s.Ctx, first.Items[0].ID))
	assert.Equal(t, "the parent", reply.Parent, parent.ID)
	assert.Equal(t, "the author", reply.Author.Name, "Julius NM")
	assert.Equal(t, "the year", reply.CreatedAt.Year(), 2015)

	s.Advance(time.Second)
	again := importNDJSON(s, rows)
	assert.Equal(t, "created and failed rows of a repeat", []int{again.Created, again.Failed}, []int{0, 5})
	assert.Equal(t, "the post", again.Items[2].ID, post.ID)

	const byID = `{"type":"comment","key":"c7","postId":%q,"authorId":%q,"parentId":%q,"text":"Later"}`
	assert.Equal(t, "rows that refer to IDs", importNDJSON(s, fmt.Sprintf(byID, post.ID, user.ID, parent.ID)).Created,
		1)

	tooMany := strings.Repeat("{}\n", 1001)
	s.Do(s.Operator.Token(), "POST", "/api/import", tooMany, "Content-Type", "application/x-ndjson").Want(400)
}

// Other platforms export threads without a body, deleted comments, unnamed authors, and times that differ between
// two exports.
func TestImportFromElsewhere(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t)
	services := s.Node.Services()
	const rows = `{"type":"user","key":"u","name":"Bea\tB.","email":"Bea@people.example"}
{"type":"post","key":"1","title":"Tom &amp; Ann","format":"html","link":"https://garden.example/",` +
		`"createdAt":"2015-01-01T00:00:00Z","status":"approved"}
{"type":"comment","key":"1","post":"1","author":"u","text":"<p>Hello,</p><p>World.</p>","format":"html",` +
		`"status":"approved"}
{"type":"comment","key":"2","post":"1","parent":"1","status":"deleted"}
{"type":"comment","key":"3","post":"1","parent":"2","text":"Cheap","status":"rejected"}
{"type":"comment","key":"4","post":"1","text":"` + testserver.HeldText + `"}
{"type":"comment","key":"5","post":"1","text":"\n"}
{"type":"comment","key":"6","post":"1","text":"*Hello*","format":"markdown","status":"approved"}`
	first := importNDJSON(s, rows)
	assert.Equal(t, "failed rows", first.Failed, 0)

	user := must(services.Users.User(s.Ctx, first.Items[0].ID))
	assert.Equal(t, "the user", []string{user.Name, user.Email}, []string{"Bea B.", "bea@people.example"})
	assert.Equal(t, "the address is verified", user.Verified, false)

	post := must(services.Posts.Post(s.Ctx, first.Items[1].ID))
	assert.Equal(t, "the post", []string{post.Title, post.Body}, []string{"Tom & Ann", "https://garden.example/"})
	assert.Equal(t, "its author", post.Author.Name, "Unnamed")
	assert.Equal(t, "its status", post.Status, domain.Approved)
	assert.Equal(t, "it is visible", post.Visible(), true)
	s.Get(s.Operator.Token(), "/posts/"+post.ID.String()).
		Want(200, `<a href="https://garden.example/" rel="nofollow ugc noopener">https://garden.example/</a></p>`)

	type state struct {
		text    string
		status  domain.Status
		visible bool
	}
	for i, want := range []state{
		{"Hello,\n\nWorld.", domain.Approved, true},
		{"", domain.Approved, false},
		{"Cheap", domain.Rejected, false},
		{testserver.HeldText, domain.Held, false}, // the rules run on a row without a status
		{"", domain.Approved, false},
	} {
		c := must(services.Comments.Comment(s.Ctx, first.Items[2+i].ID))
		assert.Equal(t, fmt.Sprint("comment ", i+1), state{c.Text, c.Status, c.Visible()}, want)
		assert.Equal(t, "its time", c.CreatedAt, post.CreatedAt.Add(time.Duration(i)*time.Millisecond))
	}
	markdown := must(services.Comments.Comment(s.Ctx, first.Items[7].ID))
	assert.Equal(t, "the format", markdown.Format, domain.Markdown)
	assert.Equal(t, "the text", markdown.Text, "*Hello*")

	s.Advance(time.Second)
	again := importNDJSON(s, strings.ReplaceAll(rows, "2015-01-01T00:00:00Z", "2015-01-01T02:00:00+01:00"))
	assert.Equal(t, "failed rows of a repeat", again.Failed, 0)
	for i, row := range first.Items {
		assert.Equal(t, "a repeated row's ID", again.Items[i].ID, row.ID)
		assert.Equal(t, "a repeated row is created", again.Items[i].Created, false)
	}
}

// An account with an unverified address does not receive the imported content of that address.
func TestImportForOthersAddress(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t)
	eve := s.Member("eve")

	row := importNDJSON(s, `{"type":"user","key":"u","name":"Real","email":"`+eve.Email+`"}`).Items[0]
	if row.ID.IsZero() || row.ID == eve.ID {
		t.Errorf("got %+v, want a separate account", row)
	}
}

func TestImportRefusesUnknownSpace(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t)
	op := s.Operator.Token()
	const row = `{"type":"post","key":"p","title":"Private","status":"approved"}`

	s.Do(op, "POST", "/api/import?space=chess", row, "Content-Type", "application/x-ndjson").Want(400)
	s.WaitIdle()
	assert.Equal(t, "the posts of all spaces", must(s.Node.Services().Exports.AllPosts(domain.ID{})), nil)
	s.Do(op, "POST", "/api/import?space=-", row, "Content-Type", "application/x-ndjson").Want(200)
}

func TestImportRefusesOneKeyForTwoRows(t *testing.T) {
	t.Parallel()
	result := importNDJSON(testserver.Start(t), `{"type":"post","key":"p","title":"One"}
{"type":"post","key":"p","title":"One"}
{"type":"post","key":"p","title":"Two"}`)

	assert.Equal(t, "created and failed rows", []int{result.Created, result.Failed}, []int{1, 1})
	assert.Contains(t, "the error", result.Items[2].Error, "Line 1 has")
}

func TestImportConvertsHTMLToMarkdown(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t)
	result := importNDJSON(s, `{"type":"post","key":"p","title":"Steps"}
{"type":"comment","key":"c","post":"p","text":"<ol><li>2*3<li><b>Stop</b></ol>","format":"html"}`)

	c := must(s.Node.Services().Comments.Comment(s.Ctx, result.Items[1].ID))
	assert.Equal(t, "the format", c.Format, domain.Markdown)
	assert.Equal(t, "the text", c.Text, "1. 2\\*3\n2. **Stop**")
}
