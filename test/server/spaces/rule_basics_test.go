package spaces_test

import (
	"strings"
	"testing"

	"ticketing/domain"
	"ticketing/test/testutil/testserver"
)

func TestStoryEverydayRulesOfABlog(t *testing.T) {
	t.Parallel()
	s := &site{testserver.Start(t), t, t.Context()}
	must(s.Operator.CreateSpace(s.ctx, "blog", "Blog"))
	r := &pageReader{site: s, token: s.Operator.Token()}
	s.request(r.token, "POST", "/admin/checklist", "purpose=comments")
	ada := s.person("ada", "member", "blog")
	post := s.post(s.soleOwner(), "blog", "Spring sowing").ID

	r.open("/plugins", "/spaces/blog/rules/presets")
	r.submit("Try it", "text=I+feel+like+shit+today.", "would be held", "It contains swearing")
	r.submit("Allow swearing", "state=on", `aria-checked="true"`)
	r.submit("Try it", "text=I+feel+like+shit+today.", "would be published")

	r.submit("unblock", "words=turnip,+seeds.example", "turnip\nseeds.example")
	r.submit("Try it", "text=A+tur**nip**", "would be rejected", `href="#words"`)
	r.submit("Try it", "text=[Look](https://www.seeds.example/a)", "would be rejected")
	s.equal("a blocked word", s.comment(ada, post, "I grew a Turnip").Status, domain.Rejected)
	r.submit("unblock", "words=")

	r.submit("unblock", "hold=first&words=https://www.weeds.example/", `value="first" checked`, "\nweeds.example\n")
	r.submit("Try it", "text=weeds.example", "would be rejected")
	r.submit("Try it", "text=A+turnip", "only because of your choice under")
	s.equal("tickets from trying", len(s.openTickets()), 0)
	s.equal("the API's mode", must(s.Operator.Site(s.ctx)).Hold, domain.HoldFirst)
	s.equal("an unblocked word", s.comment(ada, post, "Another turnip").Reason, neutralReason)
	news := s.post(s.soleOwner(), "", "News from the garden").ID
	s.equal("the main forum", s.comment(ada, news, "Good to hear").Reason, neutralReason)
	s.equal("the Moderation API", s.verdicts()("blog", "Nice weather"), "allow")
	r.open("/admin/audit", "changed the blocked words", "changed which comments are held")
}

func TestBlockedWordsKeepEarlierRules(t *testing.T) {
	t.Parallel()
	const save = "/moderation/rules/basics?space=chess"
	s := newSite(t)
	s.setRules("", `{"name":"Secret","when":{"field":"text","op":"containsWord","value":"roulette"}}`)
	s.setRules("chess", `{"name":"No golf","when":{"field":"text","op":"containsWord","value":"bunker"}}`,
		`{"name":"Blocked words","action":"reject",
		  "when":{"all":[{"field":"content","op":"containsWord","value":["patzer","well, well"]}]}}`)
	mia := &pageReader{site: s, token: s.person("mia", "moderator", "chess").Token()}
	mia.open("/moderation/rules/edit?template=words&space=chess", "patzer\nwell, well", "Only an operator can")
	s.contains("other words", mia.find(`(?s)Words in other rules(.*?)</details>`), "No golf", "bunker")

	s.expect(s.Operator.Token(), "POST", save, "do=words&words=fish", 303)
	mia.submit("unblock", "words=well,+well%0D%0Awoodpusher", "\nwell, well\nfish\nwoodpusher\n</textarea>")
	verdict := s.verdicts()
	s.equal("unblocked", verdict("chess", "A patzer"), "allow")
	s.equal("blocked", verdict("chess", "A woodpusher"), "reject")
	s.equal("another site", verdict("golf", "A woodpusher"), "allow")

	s.expect(mia.token, "POST", save, "do=words&words=kibitzer%0A*", 400, "Nothing was saved", "kibitzer\n*")
	s.expect(mia.token, "POST", save, "do=swearing&state=on", 403)
	mia.submit("Try it", "text=roulette", "would be held")
	s.equal("names the server's rule", strings.Contains(mia.page, "Secret"), false)
}

func TestABlogKeepsTheHoldChoiceFromBeforeItsSite(t *testing.T) {
	t.Parallel()
	const save = "/moderation/rules/basics"
	s := &site{testserver.Start(t), t, t.Context()}
	op := s.Operator.Token()
	mode := func() domain.HoldMode { return must(s.Operator.Site(s.ctx)).Hold }
	s.request(op, "POST", "/admin/checklist", "purpose=comments")
	s.expect(op, "POST", save, "do=words&hold=all&holdBefore=suspicious", 303)

	s.expect(op, "POST", "/admin/embed", "site=https://blog.example", 303)
	s.equal("sites", len(must(s.Operator.Spaces(s.ctx))), 1)
	s.equal("with the new site", mode(), domain.HoldAll)

	s.expect(op, "POST", save, "do=words&hold=first&holdBefore=all&words=*", 400, `value="first" checked`)
	s.equal("after a refused word", mode(), domain.HoldAll)
}
