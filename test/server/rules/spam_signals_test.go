package rules_test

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

const (
	shedSpam    = `garden shed plans [url=https://sheds.example/]wooden sheds[/url]`
	russianText = "Ремонт крыш и фасадов в любую погоду"
	russianLink = russianText + " https://krysha.example/remont"
)

var emptyRemarks = []string{"Good point.", "I agree with that.", "Same here."}

// submitForm stores a comment that was written some time ago.
func submitForm(s *testserver.Site, space, id string, by client.Writer, text string, ago time.Duration) client.Verdict {
	item := client.JudgedText{ID: id, Text: text, Author: by, Keep: true, CreatedAt: time.Now().Add(-ago)}
	return must(s.Operator.Judge(s.Ctx, space, item))
}

// approveForm approves a held comment, and returns its ticket.
func approveForm(s *testserver.Site, id string) domain.ID {
	ticket := s.TicketAboutExternal(domain.TicketHeld, id)
	return must(s.Operator.Decide(s.Ctx, ticket.ID, "", "approve", "")).ID
}

func TestDeepWebsiteIsHeldUntilAModeratorApproves(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t, testserver.WithSpaces("blog"))
	const text = "A colleague sent me here, and the article answered my question."
	kim := client.Writer{ID: "kim", Name: "Kim", URL: "https://forum.example.net/member.php?uid=48213"}

	first := submitForm(s, "blog", "1", kim, text, 0)
	assert.Equal(t, "the reason names the field", strings.Contains(first.Reason, "website field"), true)
	s.WantSameReplay(first.Decision)

	ticket := approveForm(s, "1")
	assert.Equal(t, "after an approval", submitForm(s, "blog", "2", kim, text, 0).Action, "allow")

	must(s.Operator.Undo(s.Ctx, ticket))
	assert.Equal(t, "after its undo", submitForm(s, "blog", "3", kim, text, 0).Action, "hold")
}

func TestAddressOfALinkbackIsNoWebsite(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t, testserver.WithSpaces("blog"))
	for _, itemType := range []string{"pingback", "trackback", "webmention", "review"} {
		v := must(s.Operator.Judge(s.Ctx, "blog", client.JudgedText{
			ID:     itemType,
			Type:   itemType,
			Text:   "The second example fails for me on Debian 12.",
			Author: client.Writer{ID: itemType, URL: "https://kim.example/2026/05/garden-notes/"},
		}))
		assert.Equal(t, itemType+" is held", v.Action == "hold", itemType == "review")
	}
}

func TestMultilingualSiteHasNoUnfamiliarScript(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t, testserver.WithSpaces("blog"))
	texts := []string{"这个方法很有用", "Αυτό είναι καλό παράδειγμα", "That works well"}
	for i := range 60 {
		submitForm(s, "blog", fmt.Sprint(i), client.Writer{ID: fmt.Sprint(i)}, texts[i%len(texts)], 0)
	}

	v := submitForm(s, "blog", "link", client.Writer{ID: "ivan"}, russianLink, 0)
	assert.Equal(t, "a link in a fourth script", v.Action, "allow")
}

func TestApprovalsByRulesCountAfterADay(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t, testserver.WithSpaces("blog"))
	for _, tc := range []struct {
		by   client.Writer
		ago  time.Duration
		want string
	}{
		{client.Writer{ID: "hasty"}, 23 * time.Hour, "hold"},
		{client.Writer{ID: "regular"}, 25 * time.Hour, "allow"},
		{client.Writer{ID: "established", Established: true}, 0, "allow"},
	} {
		for i, remark := range emptyRemarks {
			submitForm(s, "blog", fmt.Sprint(tc.by.ID, i), tc.by, remark, tc.ago)
		}
		v := submitForm(s, "blog", tc.by.ID, tc.by, shedSpam, 0)
		assert.Equal(t, tc.by.ID, fmt.Sprint(v.Action), tc.want)
		s.WantSameReplay(v.Decision)
	}
}

func TestModeratorEndsAMembersProbation(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t)
	ann := s.Member("Ann")
	post := s.Post(ann, "", "Where do you keep your tools?")
	for _, remark := range emptyRemarks {
		s.Comment(ann, post.ID, remark)
	}

	held := s.WantCommentStatus(ann, s.Comment(ann, post.ID, shedSpam), domain.Held)
	s.Decide(held.ID, "approve", "")
	s.WantCommentStatus(ann, s.Comment(ann, post.ID, shedSpam), domain.Approved)
}

func TestLinkInAScriptThatTheSiteDoesNotPublish(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t, testserver.WithSpaces("english", "mixed"))
	send := func(space, id, text string) client.Verdict {
		return submitForm(s, space, id, client.Writer{ID: id}, text, 0)
	}

	for i := range 3 {
		assert.Equal(t, "on a new site", send("english", fmt.Sprint("early", i), russianLink).Action, "allow")
		send("mixed", fmt.Sprint("russian", i), russianText)
	}
	for i := range 60 {
		send("english", fmt.Sprint(i), "I agree with that.")
		send("mixed", fmt.Sprint(i), "I agree with that.")
	}
	assert.Equal(t, "on a multilingual site", send("mixed", "link", russianLink).Action, "allow")
	assert.Equal(t, "without a link", send("english", "plain", russianText).Action, "allow")

	held := send("english", "link", russianLink)
	assert.Equal(t, "on an English site", held.Action, "hold")

	ticket := approveForm(s, "link")
	assert.Equal(t, "after an approval", send("english", "second", russianLink).Action, "allow")
	s.WantSameReplay(held.Decision)

	must(s.Operator.Undo(s.Ctx, ticket))
	assert.Equal(t, "after its undo", send("english", "third", russianLink).Action, "hold")
}
