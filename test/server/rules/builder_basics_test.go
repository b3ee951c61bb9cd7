package rules_test

import (
	"net/url"
	"testing"

	"ticketing/domain"
	"ticketing/test/testutil/assert"
	"ticketing/test/testutil/testserver"
)

func TestStoryEverydayRulesOfABlog(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t)
	must(s.Operator.CreateSpace(s.Ctx, "blog", "Blog"))
	tab := newTab(s, s.Operator)
	s.Do(tab.token, "POST", "/admin/checklist", "purpose=comments")
	ada := s.MemberOf("ada", "member", "blog")
	post := s.Post(s.Owner(), "blog", "Spring sowing").ID

	tab.open("/plugins", "/spaces/blog/rules/presets")
	tab.try("text=I+feel+like+shit+today.", "would be held", "It contains swearing")
	tab.submit("unblock", "state=on&words=parsnip", `aria-checked="true"`, "\nparsnip\n",
		`<button form="choices" class="switch on"`)
	tab.try("text=I+feel+like+shit+today.", "would be published")

	tab.submit("unblock", "words=turnip,+seeds.example", "turnip\nseeds.example")
	tab.try("text=A+tur**nip**", "would be rejected", `href="#words"`)
	tab.try("text=[Look](https://www.seeds.example/a)", "would be rejected")
	assert.Equal(t, "a blocked word", s.Comment(ada, post, "I grew a Turnip").Status, domain.Rejected)
	tab.submit("unblock", "words=")

	tab.submit("unblock", "hold=first&words=https://www.weeds.example/", `value="first" checked`, "\nweeds.example\n")
	tab.try("text=weeds.example", "would be rejected")
	tab.try("text=A+turnip", "only because of your choice under")
	assert.Equal(t, "tickets from trying", len(s.OpenTickets()), 0)
	assert.Equal(t, "the API's mode", must(s.Operator.Site(s.Ctx)).Hold, domain.HoldFirst)
	assert.Equal(t, "an unblocked word", s.Comment(ada, post, "Another turnip").Reason, neutralReason)

	news := s.Post(s.Owner(), "", "News from the garden").ID
	assert.Equal(t, "the main forum", s.Comment(ada, news, "Good to hear").Reason, neutralReason)
	action := actionChecker(s)
	assert.Equal(t, "the Moderation API", action("blog", "Nice weather"), "allow")
	tab.open("/admin/audit", "changed the blocked words", "changed which comments are held")
}

func TestBlockedWordsKeepEarlierRules(t *testing.T) {
	t.Parallel()
	const save = "/moderation/rules/basics?space=chess"
	s := testserver.Start(t, testserver.WithSpaces("chess", "golf"))
	s.SetRules("", `{"name":"Secret","when":{"field":"text","op":"containsWord","value":"roulette"}}`)
	s.SetRules("chess", `{"name":"No golf","when":{"field":"text","op":"containsWord","value":"bunker"}}`,
		`{"name":"Blocked words","action":"reject",
		  "when":{"all":[{"field":"content","op":"containsWord","value":["patzer","well, well"]}]}}`)
	mia := newTab(s, s.MemberOf("mia", "moderator", "chess"))
	mia.open("/moderation/rules/edit?template=words&space=chess", "patzer\n&#34;well, well&#34;", "Only an operator can")
	assert.Contains(t, "other words", mia.find(`(?s)Words in other rules(.*?)</details>`), "No golf", "bunker")

	s.Do(s.Operator.Token(), "POST", save, "do=words&words=fish").WantRedirect()
	mia.submit("unblock", "words=%22well,+well%22%0D%0Awoodpusher", "\n&#34;well, well&#34;\nfish\nwoodpusher\n</textarea>")
	action := actionChecker(s)
	assert.Equal(t, "unblocked", action("chess", "A patzer"), "allow")
	assert.Equal(t, "blocked", action("chess", "A woodpusher"), "reject")
	assert.Equal(t, "another site", action("golf", "A woodpusher"), "allow")

	s.Do(mia.token, "POST", save, "do=words&words=kibitzer%0A*").Want(400, "Nothing was saved", "kibitzer\n*")
	s.Do(mia.token, "POST", save, "do=swearing&state=on").Want(403)
	mia.try("text=roulette", "would be held")
	mia.page.Lacks("Secret") // the name of the server's rule
}

func TestBlockedWordsRejectNoMoreThanWasTyped(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t, testserver.WithSpaces("chess"))
	form := url.Values{"do": {"words"}, "words": {"1,000 dollars\r\n\"hello, dear\", ！\r\njackpot  # seen in May, June"}}
	s.Do(s.Operator.Token(), "POST", "/moderation/rules/basics?space=chess", form.Encode()).WantRedirect()

	action := actionChecker(s)
	for text, want := range map[string]string{
		"See chapter 1 of the book.": "allow",
		"Hello from the allotment.":  "allow",
		"Great to see you in June!":  "allow",
		"It costs 1,000 dollars.":    "reject",
		"Hello, dear reader":         "reject",
		"Great to see you！":          "reject",
		"What a jackpot":             "reject",
	} {
		assert.Equal(t, text, action("chess", text), want)
	}
}

func TestABlogKeepsTheHoldChoiceFromBeforeItsSite(t *testing.T) {
	t.Parallel()
	const save = "/moderation/rules/basics"
	s := testserver.Start(t)
	op := s.Operator.Token()
	mode := func() domain.HoldMode { return must(s.Operator.Site(s.Ctx)).Hold }
	s.Do(op, "POST", "/admin/checklist", "purpose=comments")
	s.Do(op, "POST", save, "do=words&hold=all&holdBefore=suspicious").WantRedirect()

	s.Do(op, "POST", "/admin/embed", "site=https://blog.example").WantRedirect()
	assert.Equal(t, "sites", len(must(s.Operator.Spaces(s.Ctx))), 1)
	assert.Equal(t, "with the new site", mode(), domain.HoldAll)

	s.Do(op, "POST", save, "do=words&hold=first&holdBefore=all&words=*").Want(400, `value="first" checked`)
	assert.Equal(t, "after a refused word", mode(), domain.HoldAll)
}
