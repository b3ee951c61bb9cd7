package spaces_test

import (
	"encoding/json"
	"fmt"
	"strings"
	"testing"

	"ticketing/client"
	"ticketing/config"
	"ticketing/domain"
	"ticketing/test/testutil/shortrun"
)

func TestRestrictedImageIsAlwaysRejected(t *testing.T) {
	t.Parallel()
	s := moderatedSite(t)
	g, key, photo := s.game("chess"), s.key("chess", "judge", "moderate").Key, withImages(asFile(photoFile(1)))
	facts := s.judge("judge", stored("early", photo)).Images[0]
	s.judge("judge", stored("held", `"text":"A gambit",`+photo))
	s.listHashes("secret", domain.HashListSettings{Restricted: true}, facts)
	approve := func(id string) {
		t.Helper()
		s.expect(key, "POST", "/api/spaces/chess/items/decision", `{"id":"`+id+`","decision":"approve"}`, 409, "restricted")
	}

	s.equal("a revision from before the list", s.judge("judge", stored("early", photo)).Action, "reject")
	s.equal("a new item", s.judge("judge", stored("new", photo)).Action, "reject")
	approve("new")
	approve("held")
	held, appeal := s.ticketFor(domain.TicketHeld, "held").ID, must(g.appeal("by-new", "new", "Why?")).ID
	for _, id := range []string{held.String(), appeal.String()} {
		s.expect(key, "POST", "/api/tickets/"+id+"/decide", `{"outcome":"approve"}`, 409, "restricted")
		s.expect(key, "POST", "/api/tickets/decide", `{"ids":["`+id+`"],"outcome":"approve"}`, 200, `"failed":1`)
		s.expect(key, "POST", "/api/tickets/"+id+"/decide", `{"outcome":"reject"}`, 200)
	}

	g.setTrial(true)
	const incumbent, late = `"incumbent":{"action":"allow"},`, `"timeoutMs":1,"onTimeout":"allow",`
	s.judge("judge", stored("reused", incumbent+`"text":"Hello."`))
	for name, item := range map[string]string{"in a trial": stateless(photo), "stored": stored("trial", incumbent+photo),
		"with an incumbent": stateless(incumbent + photo), "a reused revision": stored("reused", incumbent+photo),
		"after a timeout": stateless(late + photo), "an invalid item": stateless(incumbent + `"language":"?",` + photo)} {
		got := s.judge("judge/batch", `{"partial":true,"items":[`+item+`,`+stored("other", `"text":"A patzer"`)+`]}`)
		s.equal(name, []string{got.Items[0].Action, got.Items[1].Action}, "[reject allow]")
	}
	approve("trial")
	s.equal("an image that was not checked in time",
		s.judge("judge", stateless(late+withImages(asFile(photoFile(2))))).Action, "hold")
	s.equal("another image", s.judge("judge", stateless(withImages(asFile(photoFile(2))))).Action, "allow")
	url := "data:image/jpeg;base64," + strings.Split(asFile(photoFile(1)), `"`)[3]
	s.Do(t, key, "POST", "/v1/moderations", `{"input":[{"type":"image_url","image_url":{"url":"`+url+`"}}]}`,
		"Content-Type", "application/json").Want(200, `"flagged":true`)
}

func TestPagesAnnounceATrial(t *testing.T) {
	t.Parallel()
	s := newSite(t)
	g, op := s.game("chess"), s.Operator.Token()
	moe, gus := s.person("Moe", "moderator", "chess"), s.person("Gus", "moderator", "golf")
	announces := func(token, path string) bool { return strings.Contains(s.page(token, path), "nothing is enforced") }
	for _, on := range []bool{true, false} {
		g.setTrial(on)
		for _, path := range []string{"/queue", "/queue?space=chess", "/spaces/chess/rules", "/spaces/chess/settings",
			"/moderation/rules?space=chess", "/plugins", "/admin", "/admin/spaces"} {
			s.equal(fmt.Sprint(path, " in a trial: ", on), announces(op, path), on)
		}
		s.equal("its moderator's queue", announces(moe.Token(), "/queue"), on)
		s.equal("another space", announces(gus.Token(), "/queue") || announces(op, "/queue?space=golf"), false)
	}
}

