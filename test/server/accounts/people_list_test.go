package accounts_test

import (
	"html"
	"regexp"
	"strings"
	"testing"

	"ticketing/test/testutil/assert"
	"ticketing/test/testutil/testserver"
)

func TestPeopleAreSortedByActivity(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t)
	ann, ben, cleo := s.Member("AnnLee"), s.Member("BenLee"), s.Member("CleoLee")
	staff := s.Owner().Token()
	name := regexp.MustCompile(`>(\w+)Lee</a>`)
	next := regexp.MustCompile(`href="(/people\?[^"]*(?:after|cursor)=[^"]*)"`)
	order := func(sort string) string {
		var names []string
		for path := "/people?q=lee&limit=2&sort=" + sort; ; {
			page := s.Get(staff, path).Want(200).Body
			for _, match := range name.FindAllStringSubmatch(page, -1) {
				names = append(names, match[1])
			}
			link := next.FindStringSubmatch(page)
			if link == nil || len(names) > 2 {
				return strings.Join(names, " ")
			}
			path = html.UnescapeString(link[1])
		}
	}

	post := s.Post(ann, "", "Which beans grow in the shade?")
	s.Comment(ann, post.ID, "The bed faces north.")
	s.Comment(ben, post.ID, "Runner beans do.")
	assert.Equal(t, "the newest", order(""), "Cleo Ben Ann")
	assert.Equal(t, "the most active", order("activity"), "Ann Ben Cleo")
	assert.Equal(t, "the latest activity", order("recent"), "Ben Ann Cleo")
	s.Get(staff, "/people?q=annlee").Want(200, "1 topic<", "1 comment<", `aria-hidden="true">A<`)

	comment := s.Comment(cleo, post.ID, "Try peas instead.")
	assert.Equal(t, "after a comment", order("recent"), "Cleo Ben Ann")
	s.Do(cleo.Token(), "DELETE", testserver.CommentsPath(post)+"/"+comment.ID.String(), "", "If-Match", "*").Want(204)
	assert.Equal(t, "after its deletion", order("recent"), "Ben Ann Cleo")
}
