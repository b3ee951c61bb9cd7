package content_test

import (
	"strings"
	"testing"

	"ticketing/client"
	"ticketing/domain"
)

func TestOnlyStaffStartThreadsInANewSitesSpace(t *testing.T) {
	t.Parallel()
	s := newEmbedSite(t)
	const slug = "shop-example"
	s.request(s.operator, "POST", "/admin/embed", "site=https://shop.example")
	member := s.Member(t, "ada", slug).Client
	s.equal("a member's thread", statusOf(member.CreatePost(s.ctx, "", "Used car", "For sale")), 403)
	s.equal("New post is offered", strings.Contains(s.request(member, "GET", "/spaces/"+slug, "").Body, "New topic"),
		false)
	must(s.Client(s.Operator.Token(), slug).CreatePost(s.ctx, "", "Opening hours", "Nine to five"))
	s.comment(member, client.EmbedPage{URL: "https://shop.example/a"}, "The first comment on this page")
	must(s.Client(member.Token(), "blog").CreatePost(s.ctx, "", "Another space", "It has no restriction"))

	s.contains(s.request(s.operator, "GET", "/spaces/"+slug+"/settings", "").Body, `value="staff" checked`)
	must(s.Operator.ChangeSpace(s.ctx, slug, domain.SpaceChange{StaffThreads: new(false)}))
	must(member.CreatePost(s.ctx, "", "Used car", "For sale"))
}

func TestChecklistFollowsThePurpose(t *testing.T) {
	t.Parallel()
	s := newEmbedSite(t)
	overview := func() string { return s.request(s.operator, "GET", "/admin", "").Body }
	s.contains(overview(), "What is this server for?")
	s.equal("an unknown purpose", s.request(s.operator, "POST", "/admin/checklist", "purpose=shop").Status, 400)

	s.request(s.operator, "POST", "/admin/checklist", "purpose=comments")
	s.contains(overview(), "1 of 5 steps", "Name your site", "Paste the snippet", "/admin/imports?space=blog")
	s.request(s.visitor, "GET", "/api/embed/thread?space=blog&url="+blog+"/a", "", "Origin", blog)
	s.contains(overview(), "2 of 5 steps")
	member := s.Member(t, "ada", "").Client
	s.equal("a member's thread", statusOf(member.CreatePost(s.ctx, "", "Used car", "For sale")), 403)

	s.request(s.operator, "POST", "/admin/checklist", "purpose=moderation")
	s.contains(overview(), "Create an API key")
	s.request(s.operator, "POST", "/admin/checklist", "purpose=forum")
	s.contains(overview(), "Write community guidelines")
	must(member.CreatePost(s.ctx, "", "Used car", "For sale"))
}

func TestSpaceOfALocalPreviewTakesTheRealSitesName(t *testing.T) {
	t.Parallel()
	s := newEmbedSite(t)
	s.request(s.operator, "POST", "/admin/embed", "site=http://localhost:1313")
	s.equal("the name", must(s.Operator.Space(s.ctx, "comments")).Name, "Comments")
	s.request(s.operator, "POST", "/admin/embed?space=comments", "site=https://shop.example")
	space := must(s.Operator.Space(s.ctx, "comments"))
	s.equal("the name and the link", space.Name+" "+space.Link, "shop.example https://shop.example")
}

func TestNewSiteFollowsTheServersImageSetting(t *testing.T) {
	t.Parallel()
	s := newEmbedSite(t)
	s.request(s.operator, "POST", "/admin/embed", "site=https://shop.example")
	must(s.Operator.ChangeSite(s.ctx, client.AnyVersion, client.SiteChange{ImageUploads: new(true)}))
	s.equal("uploads", must(s.Operator.Space(s.ctx, "shop-example")).ImageUploads, true)
}
