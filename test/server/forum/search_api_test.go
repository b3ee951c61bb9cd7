package forum_test

import (
	"testing"
	"time"

	"ticketing/client"
	"ticketing/domain"
	"ticketing/test/testutil/assert"
	"ticketing/test/testutil/testserver"
)

func TestSearch(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t)
	ann := s.Member("ann")
	post := s.Post(ann, "", "Needle")
	s.Advance(time.Second)
	comment := s.Comment(ann, post.ID, "another Needle")

	type item struct{ ID domain.ID }
	type hit struct{ Post, Comment item }
	var found client.List[hit]
	s.Get("", "/api/search?q=Needle").Want(200).Decode(&found)
	assert.Equal(t, "the hits, newest first", found.Items, []hit{{Comment: item{comment.ID}}, {Post: item{post.ID}}})
}

func TestSearchFilters(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t)
	ann, bob, mia := s.Member("ann"), s.Member("bob"), s.Moderator("mia")
	s.Comment(bob, s.Post(ann, "", "Needle").ID, "another Needle")
	const search = "/api/search?q=Needle&"

	for _, tc := range []struct {
		reader testserver.Member
		filter string
		want   int
	}{
		{bob, "kind=comment", 1},
		{bob, "kind=post", 1},
		{bob, "author=" + ann.ID.String(), 1},
		{bob, "status=approved", 2},
		{bob, "status=held&author=" + bob.ID.String(), 0},
		{mia, "status=held", 0},
		{bob, "since=2020-01-02", 2},
		{bob, "until=2020-01-02T03:04:05Z", 0},
	} {
		var found client.List[any]
		s.Get(tc.reader.Token(), search+tc.filter).Want(200).Decode(&found)
		assert.Equal(t, "hits with "+tc.filter, len(found.Items), tc.want)
	}

	s.Get(bob.Token(), search+"status=held").Want(403)
	for _, bad := range []string{"kind=x", "status=pending", "status=x", "author=x", "since=x", "until=12"} {
		s.Get(bob.Token(), search+bad).Want(400)
	}
	s.Get(bob.Token(), "/api/search?author="+bob.ID.String()).Want(400)
	s.Get(bob.Token(), "/search?author="+bob.ID.String()).Want(200)
	s.Get(mia.Token(), "/search?q=Needle&status=rejected&within=week&kind=post").Want(200)
}
