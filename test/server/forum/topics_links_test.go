package forum_test

import (
	"fmt"
	"net/url"
	"strings"
	"testing"

	"ticketing/domain"
	"ticketing/test/testutil/browser"
	"ticketing/test/testutil/testserver"
)

func TestLinkToATopicShowsItsTitle(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t)
	ada := s.Member("Ada")
	ferns := s.PostWithTitle(s.Operator, "", `Ferns <b>& "moss"`, "They like the shade.")
	link := s.URL + "/posts/" + ferns.ID.String()
	const title = `Ferns &lt;b&gt;&amp; &#34;moss&#34;</bdi></a>`

	for format, text := range map[domain.TextFormat]string{
		domain.PlainText: "See " + link + ".",
		domain.Markdown:  "See " + link + "?comment=" + ferns.ID.String() + "#c-1.",
	} {
		body := fmt.Sprintf(`{"title":"More in %s","body":%q,"format":%q}`, format, text, format)
		var post struct{ ID domain.ID }
		s.Do(s.Operator.Token(), "POST", "/api/posts", body).WantSuccess().Decode(&post)
		s.Get("", "/posts/"+post.ID.String()).Want(200, title)
	}

	preview := func(text string) browser.Response {
		return s.Do(ada.Token(), "POST", "/preview", url.Values{"text": {text}}.Encode()).Want(200)
	}
	preview(link).Want(200, title)
	for _, text := range []string{
		"[my own words](" + link + ")",
		"`" + link + "`",
		link + "/feed.atom",
		"https://elsewhere.example/posts/" + ferns.ID.String(),
		"https://elsewhere.example/?next=" + link,
		"[" + link + "](https://elsewhere.example/)",
		strings.TrimSuffix(link, link[len(link)-1:]),
	} {
		preview(text).Lacks("Ferns")
	}
}

func TestLinkShowsOnlyATitleThatTheReaderMaySee(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t, testserver.WithSpaces("board"))
	ada := s.Member("Ada")
	director := s.MemberOf("Dora", "member", "board")
	private := s.PostWithTitle(s.Operator, "board", "Layoffs", "For the board only.")
	held := s.PostWithTitle(ada, "", "Bargains", testserver.HeldText)
	public := s.PostWithTitle(s.Operator, "", "Compost", "It takes a year.")
	target := s.PostWithTitle(s.Operator, "", "Soil", "All about it.")

	index := s.PostWithTitle(s.Operator, "", "Index", "The links are below.")
	var links []string
	for _, id := range []domain.ID{private.ID, held.ID, public.ID} {
		links = append(links, s.URL+"/posts/"+id.String())
	}
	s.Comment(s.Operator, index.ID, strings.Join(links, "\n"))
	page := "/posts/" + index.ID.String()

	// Those who see more read first, so that a shared cache entry would leak.
	s.Get(s.Operator.Token(), page).Want(200, "Layoffs", "Bargains", "Compost")
	s.Get(director.Token(), page).Want(200, "Layoffs", "Compost").Lacks("Bargains")
	s.Get(ada.Token(), page).Want(200, "Bargains", "Compost").Lacks("Layoffs")
	s.Get("", page).Want(200, "Compost", links[0]+"</a>", links[1]+"</a>").Lacks("Layoffs", "Bargains")

	must(s.Operator.EditPost(s.Ctx, public.ID, "*", "Mulch", "It takes a year."))
	s.Get("", page).Want(200, "Mulch").Lacks("Compost")

	must(s.Operator.MergeThread(s.Ctx, public.ID, target.ID))
	s.Get("", page).Want(200, "Soil").Lacks("Mulch")

	must(s.Operator.DeletePost(s.Ctx, target.ID, "*"))
	s.Get("", page).Want(200).Lacks("Soil")
}