func TestOperatorsControlTrialsByKeys(t *testing.T) {
	t.Parallel()
	s := newSite(t)
	olga, key := s.person("Olga", "operator", "chess"), s.key("chess", "judge", "moderate").Key
	const space, on, off = "/api/spaces/chess", `{"trial":true}`, `{"trial":false}`
	for _, body := range []string{on, off} {
		s.expect(olga.Token(), "PATCH", space, body, 200)
	}
	s.equal("tickets about an operator's trial", len(s.openTickets()), 0)
	for _, body := range []string{on, on, off, on} {
		s.expect(key, "PATCH", space, body, 200)
	}
	tickets := s.openTickets()
	if len(tickets) != 1 {
		t.Fatalf("the tickets are %+v", tickets)
	}
	id := tickets[0].ID.String()
	s.expect(olga.Token(), "GET", "/queue/"+id, "", 200, "An API key started a trial", "Robot", "/spaces/chess/trial")
	s.expect(key, "POST", "/api/tickets/"+id+"/decide", `{"outcome":"answered"}`, 403, "Only an operator")
	s.expect(olga.Token(), "POST", "/api/tickets/"+id+"/decide", `{"outcome":"answered"}`, 200)

	s.expect(olga.Token(), "POST", "/spaces/chess/settings", "name=Chess&keyTrials=off", 303)
	s.expect(key, "PATCH", space, on, 200)
	s.expect(key, "PATCH", space, off, 200, `"forbidKeyTrials":true`)
	strong := s.key("", "spaces", "rules").Key
	for _, token := range []string{key, strong} {
		s.expect(token, "PATCH", space, on, 403, "does not let API keys start a trial")
		s.expect(token, "PATCH", space, `{"forbidKeyTrials":false,"trial":true}`, 403)
	}
	s.expect(olga.Token(), "PATCH", space, on, 200)
	s.expect(s.Operator.Token(), "GET", "/api/export?space=chess", "", 200, `"forbidKeyTrials":true`)
}

// tryMany sends items by different authors, and returns the report.
func (g game) tryMany(n int, text, incumbent string) client.TrialReport {
	items := make([]client.JudgedText, n)
	for i := range items {
		items[i] = client.JudgedText{ID: "1", Text: text, Author: client.Writer{ID: fmt.Sprint(text, i)},
			Incumbent: client.Incumbent{Action: incumbent}}
	}
	g.judgeInBatches(g.api, g.space, items)
	return g.trial()
}

func TestNewTrialKeepsTheLastOne(t *testing.T) {
	t.Parallel()
	g := newSite(t).game("chess")
	g.setTrial(true)
	g.tryMany(30, "An early move", "reject")
	g.reviewSamples(5, func(string) bool { return true })
	for range 2 {
		g.setTrial(false)
		g.setTrial(true)
	}
	g.tryMany(40, "A late move", "reject")
	g.reviewSamples(100, func(text string) bool { return strings.Contains(text, "early") })

	var latest struct{ Earlier []struct{ ID, Items int64 } }
	must(0, json.Unmarshal([]byte(g.page(g.api.Token(), "/api/spaces/chess/trial")), &latest))
	if len(latest.Earlier) != 1 || latest.Earlier[0].Items != 30 || g.trial().Reviewed != 40 {
		t.Fatalf("%+v, %+v", latest, g.trial())
	}
	path := fmt.Sprint("/spaces/chess/trial?id=", latest.Earlier[0].ID)
	g.expect(g.api.Token(), "GET", "/api"+path, "", 200, `"active":false`, `"reviewed":30`, `"value":-30`, "An early move")
	g.expect(g.Operator.Token(), "GET", "/spaces/chess/trial", "", 200, path)
	g.expect(g.Operator.Token(), "GET", path, "", 200, "This is an earlier trial", "An early move")
	g.expect(g.api.Token(), "GET", "/api/spaces/chess/trial?id=7", "", 404)
	g.expect(g.api.Token(), "GET", "/api/spaces/chess/trial?id=last", "", 400)
}

func TestTrialOffersTheNeededReviewsFirst(t *testing.T) {
	t.Parallel()
	s := moderatedSite(t)
	g, reviewer := s.game("chess"), s.as(s.Operator.Token(), "chess")
	g.setTrial(true)
	g.tryMany(150, "A patzer", "allow")
	r := g.tryMany(22, "A fine move", "reject")
	s.equal("the reviews that it asks for", r.ReviewsNeeded, 40)

	var first string
	listed := map[domain.ID]int{}
	for page, more := (client.Page{Limit: 7}), true; more; more = page.Cursor != "" {
		found := must(reviewer.QualitySamples(s.ctx, page))
		for _, x := range found.Items {
			if listed[x.ID]++; len(listed) <= 40 {
				first += x.Text
			}
			s.equal("the listings of a sample", listed[x.ID], 1)
		}
		page.Cursor = found.Next
	}
	s.equal("all samples, and the smaller group among the first 40", []int{len(listed), strings.Count(first, "fine")},
		"[172 20]")
	n := 0
	for range 8 {
		g.reviewSamples(5, func(string) bool { n++; return n%3 == 0 })
	}
	if r = g.trial(); r.ReviewsNeeded != 0 || r.Conclusion == "too_little_data" {
		t.Errorf("after 40 reviews: %+v", r)
	}
}

func TestFullBacklogCrowdsOutNoOtherSamples(t *testing.T) {
	shortrun.Skip(t, "moderates 1,000 items")
	t.Parallel()
	s := newSite(t, func(c *config.Config) { c.Shards = 1 })
	g := s.game("chess")
	s.conditions("chess", onWord("gambit", "hold"))
	g.setTrial(true)
	g.tryMany(domain.MaxQualityBacklog, "A move", "reject")
	s.equal("open samples with a second group", g.tryMany(20, "A gambit", "allow").Open, 1_020)
	g.setTrial(false)
	g.setTrial(true)
	s.equal("open samples of a new trial", g.tryMany(30, "A late move", "reject").Open, 30)
	s.equal("all open samples", must(s.as(s.Operator.Token(), "chess").QualitySamples(s.ctx, client.Page{})).Open, 1_050)
}
