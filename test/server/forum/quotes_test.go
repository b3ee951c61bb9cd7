package forum_test

import (
	"fmt"
	"net/url"
	"strings"
	"testing"

	"ticketing/domain"
	"ticketing/test/testutil/assert"
	"ticketing/test/testutil/testserver"
)

func TestStoryQuotesCountOnlyIfForged(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t, testserver.WithSpaces("chess"))
	top := domain.ID{}
	ann := s.MemberOf("Ann", "member", "chess")
	post := s.Post(ann, "", "Which maps do you use?").ID
	other := s.Post(ann, "chess", "Members only.").ID
	const link = testserver.HeldText
	source := markdownComment(s, ann, post, top, link)

	assert.Equal(t, "the source", source.Status, domain.Held)
	early := markdownComment(s, s.Member("Early"), post, top,
		fmt.Sprintf("> %s\n>\n> — [Ann](%s%s)\n\nThanks.", link, s.URL,
			domain.ItemPath(domain.KindComment, source.ID, post)))
	assert.Equal(t, "a quote of a held comment", early.Status, domain.Held)
	s.Decide(source.ID, "approve", "")

	bob := s.Member("Bob")
	quote := quoteOf(s, bob, source.ID, "")
	for i, tc := range []struct {
		name, text string
		parent     domain.ID
		want       domain.Status
	}{
		{"a quote", quote + "That one works.", top, domain.Approved},
		{"a quote of the parent", "> " + link + "\n\nIt does not load here.", source.ID, domain.Approved},
		{"another link", strings.Replace(quote, "abc", "xyz", 1) + "Good one.", top, domain.Held},
		{"another name", strings.Replace(quote, "[Ann]", "[Pills]", 1) + "Fine.", top, domain.Held},
		{"no source", "> " + link + "\n\nI see.", top, domain.Held},
		{"no reply", quote, top, domain.Held},
		{"an own link", quote + "Or bit.ly/mine", top, domain.Held},
	} {
		assert.Equal(t, tc.name,
			markdownComment(s, s.Member(fmt.Sprint("Reader", i)), post, tc.parent, tc.text).Status, tc.want)
	}

	s.Do(bob.Token(), "POST", "/quote", "id="+other.String()).Want(404)
	s.Do(bob.Token(), "POST", "/quote", url.Values{"id": {post.String()}, "text": {"*maps*"}}.Encode()).
		Want(200, `> \*maps\*`)
	s.Get(bob.Token(), fmt.Sprintf("/posts/%s?quote=%[1]s", post)).Want(200, "&gt; Which maps do you use?")
}
