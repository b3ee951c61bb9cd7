package forum_test

import (
	"html"
	"regexp"
	"slices"
	"strings"
	"testing"

	"ticketing/test/testutil/assert"
	"ticketing/test/testutil/testserver"
)

func TestStoryFirstCommentOnANewBlog(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t)
	f := newOnlySiteFixture(s)

	s.Get(s.Operator.Token(), "/api/audit?action=embed.change").Want(200, `"hold":"first"`, `"allowed"`)

	robin := f.guest("Robin")
	first := f.write(robin, "Mine ripen in August.")
	assert.Equal(t, "comments before the approval", len(f.read("").Rows), 0)

	s.Decide(idOf(first), "approve", "")
	f.write(robin, "They need a lot of water, too.")
	assert.Equal(t, "the reason for holding the second comment", f.read(robin).Rows[1].Comment.Reason, "")

	f.write(widgetTokenOf(f.owner), "Thank you for the advice.")
	assert.Equal(t, "comments after the owner's reply", len(f.read("").Rows), 3)

	f.write(f.guest("Robin"), "Another guest can choose the same name.")
	assert.Equal(t, "comments after a namesake's first", len(f.read("").Rows), 3)
}

func TestGuestOfferLeavesExistingSitesAlone(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t)
	f := newOnlySiteFixture(s)
	const kitchen, setup = "https://kitchen.example", "/admin/embed?space=kitchen-example"

	unchanged := func() {
		t.Helper()
		f.owner.Get(setup).Want(200, `name="guests" value="" checked`, "hold only suspicious")
	}

	s.Do(s.Operator.Token(), "POST", "/admin/embed", "site="+kitchen) // with the checkbox cleared
	unchanged()

	f.fill("/admin/embed", "/admin/embed", "site", kitchen)
	unchanged()

	must(s.In("kitchen-example", s.Operator).CreatePost(s.Ctx, "", "Bread", "Flour and water."))
	s.Do(s.Operator.Token(), "POST", setup, "remove="+kitchen)
	f.fill(setup, setup, "site", "https://bakery.example")
	unchanged()
}

func TestWidgetTellsStaffOnlyHowManyCommentsWait(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t)
	f := newOnlySiteFixture(s)
	owner := widgetTokenOf(f.owner)

	assert.Equal(t, "the link to an empty queue", f.read(owner).Viewer.QueueURL, "")

	must(s.Operator.CreateSpace(s.Ctx, "chess", "Chess"))
	s.HeldTicket(s.MemberOf("ada", "member", "chess"), "chess")
	s.MemberOf("tom", "moderator", "chess")
	mia := s.MemberOf("mia", "moderator", gardenSlug)
	tokens := map[string]string{"owner": owner, "guest": f.guest("Robin")}
	for _, name := range []string{"ada", "tom", "mia"} {
		tokens[name] = widgetTokenOf(f.signIn(name+"@example.org", testserver.Password))
	}

	held := f.write(tokens["guest"], "Marigolds keep the aphids away.")
	for name, want := range map[string]int{"owner": 1, "mia": 1, "tom": 0, "ada": 0, "guest": 0} {
		viewer := f.read(tokens[name]).Viewer
		assert.Equal(t, "waiting comments for "+name, viewer.Waiting, want)
		assert.Equal(t, name+" has a link to the queue", viewer.QueueURL != "", want > 0)
	}

	queue := strings.TrimPrefix(f.read(owner).Viewer.QueueURL, s.URL)
	f.owner.Get(queue).Want(200, "Marigolds")

	ticket := "/api/tickets/" + s.TicketAbout(idOf(held)).ID.String()
	comment := "/api/posts/" + held.Field("postId") + "/comments/" + held.Field("id")
	for _, token := range []string{owner, tokens["mia"]} {
		for _, path := range []string{gardenThread, gardenThread + "&comment=" + held.Field("id"), comment, ticket,
			queue, "/api/tickets", "/api/feed/" + held.Field("postId") + "/tree"} {
			body := f.visitor().Fetch(token, "GET", path, "").Body
			assert.Lacks(t, path, body, "Marigolds", "Robin")
		}
		f.visitor().Fetch(token, "POST", ticket+"/decide", `{"outcome":"approve"}`).Want(403)
		f.visitor().Fetch(token, "DELETE", comment, "").Want(404)
	}

	s.Do(s.Operator.Token(), "DELETE", "/api/spaces/"+gardenSlug+"/members/"+mia.ID.String(), "").Want(204)
	assert.Equal(t, "a former moderator", f.read(tokens["mia"]).Viewer.Waiting, 0)
	s.Decide(idOf(held), "approve", "")
	assert.Equal(t, "after the decision", f.read(owner).Viewer.Waiting, 0)
}

// adminLinks returns the URLs in the sidebar and the tabs of an admin page.
func adminLinks(s *testserver.Site, path string) (urls []string) {
	s.T.Helper()
	menus := regexp.MustCompile(`(?s)<nav (?:class="tabs" )?aria-label="(?:Admin|Section)".*?</nav>`)
	links := regexp.MustCompile(`<li[^>]*><a href="([^"]+)"`)
	for _, menu := range menus.FindAllString(s.Get(s.Operator.Token(), path).Want(200).Body, -1) {
		for _, link := range links.FindAllStringSubmatch(menu, -1) {
			urls = append(urls, html.UnescapeString(link[1]))
		}
	}
	return urls
}

func TestOnlySiteHasTheServersNameAndSettings(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t)
	f := newOnlySiteFixture(s)

	f.visitor().Open(gardenPage).Want(200, "comment on <bdi>Garden notes</bdi>")
	f.owner.Open(gardenPage).Want(200, "comment on <bdi>Garden notes</bdi>", "<strong>garden.example</strong> wants")

	const settings = "/spaces/" + gardenSlug + "/settings"
	for section, path := range map[string]string{"/site/more": settings, "/site": settings + "/export"} {
		links := adminLinks(s, section)
		assert.Equal(t, section+" links to "+path, slices.Contains(links, path), true)
		assert.Equal(t, "the navigation of "+path, adminLinks(s, path), links)
	}

	f.fill("/admin/embed", "/admin/embed", "site", "https://kitchen.example")
	f.visitor().Open(gardenPage).Want(200, "comment on <bdi>garden.example</bdi>")
}
